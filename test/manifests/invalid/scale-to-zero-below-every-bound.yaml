# given: deployment, profile
# expect: spec.metrics[0].activationThreshold: Invalid value: -1: must be 0 or more and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.scaleToZero.cooldownSeconds: Invalid value: -1: spec.scaleToZero.cooldownSeconds in body should be greater than or equal to 0
# expect: spec.scaleToZero.minActiveReplicas: Invalid value: 0: spec.scaleToZero.minActiveReplicas in body should be greater than or equal to 1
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
  scaleToZero:
    cooldownSeconds: -1
    minActiveReplicas: 0
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
    activationThreshold: -1
