{{- include "autoscale-operator.resolveBlanks" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "autoscale-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
data:
  config.yaml: |
    {{- include "autoscale-operator.config" . | trim | nindent 4 }}
  {{- with .Values.webhook.clientCA }}
  webhook-client-ca.crt: {{ toJson . }}
  {{- end }}
