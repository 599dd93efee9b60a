{{- /* The guard's policies for one kind of workload. guard.yaml renders them for each kind. */ -}}

{{- /* The parts of the policies that depend on the kind, as JSON:

  key        the workload's key in a ScaleGuard
  suffix     what the names of the policies end with
  old, new   the replica count before and after the request, or -1 if a custom resource has none
  protected  the entry that protects the count from an update: at 0, only an idle workload has one
  ignoresZero, idle, woken  the entries of a workload for which a 0 from an update is no stop
  open, keep  the entries of a workload whose AutoScaler is paused or waiting; with keep, no update lowers the count
  owns       whether the entry m of managedFields owns the count, other than through /scale
  field      the name of the count as it appears in JSON, as a CEL string
*/ -}}
{{- define "autoscale-operator.guard.workload" -}}
{{- $isDeployment := eq .name "deployments.apps" }}
{{- $prefix := ternary "" (printf "%s:" (printf "%s.%s" .kind .group | trimSuffix ".")) $isDeployment }}
{{- $count := printf "%s.orValue(%s)" (include "autoscale-operator.guard.select" .path) (ternary "1" "-1" .builtin) }}
{{- $parents := "" }}
{{- range initial .path }}{{ $parents = printf `%s[?"f:%s"]` $parents . }}{{ end }}
{{- toJson (dict
  "key" (ternary "request.name" (printf `"%s" + request.name` $prefix) $isDeployment)
  "suffix" (ternary "" (printf "-%s" .name) $isDeployment)
  "old" (printf "oldObject%s" $count)
  "new" (printf "object%s" $count)
  "protected" (printf `"/%s" + request.name + (oldObject%s == 0 ? "@idle/" : "=")` $prefix $count)
  "ignoresZero" (printf `"/%s" + request.name + "@ignoreZero/"` $prefix)
  "idle" (printf `"/%s" + request.name + "@idle/"` $prefix)
  "woken" (printf `"/%s" + request.name + "@woken/"` $prefix)
  "open" (printf `"/%s" + request.name + "@open/"` $prefix)
  "keep" (printf `"/%s" + request.name + "@keep/"` $prefix)
  "owns" (printf `!has(m.subresource) && "f:%s" in m.?fieldsV1%s.orValue({})` (last .path) $parents)
  "field" (printf `"\"%s\":"` (last .path))) }}
{{- end -}}

{{- /* Selects a path of optional fields. A name that is not a CEL identifier needs the index form. */ -}}
{{- define "autoscale-operator.guard.select" -}}
{{- $reserved := splitList " " "as break const continue else false for function if import in let loop namespace null package return true var void while" }}
{{- range . }}
{{- if or (contains "-" .) (has . $reserved) }}[?"{{ . }}"]{{ else }}.?{{ . }}{{ end }}
{{- end }}
{{- end -}}

{{- /* An update changes the count. Anybody may set it to 0, which stops the workload, and may set a
count that is missing. */ -}}
{{- define "autoscale-operator.guard.changed" -}}
{{ .new }} != {{ .old }} && {{ .new }} != 0{{ if not .builtin }} && {{ .old }} >= 0{{ end }}
{{- end -}}

{{- /* The update sets a count of 0 that is no stop. */ -}}
{{- define "autoscale-operator.guard.ignoredZero" -}}
{{ .new }} == 0 && {{ .old }} > 0 &&
({{ include "autoscale-operator.guard.hasEntry" .ignoresZero }} ||
{{ include "autoscale-operator.guard.hasEntry" .idle }} ||
{{ include "autoscale-operator.guard.hasEntry" .woken }})
{{- end -}}

{{- /* The command that scales the workload, up to its count. */ -}}
{{- define "autoscale-operator.guard.scaleCommand" -}}
"kubectl -n " + request.namespace + " scale {{ .name }}/" + request.name + " --replicas="
{{- end -}}

{{- /* How to stop a workload whose updates cannot. */ -}}
{{- define "autoscale-operator.guard.howToStop" -}}
"To stop it, run: " + {{ include "autoscale-operator.guard.scaleCommand" . }} + "0"
{{- end -}}

{{- /* What kubectl apply has applied last, as an optional text. */ -}}
{{- define "autoscale-operator.guard.lastApplied" -}}
{{ . }}.metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"]
{{- end -}}

{{- /* Matches updates of the kind. The API server converts requests for its other versions. */ -}}
{{- /* The defaults of scope and the selectors are written out. Otherwise Argo CD, with server-side apply, would
always report the mutating policies as OutOfSync. */ -}}
{{- define "autoscale-operator.guard.updates" -}}
matchConstraints:
  resourceRules:
  - apiGroups: [{{ toJson .group }}]
    apiVersions: [{{ toJson .version }}]
    operations: [UPDATE]
    resources: [{{ toJson .resource }}]
    scope: "*"
  objectSelector: {}
  {{- if not (or .root.Values.watchNamespaces .root.Values.guard.exemptNamespaces) }}
  namespaceSelector: {}
  {{- end }}
  {{- include "autoscale-operator.guard.constraints" .root | nindent 2 }}
{{- end -}}

{{- define "autoscale-operator.guard.foreignChange" -}}
- name: foreign-change-of-a-held-count
  expression: >-
    {{- if .preserves }}
    {{ .new }} != {{ .old }} &&
    {{- else }}
    {{- include "autoscale-operator.guard.changed" . | nindent 4 }} &&
    {{- end }}
    !has(object.metadata.deletionTimestamp) &&
    {{- include "autoscale-operator.guard.foreign" .root | nindent 4 }} &&
    {{- if .preserves }}
    ({{ include "autoscale-operator.guard.changed" . }} && {{ include "autoscale-operator.guard.hasEntry" .protected }} ||
    {{- include "autoscale-operator.guard.ignoredZero" . | nindent 4 }} ||
    {{ .new }} < {{ .old }} && {{ include "autoscale-operator.guard.hasEntry" .keep }})
    {{- else }}
    {{- include "autoscale-operator.guard.hasEntry" .protected | nindent 4 }}
    {{- end }}
{{- end -}}

{{- /* Puts the stored count back. A custom resource gets a JSON patch, which unlike an apply
configuration accepts any field name and atomic parents. It has to add missing parents itself. */ -}}
{{- define "autoscale-operator.guard.keepCount" -}}
{{- if .builtin -}}
- patchType: ApplyConfiguration
  applyConfiguration:
    expression: >-
      Object{spec: Object.spec{replicas: oldObject.spec.replicas}}
{{- else -}}
- patchType: JSONPatch
  jsonPatch:
    expression: >-
      {{- $parent := list }}
      {{- range initial .path }}
      {{- $parent = append $parent . }}
      (object{{ include "autoscale-operator.guard.select" $parent }}.hasValue() ? [] : [JSONPatch{op: "add", path: "/{{ join "/" $parent }}", value: {}}]) +
      {{- end }}
      [JSONPatch{op: "add", path: "/{{ join "/" .path }}", value: {{ .old }}}]
{{- end }}
{{- end -}}

{{- define "autoscale-operator.guard.scalePolicy" -}}
{{- $mode := .mode }}
{{- with .workload }}
{{- $name := printf "%s-scale%s" .guard .suffix -}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" .root | nindent 2 }}
  matchConstraints:
    resourceRules:
    - apiGroups: [{{ toJson .group }}]
      # All versions of a custom resource have the same Scale.
      apiVersions: [{{ ternary .version "*" .builtin | toJson }}]
      operations: [UPDATE]
      resources: [{{ .resource }}/scale]
    {{- include "autoscale-operator.guard.constraints" .root | nindent 4 }}
  matchConditions:
  - name: foreign-change-of-a-held-count
    # A Scale leaves out a count of 0. Anybody may scale to 0 and from 0, even if the workload is
    # idle, because that is how to wake it while the operator is down.
    expression: >-
      object.?spec.?replicas.orValue(0) != oldObject.?spec.?replicas.orValue(0) &&
      oldObject.?spec.?replicas.orValue(0) != 0 && object.?spec.?replicas.orValue(0) != 0 &&
      {{- include "autoscale-operator.guard.foreign" .root | nindent 6 }} &&
      {{- include "autoscale-operator.guard.held" .key | nindent 6 }}
  variables:
  {{- include "autoscale-operator.guard.variables" .key | nindent 2 }}
  validations:
  - expression: "false"
    reason: Forbidden
    messageExpression: >-
      "AutoScaler " + variables.holder + " holds the replica count of " + variables.workload +
      ". To scale by hand, " + variables.wayOut
---
{{ include "autoscale-operator.guard.binding" (dict "name" $name "mode" $mode "root" .root) }}
{{- end }}
{{- end -}}

{{- define "autoscale-operator.guard.preservePolicy" -}}
{{- $name := printf "%s-preserve%s" .guard .suffix -}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" .root | nindent 2 }}
  # Another mutation may change the count after this one.
  reinvocationPolicy: IfNeeded
  {{- include "autoscale-operator.guard.updates" . | nindent 2 }}
  matchConditions:
  {{- include "autoscale-operator.guard.foreignChange" . | nindent 2 }}
  mutations:
  {{- include "autoscale-operator.guard.recordCount" . | nindent 2 }}
  {{- include "autoscale-operator.guard.keepCount" . | nindent 2 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  policyName: {{ $name }}
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
{{- end -}}

{{- define "autoscale-operator.guard.omittedPolicy" -}}
{{- $name := printf "%s-omitted%s" .guard .suffix }}
{{- $applied := include "autoscale-operator.guard.lastApplied" "object" }}
{{- $appliedBefore := include "autoscale-operator.guard.lastApplied" "oldObject" -}}
---
# A deploy that switches autoscaling on takes the count out of the manifest before there is an
# AutoScaler, and the API server would reset it to its default. An apply that leaves the count out
# keeps it, whether or not the workload is held. Such an apply is recognized because nobody owns the
# count any more, or by what kubectl has applied last.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  failurePolicy: Ignore
  reinvocationPolicy: IfNeeded
  {{- include "autoscale-operator.guard.updates" . | nindent 2 }}
  matchConditions:
  - name: an-apply-leaves-the-count-out
    {{- if not .builtin }}
    # A section that was removed as a whole stays removed, and another version may name the count differently.
    {{- end }}
    expression: >-
      {{- if .builtin }}
      {{ .new }} == 1 && {{ .old }} > 1 &&
      {{- else }}
      {{ .new }} != {{ .old }} && {{ .old }} > 0 &&
      object{{ include "autoscale-operator.guard.select" (initial .path) }}.hasValue() && request.requestKind.version == {{ toJson .version }} &&
      {{- end }}
      !has(object.metadata.deletionTimestamp) &&
      (oldObject.metadata.?managedFields.orValue([]).exists(m, {{ .owns }}) &&
      !object.metadata.?managedFields.orValue([]).exists(m, {{ .owns }}) ||
      {{ $appliedBefore }}.orValue("").contains({{ .field }}) &&
      {{- if .builtin }}
      !{{ $applied }}.orValue({{ .field }}).contains({{ .field }}))
      {{- else }}
      (!{{ $applied }}.orValue({{ .field }}).contains({{ .field }}) ||
      {{ .new }} == -1 && {{ $applied }} != {{ $appliedBefore }}))
      {{- end }}
  mutations:
  {{- include "autoscale-operator.guard.keepCount" . | nindent 2 }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  policyName: {{ $name }}
{{- end -}}

{{- define "autoscale-operator.guard.updatePolicy" -}}
{{- $mode := .mode }}
{{- $preserve := .workload.preserves }}
{{- with .workload }}
{{- $name := ternary (printf "%s-update%s" .guard .suffix) (printf "%s-deployments" .guard) (ne .suffix "") }}
{{- $applied := printf `%s.orValue("")` (include "autoscale-operator.guard.lastApplied" "object") -}}
---
{{- if $preserve }}
# Warns clients whose count was not applied. The mutation has already replaced the count, so this
# rule looks for its traces: the count was just recorded, the applied configuration has the field,
# kubectl's last one has another count, or the request made its writer an owner of the field. Other
# updates by a writer that owned the field before get no warning.
{{- end }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" .root | nindent 2 }}
  {{- include "autoscale-operator.guard.updates" . | nindent 2 }}
  matchConditions:
  {{- if $preserve }}
  - name: another-count-was-asked-for
    expression: >-
      !has(object.metadata.deletionTimestamp) &&
      {{- include "autoscale-operator.guard.foreign" .root | nindent 6 }} &&
      ({{ .new }} != {{ .old }} ?
      {{- include "autoscale-operator.guard.changed" . | nindent 6 }} :
      {{ include "autoscale-operator.guard.justSuppressed" . }} ||
      object.metadata.?managedFields.orValue([]).exists(m,
        {{ .owns }} &&
        (m.manager == request.options.?fieldManager.orValue("") &&
        (m.operation == "Apply" || m.manager == "kubectl-client-side-apply" &&
        {{ $applied }}.contains({{ .field }}) &&
        ![",", "}"].exists(end, {{ $applied }}.contains({{ .field }} + string({{ .new }}) + end))) ||
        ![m].exists(owner, oldObject.metadata.?managedFields.orValue([]).exists(m,
          m.manager == owner.manager && m.operation == owner.operation && {{ .owns }}))))) &&
      {{- include "autoscale-operator.guard.hasEntry" .protected | nindent 6 }}
  {{- else }}
  {{- include "autoscale-operator.guard.foreignChange" . | nindent 2 }}
  {{- end }}
  variables:
  {{- include "autoscale-operator.guard.variables" .key | nindent 2 }}
  - name: stored
    expression: '{{ .old }} == 0 ? "idle at 0" : string({{ .old }})'
  validations:
  - expression: "false"
    reason: Forbidden
    messageExpression: >-
      "AutoScaler " + variables.holder + " holds the replica count of " + variables.workload +
      ({{ .new }} == {{ .old }} ?
      ": it stays " + ({{ .old }} == 0 ? "" : "at ") + variables.stored + ", and the rest was applied" :
      ", which is " + variables.stored + " and would " + ({{ .new }} == -1 ? "be removed" : "become " + string({{ .new }}))) +
      ({{ .new }} == 0 && {{ .old }} == 0 ?
      ". If this deploy removes the AutoScaler, as a rollback can, the workload then starts with the count that you applied. " +
      "Otherwise, leave {{ rest .path | join "." }} out of what you apply. " :
      ". Leave {{ rest .path | join "." }} out of what you apply. " +
      {{- if $preserve }}
      "If this deploy removes the AutoScaler, a higher count is then applied; for a lower one, apply again. ") +
      {{- else }}
      "To switch autoscaling off, delete the AutoScaler and apply again. ") +
      {{- end }}
      ({{ .old }} == 0 ?
      "To wake it by hand, run: " + {{ include "autoscale-operator.guard.scaleCommand" . }} + "1" :
      {{ include "autoscale-operator.guard.hasEntry" .ignoresZero }} || {{ include "autoscale-operator.guard.suppressedReplicas" "object" }} == optional.of("0") ?
      {{ include "autoscale-operator.guard.howToStop" . }} + ". To scale by hand, pause the AutoScaler first" :
      "To scale by hand, " + variables.wayOut)
---
{{ include "autoscale-operator.guard.binding" (dict "name" $name "mode" $mode "root" .root) }}
{{- end }}
{{- end -}}

{{- /* Warns of an update that stops a held workload, or that lowers a count whose AutoScaler is paused or waiting.
This is a policy of its own, because the one for updates may deny. */ -}}
{{- define "autoscale-operator.guard.zeroPolicy" -}}
{{- $mode := .mode }}
{{- with .workload }}
{{- $name := printf "%s-zero%s" .guard .suffix }}
{{- $leaveOut := printf "Leave %s out of what you apply. " (rest .path | join ".") -}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" .root | nindent 2 }}
  {{- include "autoscale-operator.guard.updates" . | nindent 2 }}
  matchConditions:
  - name: a-lower-count-was-asked-for
    expression: >-
      ({{ .new }} < {{ .old }} || {{ include "autoscale-operator.guard.justSuppressed" . }}) &&
      !has(object.metadata.deletionTimestamp) &&
      {{- include "autoscale-operator.guard.foreign" .root | nindent 6 }} &&
      ({{ .new }} == 0 && {{ .old }} > 0 && {{ include "autoscale-operator.guard.held" .key }} ||
      {{ include "autoscale-operator.guard.hasEntry" .open }} ||
      {{ include "autoscale-operator.guard.hasEntry" .keep }})
  variables:
  {{- include "autoscale-operator.guard.variables" .key | nindent 2 }}
  - name: scale
    expression: >-
      {{ include "autoscale-operator.guard.scaleCommand" . }}
  validations:
  - expression: "false"
    messageExpression: >-
      {{ .new }} == {{ .old }} ?
      "The AutoScaler of " + variables.workload + " is paused: the replica count stays at " + string({{ .old }}) +
      ", and the rest was applied. To change the count, run: " + variables.scale + "N" :
      !({{ include "autoscale-operator.guard.held" .key }}) ?
      "This update lowers the replica count of " + variables.workload + " from " + string({{ .old }}) +
      ({{ .new }} < 0 ? "" : " to " + string({{ .new }})) + " while its AutoScaler is paused or waiting. {{ $leaveOut }}" +
      "To restore the count, run: " + variables.scale + string({{ .old }}) :
      {{- include "autoscale-operator.guard.ignoredZero" . | nindent 6 }} ?
      "AutoScaler " + variables.holder +
      ({{ include "autoscale-operator.guard.hasEntry" .ignoresZero }} ? " has scaleToZero.ignoreManifestZero" : " has just woken its workload") +
      ", so this update does not stop " + variables.workload +
      ": its pods are removed, and new ones start if there is work. {{ $leaveOut }}" +
      {{ include "autoscale-operator.guard.howToStop" . }} :
      "This update stops " + variables.workload + ", and AutoScaler " + variables.holder + " does not start it again. " +
      "If that is a mistake, leave {{ rest .path | join "." }} out of what you apply, and run: " + variables.scale + string({{ .old }})
---
{{ include "autoscale-operator.guard.binding" (dict "name" $name "mode" $mode "root" .root) }}
{{- end }}
{{- end -}}
