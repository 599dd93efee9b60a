# given: deployment, profile
# expect: spec.metrics[0].targetPerReplica: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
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
  - {name: load, metricProfileRef: web-total-qps, targetPerReplica: 0}
