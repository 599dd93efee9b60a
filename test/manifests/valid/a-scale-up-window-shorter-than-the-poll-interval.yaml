# given: deployment, profile
# warn: spec.behavior.scaleUpStabilizationSeconds: is shorter than the poll interval of 15 s, so a single high sample scales up [short-window]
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
  behavior:
    scaleUpStabilizationSeconds: 10
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
