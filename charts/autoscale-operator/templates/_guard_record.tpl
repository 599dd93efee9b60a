{{- /* The record of a count that the guard has held back, in two annotations of the workload. The operator applies
it if the same deploy removes the AutoScaler. */ -}}

{{- define "autoscale-operator.guard.suppressedReplicas" -}}
{{ . }}.metadata.?annotations[?"autoscale.example.com/suppressed-replicas"]
{{- end -}}

{{- /* The time of the update, and the resourceVersion that it changed. The latter tells two updates apart. */ -}}
{{- define "autoscale-operator.guard.suppressedUpdate" -}}
{{ . }}.metadata.?annotations[?"autoscale.example.com/suppressed-update"]
{{- end -}}

{{- /* This request has written the record. */ -}}
{{- define "autoscale-operator.guard.justSuppressed" -}}
{{ include "autoscale-operator.guard.suppressedUpdate" "object" }}.orValue("").endsWith(" " + oldObject.metadata.resourceVersion)
{{- end -}}

{{- /* A deploy leaves the count as it is, so the record of an earlier one is outdated. A deploy is an update of the
spec, or one by a writer of the count. A dry run keeps the record, as it does below. */ -}}
{{- define "autoscale-operator.guard.outdatesRecord" -}}
{{ include "autoscale-operator.guard.suppressedReplicas" "object" }}.hasValue() && {{ .old }} >= 0 &&
!request.?dryRun.orValue(false) && !{{ include "autoscale-operator.guard.justSuppressed" . }} &&
(object.spec != oldObject.spec ||
object.metadata.?managedFields.orValue([]).exists(m, m.manager == request.options.?fieldManager.orValue("") && {{ .owns }}) ||
oldObject.metadata.?managedFields.orValue([]).exists(m, m.manager == request.options.?fieldManager.orValue("") && {{ .owns }}))
{{- end -}}

{{- /* The patches that remove the record. */ -}}
{{- define "autoscale-operator.guard.removeRecord" -}}
["replicas", "update"].filter(name, object.metadata.?annotations[?("autoscale.example.com/suppressed-" + name)].hasValue())
.map(name, JSONPatch{op: "remove", path: "/metadata/annotations/autoscale.example.com~1suppressed-" + name})
{{- end -}}

{{- /* The variables of recordCount:

  asks     the request asks for another count. One that left the manifest has no owner, or is missing from
           what kubectl has applied.
           Flux's dry run has the count of the manifest even if Flux ignores that, and a new record is drift to it. So
           there, only a higher count begins a record, since only that would be applied, and not if Flux has
           already applied the current count.
  time     CEL has no clock, but the API server has just dated the entry of managedFields that owns the count.
  repeats  the stored record stays. Otherwise a controller that insists on its count would be woken by its own
           update for ever, and Flux's dry run would find a change at every reconcile.
*/ -}}
{{- define "autoscale-operator.guard.recordVariables" -}}
{{- $stored := include "autoscale-operator.guard.suppressedUpdate" "oldObject" -}}
- name: asks
  expression: >-
    {{ .new }} != {{ .old }} && {{ .new }} >= 0 && object.metadata.?managedFields.orValue([]).exists(m, {{ .owns }}) &&
    (!{{ include "autoscale-operator.guard.lastApplied" "oldObject" }}.orValue("").contains({{ .field }}) ||
    {{ include "autoscale-operator.guard.lastApplied" "object" }}.orValue({{ .field }}).contains({{ .field }})) &&
    ({{ $stored }}.hasValue() || !request.?dryRun.orValue(false) ||
    !(request.options.?fieldManager.orValue("") in ["kustomize-controller", "helm-controller"]) || {{ .new }} > {{ .old }} &&
    !oldObject.metadata.?managedFields.orValue([]).exists(m, m.manager == request.options.fieldManager && {{ .owns }}))
- name: time
  expression: >-
    string(object.metadata.managedFields.filter(m, {{ .owns }})[0].?time.orValue("1970-01-01T00:00:00Z"))
- name: repeats
  expression: >-
    {{ include "autoscale-operator.guard.suppressedReplicas" "oldObject" }} == optional.of(string({{ .new }})) && {{ $stored }}.hasValue() &&
    (request.?dryRun.orValue(false) || {{ $stored }}.value().startsWith(variables.time.substring(0, size("2006-01-02T15:04"))))
{{- end -}}

{{- define "autoscale-operator.guard.recordCount" -}}
- patchType: JSONPatch
  jsonPatch:
    expression: >-
      !variables.asks ?
      {{- include "autoscale-operator.guard.removeRecord" . | nindent 6 }} :
      (has(object.metadata.annotations) ? [] : [JSONPatch{op: "add", path: "/metadata/annotations", value: {}}]) +
      [JSONPatch{op: "add", path: "/metadata/annotations/autoscale.example.com~1suppressed-replicas", value: string({{ .new }})},
      JSONPatch{op: "add", path: "/metadata/annotations/autoscale.example.com~1suppressed-update", value: variables.repeats ?
      {{ include "autoscale-operator.guard.suppressedUpdate" "oldObject" }}.value() : variables.time + " " + oldObject.metadata.resourceVersion}]
{{- end -}}

{{- define "autoscale-operator.guard.recordPolicy" -}}
{{- $name := printf "%s-record%s" .guard .suffix -}}
---
# Keeps the record true, whether or not the workload is held. A change of the count that goes through removes the
# record. If this request has just written it, the change is another mutation's, and is undone.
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
  # Mutations run in any order, and only one that has matched is invoked again.
  {{- if not .builtin }}
  # The API server rejects any mutation of a kind that is seconds old, so a workload without a record must not match.
  {{- end }}
  - name: another-count-was-asked-for
    expression: >-
      {{- if not .builtin }}
      {{ include "autoscale-operator.guard.suppressedReplicas" "object" }}.hasValue() &&
      {{- end }}
      {{ .new }} != {{ .old }} || {{ include "autoscale-operator.guard.justSuppressed" . }}
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        {{ include "autoscale-operator.guard.justSuppressed" . }} ?
        [JSONPatch{op: "add", path: "/{{ join "/" .path }}", value: {{ .old }}}] :
        {{- include "autoscale-operator.guard.removeRecord" . | nindent 8 }}.filter(patch, {{ .new }} != {{ .old }})
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  policyName: {{ $name }}
{{- end -}}
