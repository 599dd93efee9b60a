# expect: spec.query: Invalid value: query: `"b "})` is neither a placeholder nor a complete string
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: |
    sum(up{a="b
    "})
  semantics: Total
  allowedNamespaces: [production]
