# expect: spec.perPod.resource: Invalid value: relativeToRequest needs the resource whose request it is relative to: cpu or memory
# expect: spec.perPod: Invalid value: perPod needs semantics Total and series Single: query is then the sum over the Deployment's pods
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: usage
spec:
  endpoint: main
  allowedNamespaces: [production]
  query: sum(usage{namespace=$namespace, deployment=$target})
  semantics: PerReplicaAverage
  perPod:
    query: sum by (pod) (usage{namespace=$namespace})
    relativeToRequest: true
