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

{{- /* The mutation that writes the record. CEL has no clock, but the API server has just dated the entry of
managedFields that owns the new count. A count that left the manifest gets no record: it has no owner, or is
missing from what kubectl has applied. A dry run leaves a record of the same count alone, or Flux would see a change at every reconcile. */ -}}
{{- define "autoscale-operator.guard.recordCount" -}}
- patchType: JSONPatch
  jsonPatch:
    expression: >-
      {{ .new }} < 0 || !object.metadata.?managedFields.orValue([]).exists(m, {{ .owns }}) ||
      {{ include "autoscale-operator.guard.lastApplied" "oldObject" }}.orValue("").contains({{ .field }}) &&
      !{{ include "autoscale-operator.guard.lastApplied" "object" }}.orValue({{ .field }}).contains({{ .field }}) ||
      request.?dryRun.orValue(false) && {{ include "autoscale-operator.guard.suppressedReplicas" "object" }} == optional.of(string({{ .new }})) ? [] :
      (has(object.metadata.annotations) ? [] : [JSONPatch{op: "add", path: "/metadata/annotations", value: {}}]) +
      [JSONPatch{op: "add", path: "/metadata/annotations/autoscale.example.com~1suppressed-replicas", value: string({{ .new }})},
      JSONPatch{op: "add", path: "/metadata/annotations/autoscale.example.com~1suppressed-update",
      value: string(object.metadata.managedFields.filter(m, {{ .owns }})[0].?time.orValue("")) + " " + oldObject.metadata.resourceVersion}]
{{- end -}}

{{- define "autoscale-operator.guard.forgetPolicy" -}}
{{- $name := printf "%s-forget%s" .guard .suffix -}}
---
# Removes the record of an earlier deploy's count at the next deploy, whether or not the workload is still
# held. A deploy is an update that changes the count, or one by a field manager of the spec.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  failurePolicy: Ignore
  reinvocationPolicy: Never
  {{- include "autoscale-operator.guard.updates" . | nindent 2 }}
  matchConditions:
  - name: a-deploy-follows-a-record
    expression: >-
      {{ include "autoscale-operator.guard.suppressedReplicas" "object" }}.hasValue() && !request.?dryRun.orValue(false) &&
      !{{ include "autoscale-operator.guard.justSuppressed" . }} &&
      ({{ .new }} != {{ .old }} || object.metadata.?managedFields.orValue([]).exists(m,
        m.manager == request.options.?fieldManager.orValue("") && !has(m.subresource) && "f:spec" in m.?fieldsV1.orValue({})))
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{op: "remove", path: "/metadata/annotations/autoscale.example.com~1suppressed-replicas"}] +
        ({{ include "autoscale-operator.guard.suppressedUpdate" "object" }}.hasValue() ?
        [JSONPatch{op: "remove", path: "/metadata/annotations/autoscale.example.com~1suppressed-update"}] : [])
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  policyName: {{ $name }}
{{- end -}}
