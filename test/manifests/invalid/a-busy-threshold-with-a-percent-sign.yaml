# given: deployment, profile
# expect: spec.metrics[1].busyThreshold: Invalid value: "20%": spec.metrics[1].busyThreshold in body should match …
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
  - name: cpu
    resource: {name: cpu}
    busyThreshold: 20%
