# expect: spec.query: Invalid value: query: expected type range vector in call to function "rate", got instant vector, at: up)) / sum(rate(down)); only PromQL is accepted…
# expect: spec.query: Invalid value: query: expected type range vector in call to function "rate", got instant vector, at: down))
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: 'sum(rate(up)) / sum(rate(down))'
  semantics: Total
  allowedNamespaces: [production]
