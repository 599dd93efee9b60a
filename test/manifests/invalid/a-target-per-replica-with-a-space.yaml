# FC-14
# given: deployment, profile
# expect: spec.metrics[0].targetPerReplica: Invalid value: " 1": spec.metrics[0].targetPerReplica in body should match …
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
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: " 1"
