# given: deployment, profile
# expect: spec.metrics[1].busyThreshold: Invalid value: -1: must be 0 or more and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.maxBusyWaitSeconds: Invalid value: -1: spec.maxBusyWaitSeconds in body should be greater than or equal to 0
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  maxBusyWaitSeconds: -1
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
  - name: cpu
    resource: {name: cpu}
    busyThreshold: -1
