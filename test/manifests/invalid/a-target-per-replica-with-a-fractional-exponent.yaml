# FC-12: what a quantity parser cannot decode must not be stored.
# given: deployment, profile
# expect: spec.metrics[0].targetPerReplica: Invalid value: "1e1.5": spec.metrics[0].targetPerReplica in body should match …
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
    targetPerReplica: "1e1.5"
