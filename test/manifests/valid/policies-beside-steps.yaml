# given: deployment, profile
# warn: spec.behavior.scaleDownMaxStep: has no effect, because scaleDown.policies overrides it [no-effect]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  metrics:
  - name: cpu
    resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}
  behavior:
    scaleDownMaxStep: 1
    scaleDown:
      policies: [{type: Pods, value: 5, periodSeconds: 60}]
