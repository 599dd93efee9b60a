# given: deployment, profile
# expect: spec.behavior.scaleDown.policies[0].periodSeconds: Invalid value: 0: spec.behavior.scaleDown.policies[0].periodSeconds in body should be greater than or equal to 1
# expect: spec.behavior.scaleDown.policies[0].value: Invalid value: 0: spec.behavior.scaleDown.policies[0].value in body should be greater than or equal to 1
# expect: spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 0: spec.behavior.scaleUp.policies[0].periodSeconds in body should be greater than or equal to 1
# expect: spec.behavior.scaleUp.policies[0].value: Invalid value: 0: spec.behavior.scaleUp.policies[0].value in body should be greater than or equal to 1
# expect: spec.metrics[0].behavior.scaleDown.policies[0].periodSeconds: Invalid value: 0: spec.metrics[0].behavior.scaleDown.policies[0].periodSeconds in body should be greater than or equal to 1
# expect: spec.metrics[0].behavior.scaleDown.policies[0].value: Invalid value: 0: spec.metrics[0].behavior.scaleDown.policies[0].value in body should be greater than or equal to 1
# expect: spec.metrics[0].behavior.scaleUp.policies[0].periodSeconds: Invalid value: 0: spec.metrics[0].behavior.scaleUp.policies[0].periodSeconds in body should be greater than or equal to 1
# expect: spec.metrics[0].behavior.scaleUp.policies[0].value: Invalid value: 0: spec.metrics[0].behavior.scaleUp.policies[0].value in body should be greater than or equal to 1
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
      scaleUp:
        policies: [{type: Pods, value: 0, periodSeconds: 0}]
      scaleDown:
        policies: [{type: Pods, value: 0, periodSeconds: 0}]
  behavior:
    scaleUp:
      policies: [{type: Pods, value: 0, periodSeconds: 0}]
    scaleDown:
      policies: [{type: Pods, value: 0, periodSeconds: 0}]
