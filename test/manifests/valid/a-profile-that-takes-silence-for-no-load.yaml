# FC-3
# warn: spec.onEmpty: with Zero, a service whose series are lost is scaled down as if it were idle; set freshness to prevent that [zero-without-freshness]
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
  semantics: Total
  allowedNamespaces: [production]
  onEmpty: Zero
