apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: order-service-total-qps
spec:
  endpoint: main
  # The range and the offset allow for slow scrapes and late samples; see docs/tasks/metric-profiles.md#rates.
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[2m] offset 30s))
  semantics: Total
  allowedNamespaces: [production]
  timeoutSeconds: 5
