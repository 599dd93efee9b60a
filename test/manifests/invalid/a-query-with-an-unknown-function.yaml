# expect: spec.query: Invalid value: query: unknown function with name "rat", at: rat(up[1m])); only PromQL is accepted, so if this is MetricsQL, record it with a recording rule and query the recorded series
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: 'sum(rat(up[1m]))'
  semantics: Total
  allowedNamespaces: [production]
