# given: deployment, profile
# expect: spec.metrics[0].pods.metric.name: Required value
# expect: spec.metrics[0].pods.metric.selector.matchExpressions[0].key: Required value
# expect: spec.metrics[0].pods.metric.selector.matchExpressions[0].operator: Required value
# expect: spec.metrics[1].object.describedObject.kind: Required value
# expect: spec.metrics[1].object.describedObject.name: Required value
# expect: spec.metrics[1].object.metric.name: Required value
# expect: spec.metrics[1].object.metric.selector.matchExpressions[0].key: Required value
# expect: spec.metrics[1].object.metric.selector.matchExpressions[0].operator: Required value
# expect: spec.metrics[2].external.metric.name: Required value
# expect: spec.metrics[2].external.metric.selector.matchExpressions[0].key: Required value
# expect: spec.metrics[2].external.metric.selector.matchExpressions[0].operator: Required value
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
  - {name: pods, pods: {metric: {selector: {matchExpressions: [{}]}}, target: {type: AverageValue, averageValue: 1}}}
  - {name: object, object: {describedObject: {}, metric: {selector: {matchExpressions: [{}]}}, target: {type: AverageValue, averageValue: 1}}}
  - {name: external, external: {metric: {selector: {matchExpressions: [{}]}}, target: {type: AverageValue, averageValue: 1}}}
