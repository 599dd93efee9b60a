{{- /* The specs of files/metricprofiles.yaml by name, with the endpoint and the label matchers. */ -}}
{{- define "autoscale-operator.metricProfiles" -}}
{{- if not .Values.config.endpoints }}
{{- fail "metricProfiles.enabled is true, but config.endpoints is empty, so the profiles have no Prometheus to query. Add an endpoint, or set metricProfiles.enabled to false: Resource metrics need no profile" }}
{{- end }}
{{- $matchers := "namespace=$namespace" }}
{{- range $label, $value := .Values.metricProfiles.labelMatchers }}
{{- if regexMatch "[$][{]?\\s*(namespace|target|target_kind|metric)\\b" $value }}
{{- fail (printf "metricProfiles.labelMatchers.%s is %q, but a matcher cannot contain a placeholder. Write the label's literal value" $label $value) }}
{{- end }}
{{- $matchers = printf "%s, %s=%+q" $matchers $label $value }}
{{- end }}
{{- $profiles := .Files.Get "files/metricprofiles.yaml" | fromYaml }}
{{- range $name, $spec := $profiles }}
{{- $_ := set $spec "endpoint" (first $.Values.config.endpoints).name }}
{{- range list $spec $spec.perPod $spec.freshness }}
{{- $_ := set . "query" (replace "namespace=$namespace" $matchers .query) }}
{{- if gt (len .query) 4096 }}
{{- fail (printf "metricProfiles.labelMatchers makes a query of the profile %s longer than 4096 bytes. Use fewer or shorter matchers" $name) }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $profiles }}
{{- end -}}

{{- /* One MetricProfile. It takes root, name, spec and checksum, and hooks if it is to be a hook. */ -}}
{{- define "autoscale-operator.metricProfile" -}}
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: {{ .name }}
  labels:
    {{- include "autoscale-operator.labels" .root | nindent 4 }}
  annotations:
    meta.helm.sh/release-name: {{ .root.Release.Name | quote }}
    meta.helm.sh/release-namespace: {{ .root.Release.Namespace | quote }}
    # A revision that has the profile only as a hook does not list it, so a rollback would delete it.
    helm.sh/resource-policy: keep
    {{- with .checksum }}
    autoscale.example.com/chart-checksum: {{ quote . }}
    {{- end }}
    {{- with .hooks }}
    helm.sh/hook: {{ . }}
    {{- end }}
spec:
  {{- toYaml .spec | nindent 2 }}
{{- end -}}

{{- /* The webhook's match condition that lets the chart write its own profiles, which it does with
a new checksum. The pods that would validate them may be down, or still run the previous
configuration. Any other edit keeps the checksum and is validated. */ -}}
{{- define "autoscale-operator.profileMatchCondition" -}}
- name: not-written-by-the-chart
  expression: >-
    !(object.metadata.name in {{ .Files.Get "files/metricprofiles.yaml" | fromYaml | keys | sortAlpha | toJson }}) ||
    object.metadata.?annotations[?'autoscale.example.com/chart-checksum'].orValue('') ==
    (oldObject == null ? '' : oldObject.metadata.?annotations[?'autoscale.example.com/chart-checksum'].orValue(''))
{{- end -}}
