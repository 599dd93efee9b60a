# expect: spec.query: Invalid value: query: placeholder $queue is inside a string; remove the quotes, as in label=$queue
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: 'sum(queue_length{namespace=$namespace, queue="$queue"})'
  semantics: Total
  allowedNamespaces: [production]
  parameters:
  - name: queue
    pattern: a
