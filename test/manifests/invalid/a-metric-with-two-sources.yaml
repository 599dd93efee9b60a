# given: deployment, profile
# expect: spec.metrics[0]: Invalid value: set exactly one source: metricProfileRef, resource, containerResource, pods, object or external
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
    metricProfileRef: web-total-qps
    targetPerReplica: 100
