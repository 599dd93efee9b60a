{{- /* CEL expressions for the match conditions of webhooks.yaml. */ -}}

{{- /* An update changes the spec of an object that is not being deleted. */ -}}
{{- define "autoscale-operator.webhook.specChanges" -}}
!has(object.metadata.deletionTimestamp) && has(object.spec) &&
(!has(oldObject.spec) || object.spec != oldObject.spec)
{{- end -}}

{{- /* An update differs from the stored AutoScaler only in that it leaves out defaults, as kubectl replace
with an unchanged manifest does. A default is a field that no field manager owns. */ -}}
{{- define "autoscale-operator.webhook.onlyOmitsDefaults" -}}
{{- $new := "object.spec.?behavior.orValue({})" -}}
{{- $old := "oldObject.spec.?behavior.orValue({})" -}}
{{- $managers := "oldObject.metadata.?managedFields.orValue([])" -}}
has(oldObject.spec) &&
object.spec.all(f, f == 'behavior' || f in oldObject.spec && object.spec[f] == oldObject.spec[f]) &&
{{ $new }}.all(f, f in {{ $old }} && object.spec.behavior[f] == oldObject.spec.behavior[f]) &&
oldObject.spec.all(f, f == 'behavior' || f in object.spec || f in ['pollIntervalSeconds', 'claimPolicy'] &&
!{{ $managers }}.exists(m, ('f:' + f) in m.?fieldsV1[?'f:spec'].orValue({}))) &&
{{ $old }}.all(f, f in {{ $new }} ||
!{{ $managers }}.exists(m, ('f:' + f) in m.?fieldsV1[?'f:spec'][?'f:behavior'].orValue({})))
{{- end -}}

{{- /* A create is the restore of a backup, which today's limits, rules and defaults must not change. Only a
user who could turn the webhooks off anyway may ask for that. */ -}}
{{- define "autoscale-operator.webhook.restores" -}}
request.options.?fieldManager.orValue('') == 'autoscale-restore' &&
authorizer.group('admissionregistration.k8s.io').resource('validatingwebhookconfigurations').name('{{ include "autoscale-operator.fullname" . }}').check('update').allowed()
{{- end -}}

{{- /* The match condition of the AutoScaler webhooks that fail closed. */ -}}
{{- define "autoscale-operator.webhook.autoScalerChanges" -}}
- name: spec-changes
  expression: >-
    request.operation == 'CREATE' ? !(
    {{- include "autoscale-operator.webhook.restores" . | nindent 4 }}) :
    {{- include "autoscale-operator.webhook.specChanges" . | nindent 4 }} && !(
    {{- include "autoscale-operator.webhook.onlyOmitsDefaults" . | nindent 4 }})
{{- end -}}
