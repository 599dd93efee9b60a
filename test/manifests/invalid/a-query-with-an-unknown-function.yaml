# expect: spec.query: Invalid value: query: unknown function with name "rat", at: rat(up[1m])); only PromQL is accepted…
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: 'sum(rat(up[1m]))'
  semantics: Total
  allowedNamespaces: [production]
