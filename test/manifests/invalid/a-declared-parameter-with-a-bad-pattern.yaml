# expect: spec.parameters[0].pattern: Invalid value: "[a-z": is not a valid regular expression (RE2): error parsing regexp: missing closing ]: `[a-z`
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: sum(queue_length{namespace=$namespace, queue=$queue})
  semantics: Total
  allowedNamespaces: [production]
  parameters:
  - name: queue
    pattern: '[a-z'
