# given: deployment, profile
# expect: spec.metrics[0].targetPerReplica: Invalid value: -0.5: must be a number above 0 with at most 12 digits before and 6 after the point, such as "100" or "0.5", and optionally one of the suffixes m, k, M, G, T, Ki, Mi, Gi and Ti
# expect: spec.metrics[0].activationThreshold: Invalid value: -0.5: must be a number from 0 up with at most 12 digits before and 6 after the point, such as "0" or "0.5", and optionally one of the suffixes m, k, M, G, T, Ki, Mi, Gi and Ti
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
  - {name: load, metricProfileRef: web-total-qps, targetPerReplica: -0.5, activationThreshold: -0.5}
