# expect: spec.query: Invalid value: query: placeholder $namespace is inside a string; remove the quotes, as in label=$namespace
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: 'sum(up{namespace="$namespace"})'
  semantics: Total
  allowedNamespaces: [production]
