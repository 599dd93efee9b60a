# given: deployment, profile
# expect: spec.behavior.scaleDownMaxStep: Invalid value: "0%": spec.behavior.scaleDownMaxStep in body should match '^[1-9][0-9]{0,3}%$'
# expect: spec.behavior.scaleUpMaxStep: Invalid value: "4": spec.behavior.scaleUpMaxStep in body should match '^[1-9][0-9]{0,3}%$'
# expect: spec.behavior.scaleUpRate.maxReplicas: Invalid value: "1.5%": spec.behavior.scaleUpRate.maxReplicas in body should match '^[1-9][0-9]{0,3}%$'
# expect: spec.metrics[0].behavior.scaleDownMaxStep: Invalid value: "0%": spec.metrics[0].behavior.scaleDownMaxStep in body should match '^[1-9][0-9]{0,3}%$'
# expect: spec.metrics[0].behavior.scaleUpMaxStep: Invalid value: "4": spec.metrics[0].behavior.scaleUpMaxStep in body should match '^[1-9][0-9]{0,3}%$'
# expect: spec.metrics[0].behavior.scaleUpRate.maxReplicas: Invalid value: "1.5%": spec.metrics[0].behavior.scaleUpRate.maxReplicas in body should match '^[1-9][0-9]{0,3}%$'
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
      scaleUpMaxStep: "4"
      scaleDownMaxStep: "0%"
      scaleUpRate: {maxReplicas: "1.5%", periodSeconds: 60}
  behavior:
    scaleUpMaxStep: "4"
    scaleDownMaxStep: "0%"
    scaleUpRate: {maxReplicas: "1.5%", periodSeconds: 60}
