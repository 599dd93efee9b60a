# given: deployment, profile
# expect: spec.targetRef.apiVersion: Invalid value: "apps": spec.targetRef.apiVersion in body should match '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?v[0-9][a-z0-9]*$'
# expect: spec.targetRef.kind: Invalid value: "statefulsets.apps": spec.targetRef.kind in body should match '^[A-Za-z][A-Za-z0-9]*$'
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    apiVersion: apps
    kind: statefulsets.apps
    name: web
  maxReplicas: 20
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
