# given: deployment, profile
# expect: spec.metrics: Invalid value: add at least one metric, or a schedule to scale by time alone
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 2
  maxReplicas: 20
  metrics: []
