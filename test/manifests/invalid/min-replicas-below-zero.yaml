# given: deployment, profile
# expect: spec.minReplicas: Invalid value: -1: spec.minReplicas in body should be greater than or equal to 0
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: -1
  maxReplicas: 20
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
