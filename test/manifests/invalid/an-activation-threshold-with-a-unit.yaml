# given: deployment, profile
# expect: x: y
# warn: spec.metrics[0].activationThreshold: must be a number from 0 up …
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
