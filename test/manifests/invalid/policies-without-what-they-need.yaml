# given: deployment, profile
# expect: spec.behavior.scaleDown.policies[0].periodSeconds: Required value
# expect: spec.behavior.scaleDown.policies[0].type: Required value
# expect: spec.behavior.scaleDown.policies[0].value: Required value
# expect: spec.behavior.scaleDown.policies[1].type: Unsupported value: "Replicas": supported values: "Pods", "Percent"
# expect: spec.behavior.scaleDown.selectPolicy: Unsupported value: "Largest": supported values: "Max", "Min", "Disabled"
# expect: spec.behavior.scaleUp.policies[0].periodSeconds: Required value
# expect: spec.behavior.scaleUp.policies[0].type: Required value
# expect: spec.behavior.scaleUp.policies[0].value: Required value
# expect: spec.behavior.scaleUp.policies[1].type: Unsupported value: "Replicas": supported values: "Pods", "Percent"
# expect: spec.behavior.scaleUp.selectPolicy: Unsupported value: "Largest": supported values: "Max", "Min", "Disabled"
# expect: spec.metrics[0].behavior.scaleDown.policies[0].periodSeconds: Required value
# expect: spec.metrics[0].behavior.scaleDown.policies[0].type: Required value
# expect: spec.metrics[0].behavior.scaleDown.policies[0].value: Required value
# expect: spec.metrics[0].behavior.scaleDown.policies[1].type: Unsupported value: "Replicas": supported values: "Pods", "Percent"
# expect: spec.metrics[0].behavior.scaleDown.selectPolicy: Unsupported value: "Largest": supported values: "Max", "Min", "Disabled"
# expect: spec.metrics[0].behavior.scaleUp.policies[0].periodSeconds: Required value
# expect: spec.metrics[0].behavior.scaleUp.policies[0].type: Required value
# expect: spec.metrics[0].behavior.scaleUp.policies[0].value: Required value
# expect: spec.metrics[0].behavior.scaleUp.policies[1].type: Unsupported value: "Replicas": supported values: "Pods", "Percent"
# expect: spec.metrics[0].behavior.scaleUp.selectPolicy: Unsupported value: "Largest": supported values: "Max", "Min", "Disabled"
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
        selectPolicy: Largest
        policies: [{}, {type: Replicas, value: 1, periodSeconds: 60}]
      scaleDown:
        selectPolicy: Largest
        policies: [{}, {type: Replicas, value: 1, periodSeconds: 60}]
  behavior:
    scaleUp:
      selectPolicy: Largest
      policies: [{}, {type: Replicas, value: 1, periodSeconds: 60}]
    scaleDown:
      selectPolicy: Largest
      policies: [{}, {type: Replicas, value: 1, periodSeconds: 60}]
