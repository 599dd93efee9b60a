# given: deployment, profile
# expect: spec.metrics[0].parameters: Invalid value: are for a metric with metricProfileRef; leave them out
# expect: spec.metrics[0].targetPerReplica: Invalid value: is required with metricProfileRef, unless the metric has a busyThreshold; leave it out for the other sources, which have their own target
# expect: spec.metrics[0].type: Invalid value: does not match the source that is set; correct it, or leave it out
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
  - name: cpu
    resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}
    type: Prometheus
    targetPerReplica: 60
    parameters: {queue: mail}
