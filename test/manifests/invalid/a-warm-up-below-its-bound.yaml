# given: deployment, profile
# expect: spec.podWarmupSeconds: Invalid value: -1: spec.podWarmupSeconds in body should be greater than or equal to 0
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
  - name: cpu
    resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}
  podWarmupSeconds: -1
