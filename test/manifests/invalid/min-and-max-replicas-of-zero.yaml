# given: deployment, profile
# expect: spec.maxReplicas: Invalid value: 0: spec.maxReplicas in body should be greater than or equal to 1
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 0
  maxReplicas: 0
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
