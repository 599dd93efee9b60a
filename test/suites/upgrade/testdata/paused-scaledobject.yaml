apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: paused-by-keda
  annotations:
    autoscaling.keda.sh/paused: "true"
spec:
  scaleTargetRef:
    name: paused-by-keda
  minReplicaCount: 1
  triggers:
  - type: cpu
    metricType: Utilization
    metadata:
      value: "60"
