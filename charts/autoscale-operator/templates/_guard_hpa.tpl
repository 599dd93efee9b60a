{{- /* The policies of guard.keepHPACounts: an update cannot lower the count of a workload that an HPA scales, except to 0.
None of them denies anything or matches /scale, so they never hinder the HPA. */ -}}

{{- /* The workload's label counts, or else its namespace's. A selector would also match the labels from before the update,
and a match condition cannot read the namespace. */ -}}
{{- define "autoscale-operator.guard.optedIn" -}}
- name: optedIn
  expression: >-
    object.metadata.?labels[?"autoscale.example.com/keep-count"].orValue(
    namespaceObject.metadata.?labels[?"autoscale.example.com/keep-count"].orValue("")) == "true"
{{- end -}}

{{- define "autoscale-operator.guard.hpa-preserve" -}}
{{ include "autoscale-operator.guard.parameter" .root }}
reinvocationPolicy: IfNeeded
{{ include "autoscale-operator.guard.updates" . }}
matchConditions:
- name: an-update-lowers-the-count
  expression: >-
    {{ .lowers }} && {{ .new }} != 0 && {{ .old }} > 0 && {{ .isForeignUpdate }} && {{ .hasHPA }}
variables:
{{ include "autoscale-operator.guard.optedIn" . }}
mutations:
- patchType: JSONPatch
  jsonPatch:
    expression: >-
      variables.optedIn ? {{ .keepCount }} : []
{{- end -}}

{{- define "autoscale-operator.guard.hpa-update" -}}
{{ include "autoscale-operator.guard.parameter" .root }}
{{ include "autoscale-operator.guard.updates" . }}
matchConditions:
- name: a-lower-count-was-asked-for
  expression: >-
    {{ .old }} > 1 && {{ .isForeignUpdate }} &&
    ({{ .lowers }} && {{ .new }} != 0{{ if .canMutate }} || !({{ .changes }}) && {{ .sentCount }}{{ end }}) && {{ .hasHPA }}
variables:
{{ include "autoscale-operator.guard.optedIn" . }}
# The HPA in the ScaleGuard's entry may not exist, because KEDA deletes it for a pause.
- name: whoScales
  expression: >-
    "An HPA or a ScaledObject scales " + {{ .workload }}
validations:
- expression: "!variables.optedIn"
  messageExpression: >-
    {{ .changes }} ?
    variables.whoScales + ", and this update lowers its count from " + string({{ .old }}) + ". " + {{ .leaveOutSafely }} +
    "To restore the count, run: " + {{ .scaleCommand }} + string({{ .old }}) :
    {{ .leaveOut }} + variables.whoScales + ": the replica count stays at " + string({{ .old }}) +
    ", and the rest was applied. If that autoscaler is paused or this deploy removes it, run this after the deploy, with your count: " +
    {{ .scaleCommand }} + string({{ .old }})
{{- end -}}

{{- /* Warns of a second HPA. A rejection would make a Helm upgrade that renames an HPA fail halfway. */ -}}
{{- define "autoscale-operator.guard.hpa-second" -}}
{{ include "autoscale-operator.guard.parameter" .root }}
matchConstraints:
  resourceRules:
  - apiGroups: [autoscaling]
    apiVersions: [v1, v2]
    operations: [CREATE, UPDATE]
    resources: [horizontalpodautoscalers]
  {{- include "autoscale-operator.guard.constraints" .root | nindent 2 }}
matchConditions:
- name: has-a-new-target
  expression: >-
    (request.operation == "CREATE" || object.spec.scaleTargetRef != oldObject.spec.scaleTargetRef) &&
    {{- include "autoscale-operator.guard.foreign" .root | nindent 4 }}
variables:
- name: key
  expression: >-
    {{- include "autoscale-operator.guard.hpaKey" (dict "root" .root "object" "object") | nindent 4 }}
- name: listed
  expression: params.spec.held.split("/" + variables.key + "@hpa:", 2)[?1].orValue("").split("/", 2)[0]
validations:
- expression: variables.listed == "" || variables.listed == request.name
  messageExpression: >-
    "HPA " + variables.listed + " already scales " + object.spec.scaleTargetRef.kind + " " + request.namespace + "/" + object.spec.scaleTargetRef.name +
    ", and two HPAs of one workload both stop scaling. Keep only one. To list them, run: kubectl -n " + request.namespace + " get hpa"
{{- end -}}
