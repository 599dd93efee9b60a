apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: order-service-total-qps
spec:
  endpoint: main
  # The range and the offset allow for slow scrapes and late samples; see docs/tasks/metric-profiles.md#rates.
  # It reads low after an outage of Prometheus, so keep scaleDownStabilizationSeconds at 180 or more.
  # On VictoriaMetrics, replace rate(x[2m] offset 30s) with "irate(x[3m]) and x", or a rollout can double the replicas.
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[2m] offset 30s))
  semantics: Total
  allowedNamespaces: [production]
  timeoutSeconds: 5
