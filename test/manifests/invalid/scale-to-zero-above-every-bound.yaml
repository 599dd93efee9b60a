# given: deployment, profile
# expect: spec.scaleToZero.cooldownSeconds: Invalid value: 86401: spec.scaleToZero.cooldownSeconds in body should be less than or equal to 86400
# expect: spec.scaleToZero.minActiveReplicas: Invalid value: 100001: spec.scaleToZero.minActiveReplicas in body should be less than or equal to 100000
# expect: spec.scaleToZero.minActiveReplicas: Invalid value: minActiveReplicas must be at most maxReplicas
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
    cooldownSeconds: 86401
    minActiveReplicas: 100001
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
    activationThreshold: 0
