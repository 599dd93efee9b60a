# FC-14
# given: deployment, profile
# expect: spec.metrics[0].targetPerReplica: Invalid value: is required with metricProfileRef, unless the metric has a busyThreshold; leave it out for the other sources, which have their own target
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
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: null
