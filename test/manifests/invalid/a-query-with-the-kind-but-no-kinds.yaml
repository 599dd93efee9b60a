# expect: spec.query: Invalid value: query: unknown placeholder $target_kind; there are $namespace, $target; to use $target_kind, set targetKinds
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: sum(up{namespace=$namespace, owner_kind=$target_kind})
  semantics: Total
  allowedNamespaces: [production]
