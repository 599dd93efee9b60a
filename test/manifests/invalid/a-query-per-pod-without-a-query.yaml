# expect: spec.perPod.podLabel: Invalid value: "pod-name": spec.perPod.podLabel in body should match '^[a-zA-Z_][a-zA-Z0-9_]*$'
# expect: spec.perPod.query: Required value
# expect: spec.perPod.resource: Unsupported value: "gpu": supported values: "cpu", "memory"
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
    podLabel: pod-name
    resource: gpu
