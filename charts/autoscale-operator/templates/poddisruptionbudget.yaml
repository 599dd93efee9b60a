{{- include "autoscale-operator.resolveBlanks" . -}}
{{- /* With one replica a budget would only stop drains. */ -}}
{{- if and .Values.podDisruptionBudget.enabled (gt (int .Values.replicaCount) 1) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "autoscale-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  # A replica that is not ready protects nothing.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "autoscale-operator.selector" . | nindent 6 }}
{{- end }}
