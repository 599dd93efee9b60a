# given: deployment, profile
# expect: spec.metrics[1].busyThreshold: Too long: may not be more than 21 bytes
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
    busyThreshold: "1234567890123456789012"
