# expect: spec.query: Invalid value: query: placeholder $queue cannot be part of a regular expression; use = or != on a label that has exactly this value, such as queue=$queue
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: sum(queue_length{namespace=$namespace, queue=~$queue})
  semantics: Total
  allowedNamespaces: [production]
  parameters:
  - name: queue
    pattern: a
