# expect: spec.requireNamespaceMatcher: Invalid value: true: a query with series PerTarget covers all namespaces and cannot contain namespace=$namespace; remove this field, because each AutoScaler gets only the series of its own namespace and workload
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
