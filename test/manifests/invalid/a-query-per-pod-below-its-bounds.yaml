# expect: spec.perPod.podLabel: Invalid value: "": spec.perPod.podLabel in body should be at least 1 chars long
# expect: spec.perPod.query: Invalid value: "": spec.perPod.query in body should be at least 1 chars long
# expect: spec.perPod.windowSeconds: Invalid value: 0: spec.perPod.windowSeconds in body should be greater than or equal to 1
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
    query: ""
    podLabel: ""
    windowSeconds: 0
