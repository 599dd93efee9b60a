{{- if .Values.hpa }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: order-service
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: order-service}
  minReplicas: 1
  maxReplicas: 10
  # The HPA only scales up, so it is never the cause of a dip.
  behavior:
    scaleDown: {selectPolicy: Disabled}
  metrics:
  - type: External
    external:
      metric: {name: load}
      target: {type: AverageValue, averageValue: "1"}
{{- end }}
