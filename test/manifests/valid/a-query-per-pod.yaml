apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: usage
spec:
  endpoint: main
  allowedNamespaces: [production]
  query: sum(usage{namespace=$namespace, deployment=$target})
  semantics: Total
  perPod:
    query: sum by (pod) (usage{namespace=$namespace})
    resource: cpu
    relativeToRequest: true
    windowSeconds: 60
