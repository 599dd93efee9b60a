# given: deployment
# warn: spec.metrics[0].metricProfileRef: MetricProfile "nobody-made-this" does not exist yet; this metric is not used until it does [missing-profile]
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
    metricProfileRef: nobody-made-this
    targetPerReplica: "100"
