# FC-14: 500m is 0.5
# given: deployment, profile
# warn: spec.behavior.toleranceUp: replicas are added only at 1.5 times the load that they carry [wide-tolerance]
# warn: spec.behavior.toleranceDown: this metric never scales down [wide-tolerance]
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
  behavior:
    toleranceUp: 500m
    toleranceDown: "1"
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
