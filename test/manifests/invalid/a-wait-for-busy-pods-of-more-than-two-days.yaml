# given: deployment, profile
# expect: spec.maxBusyWaitSeconds: Invalid value: 172801: spec.maxBusyWaitSeconds in body should be less than or equal to 172800
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  maxBusyWaitSeconds: 172801
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
  - name: cpu
    resource: {name: cpu}
    busyThreshold: 200m
