apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: usage
  annotations:
    accept.autoscale.example.com/unscoped-query: The broker's queues have no namespace.
spec:
  endpoint: main
  allowedNamespaces: [production]
  query: sum(queue_messages{queue=$target})
  semantics: Total
