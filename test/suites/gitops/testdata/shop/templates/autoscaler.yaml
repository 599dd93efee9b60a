{{- with .Values.autoScaler }}
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: {{ . }}
spec:
  targetRef:
    name: order-service
  {{- if not $.Values.withoutWait }}
  claimPolicy: Wait
  {{- end }}
  {{- if $.Values.paused }}
  paused: true
  {{- end }}
  {{- if $.Values.dryRun }}
  dryRun: true
  {{- end }}
  {{- if $.Values.scaleToZero }}
  minReplicas: 0
  scaleToZero:
    cooldownSeconds: 0
  {{- else }}
  minReplicas: 1
  {{- end }}
  maxReplicas: 10
  pollIntervalSeconds: 5
  behavior:
    scaleUpMaxStep: 10
    scaleDownMaxStep: 10
    scaleDownMinIntervalSeconds: 0
    scaleDownStabilizationSeconds: {{ $.Values.windowSeconds }}
  metrics:
  - name: load
    metricProfileRef: {{ $.Values.profile }}
    targetPerReplica: "1"
    {{- if $.Values.scaleToZero }}
    activationThreshold: "0"
    {{- end }}
{{- end }}
