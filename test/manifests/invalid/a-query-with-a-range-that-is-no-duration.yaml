# expect: spec.query: Invalid value: query: up offset NaN has a range or offset that is not a usable duration
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: 'sum(up offset NaN)'
  semantics: Total
  allowedNamespaces: [production]
