# given: deployment, profile
# expect: spec.scaleToZero: Invalid value: needs minReplicas: 0; set that, or leave this out
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  scaleToZero:
    cooldownSeconds: 60
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
    activationThreshold: 0
