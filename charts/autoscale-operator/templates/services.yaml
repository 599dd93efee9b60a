{{- include "autoscale-operator.resolveBlanks" . -}}
{{- $name := include "autoscale-operator.fullname" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-webhook
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
    app.kubernetes.io/component: webhook
  {{- with .Values.webhook.serviceAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    {{- include "autoscale-operator.selector" . | nindent 4 }}
  ports:
    - name: https
      port: 443
      targetPort: webhook
      protocol: TCP
{{- if .Values.metrics.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
    app.kubernetes.io/component: metrics
spec:
  # Each replica has metrics of its own: a scraper asks pods, not the service.
  clusterIP: None
  selector:
    {{- include "autoscale-operator.selector" . | nindent 4 }}
  ports:
    - name: {{ ternary "https" "http" .Values.metrics.secure }}-metrics
      port: 8443
      targetPort: metrics
      protocol: TCP
{{- end }}
