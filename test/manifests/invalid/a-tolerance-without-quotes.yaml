# FC-14
# given: deployment, profile
# expect: spec.behavior.toleranceUp: Invalid value: 0.1: a fraction must be quoted: write "0.1"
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
    toleranceUp: 0.1
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
