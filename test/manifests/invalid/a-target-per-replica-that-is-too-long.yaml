# FC-13: the length is bounded before anything is parsed.
# given: deployment, profile
# expect: spec.metrics[0].targetPerReplica: Too long: may not be more than 21 bytes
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
    targetPerReplica: "100000000000000000000000000000000"
