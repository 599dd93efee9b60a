# given: deployment, profile
# expect: spec.metrics[0].resource.target: Invalid value: set the field that type names: averageUtilization for Utilization, value for Value, averageValue for AverageValue
# expect: spec.metrics[1].containerResource.target: Invalid value: set the field that type names: averageUtilization for Utilization, value for Value, averageValue for AverageValue
# expect: spec.metrics[2].pods.target: Invalid value: set the field that type names: averageUtilization for Utilization, value for Value, averageValue for AverageValue
# expect: spec.metrics[3].object.target: Invalid value: set the field that type names: averageUtilization for Utilization, value for Value, averageValue for AverageValue
# expect: spec.metrics[4].external.target: Invalid value: set the field that type names: averageUtilization for Utilization, value for Value, averageValue for AverageValue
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
    resource: {name: cpu, target: {type: AverageValue, value: 1}}
  - name: containerresource
    containerResource: {name: cpu, container: main, target: {type: AverageValue, value: 1}}
  - name: pods
    pods: {metric: {name: requests}, target: {type: AverageValue, value: 1}}
  - name: object
    object: {describedObject: {kind: Service, name: web}, metric: {name: requests}, target: {type: AverageValue, value: 1}}
  - name: external
    external: {metric: {name: waiting}, target: {type: AverageValue, value: 1}}
