# expect: spec.targetRef.kind: Forbidden: Deployment of apps.example.org/v1 is not enabled; write apiVersion: apps/v1 and kind: Deployment, or ask the platform's administrator to add …
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    apiVersion: apps.example.org/v1
    kind: Deployment
    name: web
  maxReplicas: 20
  metrics:
  - name: cpu
    resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}
