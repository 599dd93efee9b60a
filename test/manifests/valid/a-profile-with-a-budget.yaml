# warn: spec.budget: is deprecated and has no effect; limit the load with the endpoint's maxConcurrentQueries in the operator's configuration [deprecated-budget]
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: usage
spec:
  endpoint: main
  allowedNamespaces: [production]
  query: sum(usage{namespace=$namespace, deployment=$target})
  semantics: Total
  budget: 600
