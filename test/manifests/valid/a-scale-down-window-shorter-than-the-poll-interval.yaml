# given: deployment, profile
# warn: spec.behavior.scaleDownStabilizationSeconds: is shorter than the poll interval of 15 s, so a single low sample scales down [short-window]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 2
  maxReplicas: 20
  pollIntervalSeconds: 15
  behavior:
    scaleDownStabilizationSeconds: 10
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
