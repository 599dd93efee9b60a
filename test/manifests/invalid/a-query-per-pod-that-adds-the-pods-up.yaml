# expect: spec.perPod.query: Invalid value: query: the result has no label "pod", which names the pod of a series; group by it, as in sum by (pod) (…)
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
    query: sum(usage{namespace=$namespace})
