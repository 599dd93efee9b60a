# expect: spec.requireNamespaceMatcher: Invalid value: true: a query of series PerTarget is for all namespaces and can have no namespace=$namespace; leave this out: an AutoScaler gets only the series of its own namespace and workload
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: sum by (namespace, deployment) (rate(http_requests_total[1m]))
  semantics: Total
  allowedNamespaces: [production]
  series: PerTarget
  requireNamespaceMatcher: true
