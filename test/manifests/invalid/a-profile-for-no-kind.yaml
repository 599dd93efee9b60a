# expect: spec.targetKinds: Invalid value: 0: spec.targetKinds in body should have at least 1 items
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
  semantics: Total
  allowedNamespaces: [production]
  targetKinds: []
