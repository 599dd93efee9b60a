# FC-14: a fraction must be quoted.
# given: deployment, profile
# expect: spec.metrics[0].targetPerReplica: Invalid value: 1.5: a fraction must be quoted: write "1.5"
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
    targetPerReplica: 1.5
