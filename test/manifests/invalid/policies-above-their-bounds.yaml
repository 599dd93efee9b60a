# given: deployment, profile
# expect: spec.behavior.scaleDown.policies[0].periodSeconds: Invalid value: 3601: spec.behavior.scaleDown.policies[0].periodSeconds in body should be less than or equal to 3600
# expect: spec.behavior.scaleDown.policies[0].value: Invalid value: 100001: spec.behavior.scaleDown.policies[0].value in body should be less than or equal to 100000
# expect: spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 3601: spec.behavior.scaleUp.policies[0].periodSeconds in body should be less than or equal to 3600
# expect: spec.behavior.scaleUp.policies[0].value: Invalid value: 100001: spec.behavior.scaleUp.policies[0].value in body should be less than or equal to 100000
# expect: spec.metrics[0].behavior.scaleDown.policies[0].periodSeconds: Invalid value: 3601: spec.metrics[0].behavior.scaleDown.policies[0].periodSeconds in body should be less than or equal to 3600
# expect: spec.metrics[0].behavior.scaleDown.policies[0].value: Invalid value: 100001: spec.metrics[0].behavior.scaleDown.policies[0].value in body should be less than or equal to 100000
# expect: spec.metrics[0].behavior.scaleUp.policies[0].periodSeconds: Invalid value: 3601: spec.metrics[0].behavior.scaleUp.policies[0].periodSeconds in body should be less than or equal to 3600
# expect: spec.metrics[0].behavior.scaleUp.policies[0].value: Invalid value: 100001: spec.metrics[0].behavior.scaleUp.policies[0].value in body should be less than or equal to 100000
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
        policies: [{type: Percent, value: 100001, periodSeconds: 3601}]
      scaleDown:
        policies: [{type: Percent, value: 100001, periodSeconds: 3601}]
  behavior:
    scaleUp:
      policies: [{type: Percent, value: 100001, periodSeconds: 3601}]
    scaleDown:
      policies: [{type: Percent, value: 100001, periodSeconds: 3601}]
