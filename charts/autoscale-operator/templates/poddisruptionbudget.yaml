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
  {{- /* A budget without a number allows no eviction. */}}
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable | default 1 }}
  # A replica that is not ready protects nothing.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "autoscale-operator.selector" . | nindent 6 }}
{{- end }}
