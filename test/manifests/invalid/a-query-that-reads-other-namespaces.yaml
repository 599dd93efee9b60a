# expect: spec.query: Forbidden: selector http_requests_total{service=$target} also reads the workloads of that name in other namespaces; add namespace=$namespace, or if the series have no namespace, annotate the profile with accept.autoscale.example.com/unscoped-query: REASON
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: usage
spec:
  endpoint: main
  allowedNamespaces: [production]
  query: sum(rate(http_requests_total{service=$target}[1m]))
  semantics: Total
