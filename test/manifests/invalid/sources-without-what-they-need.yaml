# given: deployment, profile
# expect: spec.metrics[0].resource.name: Required value
# expect: spec.metrics[1].containerResource.container: Required value
# expect: spec.metrics[1].containerResource.name: Required value
# expect: spec.metrics[2].pods.metric: Required value
# expect: spec.metrics[3].object.describedObject: Required value
# expect: spec.metrics[3].object.metric: Required value
# expect: spec.metrics[3].object.target: Required value
# expect: spec.metrics[4].external.metric: Required value
# expect: spec.metrics[4].external.target: Required value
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
  - {name: resource, resource: {target: {type: AverageValue, averageValue: 1}}}
  - {name: containerresource, containerResource: {target: {type: AverageValue, averageValue: 1}}}
  - {name: pods, pods: {target: {type: AverageValue, averageValue: 1}}}
  - {name: object, object: {}}
  - {name: external, external: {}}
