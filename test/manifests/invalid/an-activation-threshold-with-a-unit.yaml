# given: deployment, profile
# expect: spec.metrics[0].activationThreshold: Invalid value: "10s": spec.metrics[0].activationThreshold in body should match '^(0|[1-9][0-9]{0,11})(\.[0-9]{1,6})?([mkMGT]|[KMGT]i)?$'
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 0
  maxReplicas: 20
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
    activationThreshold: 10s
