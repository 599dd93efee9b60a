# expect: spec.targetRef.kind: Forbidden: kinds are case-sensitive; write kind: Deployment
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    apiVersion: apps/v1
    kind: DEPLOYMENT
    name: web
  maxReplicas: 20
  metrics:
  - name: cpu
    resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}
