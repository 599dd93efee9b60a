# expect: spec.maxSeries: Forbidden: applies only to series PerTarget; remove it, because any other query returns one series
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
  semantics: Total
  allowedNamespaces: [production]
  maxSeries: 5
