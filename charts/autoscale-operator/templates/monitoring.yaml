{{- include "autoscale-operator.resolveBlanks" . -}}
{{- $name := include "autoscale-operator.fullname" . }}
{{- if and .Values.metrics.enabled .Values.metrics.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labelsWith" (dict "root" . "labels" .Values.metrics.serviceMonitor.labels) | nindent 4 }}
spec:
  # The job of all alerts and of the dashboard, whatever the release is called.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "autoscale-operator.selector" . | nindent 6 }}
      app.kubernetes.io/component: metrics
  namespaceSelector:
    matchNames: [{{ .Release.Namespace | quote }}]
  endpoints:
    - port: {{ ternary "https" "http" .Values.metrics.secure }}-metrics
      # The namespace of an AutoScaler and the name of an endpoint are the operator's to tell.
      honorLabels: true
      {{- with .Values.metrics.serviceMonitor.interval }}
      interval: {{ . }}
      {{- end }}
      {{- with .Values.metrics.serviceMonitor.scrapeTimeout }}
      scrapeTimeout: {{ . }}
      {{- end }}
      {{- with .Values.metrics.serviceMonitor.relabelings }}
      relabelings:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.metrics.serviceMonitor.metricRelabelings }}
      metricRelabelings:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if .Values.metrics.secure }}
      scheme: https
      {{- with include "autoscale-operator.scraper" . }}
      authorization:
        credentials:
          name: {{ . }}
          key: token
      {{- else }}
      bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      {{- end }}
      tlsConfig:
        # The certificate is issued for the webhooks' Service.
        serverName: {{ $name }}-webhook.{{ .Release.Namespace }}.svc
        ca:
          {{- if hasKey (.Values.webhook.serviceAnnotations | default dict) "service.beta.openshift.io/serving-cert-secret-name" }}
          # OpenShift's service CA is not in the Secret, but in this ConfigMap of every namespace.
          configMap:
            name: openshift-service-ca.crt
            key: service-ca.crt
          {{- else }}
          secret:
            name: {{ include "autoscale-operator.certSecret" . }}
            key: ca.crt
          {{- end }}
      {{- end }}
{{- end }}
{{- with include "autoscale-operator.scraper" . }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ . }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" $ | nindent 4 }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ . }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" $ | nindent 4 }}
  annotations:
    kubernetes.io/service-account.name: {{ . }}
type: kubernetes.io/service-account-token
{{- end }}
{{- if and .Values.metrics.enabled .Values.metrics.prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labelsWith" (dict "root" . "labels" .Values.metrics.prometheusRule.labels) | nindent 4 }}
spec:
  {{- /* A certificate is late when half of the time for its renewal has gone. */}}
  {{- $late := "7 * 86400" }}
  {{- if eq .Values.certificates.mode "cert-manager" }}
  {{- $third := div (include "autoscale-operator.lifeSeconds" .Values.certificates.duration) 3 }}
  {{- $half := div (include "autoscale-operator.seconds" .Values.certificates.renewBefore | int64 | default $third) 2 }}
  {{- if lt $half (mul 7 86400) }}{{ $late = toString $half }}{{ end }}
  {{- end }}
  {{- $managers := list }}
  {{- range .Values.metrics.prometheusRule.ignoreStopsBy }}{{ $managers = append $managers (regexQuoteMeta .) }}{{ end }}
  {{- $runbookURL := required "metrics.prometheusRule.runbookURL is null or blank. Set it, or leave it out of your values to get the default" .Values.metrics.prometheusRule.runbookURL }}
  {{- /* As text: the braces in it are Prometheus' own. */}}
  {{- .Files.Get "files/alerts.yaml" | replace "7 * 86400" $late | replace "RUNBOOK_URL" $runbookURL | replace `{manager=~""}` (printf "{manager=~%q}" (join "|" $managers)) | nindent 2 }}
{{- end }}
{{- if and .Values.metrics.enabled .Values.metrics.dashboard.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard
  namespace: {{ .Values.metrics.dashboard.namespace | default .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labelsWith" (dict "root" . "labels" .Values.metrics.dashboard.labels) | nindent 4 }}
  {{- with .Values.metrics.dashboard.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  {{ $name }}.json: |-
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
