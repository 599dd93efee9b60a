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

{{- /* A pattern for the times that CEL can parse. It leaves out the leap days of full centuries. */ -}}
{{- define "autoscale-operator.webhook.timePattern" -}}
{{- $day := "[0-9]{2}-((0[1-9]|1[0-2])-(0[1-9]|1[0-9]|2[0-8])|(0[13-9]|1[0-2])-(29|30)|(0[13578]|1[02])-31)" -}}
{{- $leapDay := "(0[48]|[2468][048]|[13579][26])-02-29" -}}
{{- $clock := "([01][0-9]|2[0-3]):[0-5][0-9]" -}}
^[1-9][0-9]({{ $day }}|{{ $leapDay }})T{{ $clock }}:[0-5][0-9]([.][0-9]+)?(Z|[+-]{{ $clock }})$
{{- end -}}

{{- /* An update only starts a pause, extends it, or makes it keep the count. Platform rules never deny that
(onlyStops in webhook/rules). CEL has no clock, so any earlier end may be a resume, and does not match.
The mutating webhooks run before the schema is checked, so a malformed value must not match, rather than fail. */ -}}
{{- define "autoscale-operator.webhook.onlyPauses" -}}
{{- $never := "'9999-12-31T23:59:59.999999999Z'" -}}
{{- $end := printf "object.spec.?pausedUntil.orValue(%s)" $never -}}
{{- $oldEnd := printf "oldObject.spec.?pausedUntil.orValue(%s)" $never -}}
{{- $isTime := printf "matches('%s')" (include "autoscale-operator.webhook.timePattern" .) -}}
object.spec.?paused.orValue(false) == true &&
has(oldObject.spec) && [object.spec, oldObject.spec].all(spec, spec.all(f,
f in ['paused', 'pausedUntil', 'pauseReason', 'pauseKeepsCount'] ||
f in object.spec && f in oldObject.spec && object.spec[f] == oldObject.spec[f])) &&
type({{ $end }}) == string && {{ $end }}.{{ $isTime }} &&
(!oldObject.spec.?paused.orValue(false) ||
{{ $oldEnd }}.{{ $isTime }} &&
(object.spec.?pauseKeepsCount.orValue(false) == true && !oldObject.spec.?pauseKeepsCount.orValue(false) ?
timestamp({{ $end }}) >= timestamp({{ $oldEnd }}) :
timestamp({{ $end }}) > timestamp({{ $oldEnd }})))
{{- end -}}

{{- /* The timeout of the webhooks that fail open. If the operator hangs, a pause waits for two of them, and
has to finish before the API server gives up on the request. */ -}}
{{- define "autoscale-operator.webhook.failOpenTimeout" -}}
{{ min (.Values.webhook.timeoutSeconds | default 5) 5 }}
{{- end -}}

{{- /* A create is the restore of a backup, which today's limits, rules and defaults must not change. Only a
user who could turn the webhooks off anyway may ask for that. */ -}}
{{- define "autoscale-operator.webhook.restores" -}}
request.options.?fieldManager.orValue('') == 'autoscale-restore' &&
authorizer.group('admissionregistration.k8s.io').resource('validatingwebhookconfigurations').name('{{ include "autoscale-operator.fullname" . }}').check('update').allowed()
{{- end -}}

{{- /* The match conditions of the AutoScaler webhooks that fail closed. */ -}}
{{- define "autoscale-operator.webhook.autoScalerChanges" -}}
- name: spec-changes
  expression: >-
    request.operation == 'CREATE' ? !(
    {{- include "autoscale-operator.webhook.restores" . | nindent 4 }}) :
    {{- include "autoscale-operator.webhook.specChanges" . | nindent 4 }} && !(
    {{- include "autoscale-operator.webhook.onlyOmitsDefaults" . | nindent 4 }})
- name: does-more-than-pause
  expression: >-
    request.operation == 'CREATE' || !(
    {{- include "autoscale-operator.webhook.onlyPauses" . | nindent 4 }})
{{- end -}}
