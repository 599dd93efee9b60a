{{- /* The guard's policies for one kind of workload, in the terms of _guard_terms.tpl. guard.yaml renders them for each
kind, and test/suites/guard has the table that they must follow. */ -}}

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

{{- /* The advice to scale by hand, up to its count. */ -}}
{{- define "autoscale-operator.guard.howToScale" -}}
"To scale by hand, pause it first: kubectl autoscaler pause " + variables.holder + " -n " + request.namespace + " --for 2h --replicas "
{{- end -}}

{{- /* Rejects a write to /scale. */ -}}
{{- define "autoscale-operator.guard.scale" -}}
{{ include "autoscale-operator.guard.parameter" .root }}
matchConstraints:
  resourceRules:
  - apiGroups: [{{ toJson .group }}]
    # All versions of a custom resource have the same Scale.
    apiVersions: [{{ ternary .version "*" .builtin | toJson }}]
    operations: [UPDATE]
    resources: [{{ .resource }}/scale]
  {{- include "autoscale-operator.guard.constraints" .root | nindent 2 }}
matchConditions:
- name: foreign-change-of-a-held-count
  # A Scale leaves out a count of 0. Anybody may scale to 0 and from 0, even if the workload is
  # idle, because that is how to wake it while the operator is down.
  expression: >-
    object.?spec.?replicas.orValue(0) != oldObject.?spec.?replicas.orValue(0) &&
    oldObject.?spec.?replicas.orValue(0) != 0 && object.?spec.?replicas.orValue(0) != 0 &&
    {{- include "autoscale-operator.guard.foreign" .root | nindent 4 }} && {{ .isHeld }}
variables:
{{ include "autoscale-operator.guard.holder" .key }}
validations:
- expression: "false"
  reason: Forbidden
  messageExpression: >-
    "AutoScaler " + variables.holder + " holds the replica count of " + {{ .workload }} + ". " +
    {{ include "autoscale-operator.guard.howToScale" . }} + string(object.spec.replicas) +
    " (without the plugin, see docs/manual-takeover.md). If the operator is down, run: " + {{ include "autoscale-operator.guard.openCommand" . }}
{{- end -}}

{{- /* Keeps the count during an update. A higher count goes into the record, from which the operator applies it if the
same deploy removes the AutoScaler. The record that a request brings along, as an exported manifest does, is ignored. */ -}}
{{- define "autoscale-operator.guard.preserve" -}}
{{ include "autoscale-operator.guard.parameter" .root }}
# A second invocation would see the count that the first has put back, and remove the record.
reinvocationPolicy: Never
{{ include "autoscale-operator.guard.updates" . }}
matchConditions:
- name: count-or-record-is-at-stake
  expression: >-
    ({{ .changes }} ||
    {{ .newRecord }} != "" && {{ .old }} >= 0 && ({{ .newStamp }} != {{ .oldStamp }} || {{ .isFromOwner }})) &&
    {{ .isForeignUpdate }} &&
    ({{ .changes }} ?
    {{ .changesHeldCount }} || ({{ .stops }} ? {{ .zeroIsNoStop }} : {{ .lowers }} && {{ .isPaused }}) :
    {{ .isHeld }} || {{ .isWaiting }} || {{ .isPaused }})
variables:
- name: isDryRun
  expression: request.?dryRun.orValue(false)
- name: owners
  expression: >-
    {{ .newWriters }}.filter(m, {{ .ownsCount }})
# The count that the request asks for. It is empty if the API server has filled in its default.
- name: asked
  expression: >-
    variables.owners.size() == 0 || {{ .dropsField }} ? "" : string({{ .new }})
- name: repeatsRecord
  expression: >-
    variables.asked == {{ .oldRecord }}
# Flux sends no update unless its dry run changes something. That dry run has the manifest's count even if Flux is
# told to ignore it, and then shows as drift until Flux has applied the current count.
- name: fluxNeedsChange
  expression: >-
    {{ .fieldManager }} in ["kustomize-controller", "helm-controller"] && !variables.repeatsRecord &&
    ({{ .oldRecord }} != "" || !{{ .oldWriters }}.exists(m, m.manager == {{ .fieldManager }} && {{ .ownsCount }}))
# Terraform's kubernetes_manifest fails when the count is kept. With a record, its next apply would fail too, for removing it.
- name: writesRecord
  expression: >-
    {{ .raises }} && variables.asked != "" && (!variables.isDryRun || variables.fluxNeedsChange) && {{ .fieldManager }} != "Terraform"
- name: outdatesRecord
  expression: >-
    !variables.isDryRun && !variables.repeatsRecord && ({{ .changes }} || {{ .isFromOwner }})
# CEL has no clock, but the API server has just dated the count's owner.
- name: now
  expression: string(variables.owners[0].?time.orValue("1970-01-01T00:00:00Z"))
# The same count renews the stamp once a minute. Otherwise a controller that insists on it would be woken by its own update forever.
- name: stamp
  expression: >-
    variables.writesRecord && !(variables.repeatsRecord && {{ .oldStamp }}.startsWith(variables.now.substring(0, size("2006-01-02T15:04")))) ?
    variables.now + " " + oldObject.metadata.resourceVersion : {{ .oldStamp }}
- name: record
  expression: >-
    variables.writesRecord ? variables.asked : variables.outdatesRecord ? "" : {{ .oldRecord }}
mutations:
- patchType: JSONPatch
  jsonPatch:
    expression: >-
      {{ .keepCount }} +
      (variables.record == "" ? {{ .removeRecord }} :
      (has(object.metadata.annotations) ? [] : [JSONPatch{op: "add", path: "/metadata/annotations", value: {}}]) +
      [JSONPatch{op: "add", path: "/metadata/annotations/autoscale.example.com~1suppressed-replicas", value: variables.record},
      JSONPatch{op: "add", path: "/metadata/annotations/autoscale.example.com~1suppressed-update", value: variables.stamp}])
{{- end -}}

{{- /* Removes the record when a change of the count goes through, whether or not the workload is held. If preserve runs
later and keeps the count, it writes the record again. */ -}}
{{- define "autoscale-operator.guard.record" -}}
failurePolicy: Ignore
reinvocationPolicy: Never
{{ include "autoscale-operator.guard.updates" . }}
matchConditions:
- name: a-change-outdates-the-record
  expression: >-
    {{ .changes }} && {{ .newRecord }} != ""
mutations:
- patchType: JSONPatch
  jsonPatch:
    expression: >-
      {{ .removeRecord }}
{{- end -}}

{{- /* Keeps a count that an apply leaves out, whether or not the workload is held. A deploy that switches autoscaling on does
that before there is an AutoScaler, and the API server would reset the count to its default. */ -}}
{{- define "autoscale-operator.guard.omitted" -}}
failurePolicy: Ignore
reinvocationPolicy: IfNeeded
{{ include "autoscale-operator.guard.updates" . }}
matchConditions:
- name: an-apply-leaves-the-count-out
  {{- if not .builtin }}
  # A section that was removed as a whole stays removed, and another version may name the count differently.
  {{- end }}
  expression: >-
    {{- if .builtin }}
    {{ .new }} == 1 && {{ .old }} > 1 &&
    {{- else }}
    {{ .changes }} && {{ .old }} > 0 &&
    object{{ include "autoscale-operator.guard.select" (initial .path) }}.hasValue() && request.requestKind.version == {{ toJson .version }} &&
    {{- end }}
    !has(object.metadata.deletionTimestamp) &&
    ({{ .oldWriters }}.exists(m, {{ .ownsCount }}) && !{{ .newWriters }}.exists(m, {{ .ownsCount }}) ||
    {{- if not .builtin }}
    {{ .new }} == -1 && {{ .oldManifest }}.orValue("").contains({{ .field }}) && {{ .newManifest }} != {{ .oldManifest }} ||
    {{- end }}
    {{ .dropsField }})
mutations:
- patchType: JSONPatch
  jsonPatch:
    expression: >-
      {{ .keepCount }}
{{- end -}}

{{- /* Warns of an update whose count was kept, and warns of or rejects one that changes a held count. */ -}}
{{- define "autoscale-operator.guard.update" -}}
{{ include "autoscale-operator.guard.parameter" .root }}
{{ include "autoscale-operator.guard.updates" . }}
matchConditions:
- name: another-count-was-asked-for
  expression: >-
    {{ .isForeignUpdate }} &&
    {{- if .preserves }}
    ({{ .changes }} ? {{ .changesHeldCount }} :
    {{ .sentCount }} && ({{ .isHeldAndNotStopped }} || {{ .old }} > 0 && {{ .isPaused }}))
    {{- else }}
    {{ .changesHeldCount }}
    {{- end }}
variables:
{{ include "autoscale-operator.guard.holder" .key }}
- name: outcome
  expression: >-
    {{ .changes }} ?
    ", which is " + ({{ .old }} == 0 ? "idle at 0" : string({{ .old }})) + " and would " + ({{ .new }} < 0 ? "be removed" : "become " + string({{ .new }})) :
    ": it stays " + ({{ .old }} == 0 ? "idle " : "") + "at " + string({{ .old }}) + ", and the rest was applied"
{{- /* Once the count has been put back, only the record has a higher request. A dry run usually leaves the record of an earlier update. */}}
- name: requested
  expression: >-
    {{- if .preserves }}
    !({{ .changes }}) && {{ .newRecord }}.matches("^[0-9]{1,10}$") &&
    (!request.?dryRun.orValue(false) || {{ .isJustRecorded }}) ? int({{ .newRecord }}) :
    {{- end }}
    int({{ .new }})
{{- /* Someone who raises the count needs the capacity. A lower count is more likely an outdated manifest's. */}}
- name: command
  expression: >-
    {{ .old }} == 0 ? "To wake it by hand, run: " + {{ .scaleCommand }} + string(variables.requested > 1 ? variables.requested : 1) :
    !({{ .changes }}) && {{ .newRecord }} == "" && {{ .zeroIsNoStop }} ? "If you meant to stop it until someone scales it up again, run: " + {{ .scaleCommand }} + "0" :
    {{ include "autoscale-operator.guard.howToScale" . }} + string(variables.requested > {{ .old }} ? variables.requested : {{ .old }})
validations:
- expression: "false"
  reason: Forbidden
  messageExpression: >-
    {{ .isHeld }} ?
    "AutoScaler " + variables.holder + " holds the replica count of " + {{ .workload }} + variables.outcome + ". " +
    ({{ .changes }} ? {{ .leaveOutSafely }} : {{ .leaveOut }}) + variables.command :
    "The AutoScaler of " + {{ .workload }} + " is paused: the replica count stays at " + string({{ .old }}) +
    ", and the rest was applied. " + {{ .leaveOut }} + "To change the count until the pause ends, run this with yours: " + {{ .scaleCommand }} + string({{ .old }})
{{- end -}}

{{- /* Warns of an update that stops a held workload, or changes a count whose AutoScaler is paused or waiting.
This is a policy of its own, because the one for updates may deny. */ -}}
{{- define "autoscale-operator.guard.zero" -}}
{{ include "autoscale-operator.guard.parameter" .root }}
{{ include "autoscale-operator.guard.updates" . }}
matchConditions:
- name: a-change-goes-through
  expression: >-
    {{ .changes }} && {{ .old }} >= 0 && {{ .isForeignUpdate }} &&
    ({{ .stops }} && {{ .isHeld }} || {{ .isWaiting }} || {{ .isPaused }})
variables:
{{ include "autoscale-operator.guard.holder" .key }}
- name: howToUndo
  expression: >-
    "If that is a mistake, leave {{ rest .path | join "." }} out of what you apply, as docs/tasks/remove-replicas.md describes. " +
    "To restore the count after the update, run: " + {{ .scaleCommand }} + string({{ .old }})
validations:
- expression: "false"
  messageExpression: >-
    !({{ .isHeld }}) ?
    "This update " + ({{ .lowers }} ? "lowers" : "raises") + " the replica count of " + {{ .workload }} + " from " + string({{ .old }}) +
    ({{ .new }} < 0 ? "" : " to " + string({{ .new }})) + " while its AutoScaler is paused or waiting. " + variables.howToUndo :
    {{- if not .preserves }}
    {{ .zeroIsNoStop }} ?
    "This update removes the pods of " + {{ .workload }} + ", but AutoScaler " + variables.holder + " starts new ones if there is work. " +
    {{ .leaveOutSafely }} + "To keep it at 0 for now, run: kubectl autoscaler pause " + variables.holder + " -n " + request.namespace + " --for 2h --replicas 0" :
    {{- end }}
    "This update stops " + {{ .workload }} + ", and AutoScaler " + variables.holder + " does not start it again. " + variables.howToUndo
{{- end -}}
