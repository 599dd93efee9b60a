# given: deployment, profile
# expect: spec.behavior.scaleUpMaxStep: Invalid value: "fast": spec.behavior.scaleUpMaxStep in body should match '^[1-9][0-9]{0,3}%$'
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
    scaleUpMaxStep: fast
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
