# expect: spec.parameters[0].pattern: Invalid value: "[ab]{900}[cd]{900}[ef]{900}": is not a valid regular expression (RE2): its repetitions, such as {900}, add up to more than 1000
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
    pattern: '[ab]{900}[cd]{900}[ef]{900}'
