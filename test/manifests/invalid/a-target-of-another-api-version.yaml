# given: deployment, profile
# expect: spec.targetRef.kind: Invalid value: is required with an apiVersion other than apps/v1
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    apiVersion: extensions/v1beta1
    name: web
  maxReplicas: 20
  metrics:
  - name: cpu
    resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}
