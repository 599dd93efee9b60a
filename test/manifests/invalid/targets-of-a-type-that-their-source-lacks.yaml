# given: deployment, profile
# expect: spec.metrics[0].resource.target.type: Invalid value: must be Utilization or AverageValue for a resource
# expect: spec.metrics[1].containerResource.target.type: Invalid value: must be Utilization or AverageValue for a resource
# expect: spec.metrics[2].pods.target.type: Invalid value: must be AverageValue for a metric of pods
# expect: spec.metrics[3].object.target.type: Invalid value: must be Value or AverageValue, because only resources have requests
# expect: spec.metrics[4].external.target.type: Invalid value: must be Value or AverageValue, because only resources have requests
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
  - name: resource
    resource: {name: cpu, target: {type: Value, value: 1}}
  - name: containerresource
    containerResource: {name: cpu, container: main, target: {type: Value, value: 1}}
  - name: pods
    pods: {metric: {name: requests}, target: {type: Value, value: 1}}
  - name: object
    object: {describedObject: {kind: Service, name: web}, metric: {name: requests}, target: {type: Utilization, averageUtilization: 60}}
  - name: external
    external: {metric: {name: waiting}, target: {type: Utilization, averageUtilization: 60}}
