# Addresses are in the operator's configuration alone.
# expect: spec.endpoint: Invalid value: "http://10.0.0.1:9090": spec.endpoint in body should match '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
# expect: spec.endpoint: Invalid value: …must be an endpoint's name, such as main, and not its address; addresses belong in config.endpoints in the chart's values
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: http://10.0.0.1:9090
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
  semantics: Total
  allowedNamespaces: [production]
