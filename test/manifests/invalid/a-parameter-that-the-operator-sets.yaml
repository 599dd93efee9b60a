# expect: spec.parameters[0].name: Invalid value: "target_kind": the operator sets $target_kind in a profile with targetKinds; rename or remove the parameter
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: usage
spec:
  endpoint: main
  allowedNamespaces: [production]
  query: sum(usage{namespace=$namespace, deployment=$target, kind=$target_kind})
  semantics: Total
  targetKinds: [Deployment]
  parameters:
  - {name: target_kind, values: [frontend, backend]}
