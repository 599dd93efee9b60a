# given: deployment, profile
# expect: spec.behavior.scaleDown.policies: Too many: 17: must have at most 16 items
# expect: spec.behavior.scaleUp.policies: Too many: 17: must have at most 16 items
# expect: spec.metrics[0].behavior.scaleDown.policies: Too many: 17: must have at most 16 items
# expect: spec.metrics[0].behavior.scaleUp.policies: Too many: 17: must have at most 16 items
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
    behavior: &behavior
      scaleUp: &rules
        policies:
        - {type: Pods, value: 1, periodSeconds: 60}
        - {type: Pods, value: 2, periodSeconds: 60}
        - {type: Pods, value: 3, periodSeconds: 60}
        - {type: Pods, value: 4, periodSeconds: 60}
        - {type: Pods, value: 5, periodSeconds: 60}
        - {type: Pods, value: 6, periodSeconds: 60}
        - {type: Pods, value: 7, periodSeconds: 60}
        - {type: Pods, value: 8, periodSeconds: 60}
        - {type: Pods, value: 9, periodSeconds: 60}
        - {type: Pods, value: 10, periodSeconds: 60}
        - {type: Pods, value: 11, periodSeconds: 60}
        - {type: Pods, value: 12, periodSeconds: 60}
        - {type: Pods, value: 13, periodSeconds: 60}
        - {type: Pods, value: 14, periodSeconds: 60}
        - {type: Pods, value: 15, periodSeconds: 60}
        - {type: Pods, value: 16, periodSeconds: 60}
        - {type: Pods, value: 17, periodSeconds: 60}
      scaleDown: *rules
  behavior: *behavior
