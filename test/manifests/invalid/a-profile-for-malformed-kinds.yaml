# expect: spec.targetKinds[1]: Duplicate value: "StatefulSet"
# expect: spec.targetKinds[2]: Invalid value: "statefulsets.apps": spec.targetKinds[2] in body should match '^(\*|[A-Za-z][A-Za-z0-9]*)$'
# expect: spec.targetKinds[3]: Too long: may not be more than 63 bytes
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: case
spec:
  endpoint: main
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
  semantics: Total
  allowedNamespaces: [production]
  targetKinds: [StatefulSet, StatefulSet, statefulsets.apps, KKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKKK]
