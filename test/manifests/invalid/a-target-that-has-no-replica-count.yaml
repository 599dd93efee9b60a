# expect: spec.targetRef.kind: Forbidden: a DaemonSet has no replica count; refer to a workload that has one, such as a Deployment
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    apiVersion: apps/v1
    kind: DaemonSet
    name: web
  maxReplicas: 20
  metrics:
  - name: cpu
    resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}
