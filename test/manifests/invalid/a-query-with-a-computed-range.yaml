# expect: spec.query: Invalid value: query: up[5m * 2] has a computed duration, which most servers do not support; write it out, as in [5m] or offset 1h
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: 'sum(rate(up[5m * 2]))'
  semantics: Total
  allowedNamespaces: [production]
