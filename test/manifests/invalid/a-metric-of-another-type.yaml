# given: deployment, profile
# expect: spec.metrics[0].type: Unsupported value: "Datadog": supported values: "Prometheus", "Resource", "ContainerResource", "Pods", "Object", "External"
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
    type: Datadog
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
