# given: deployment, profile
# expect: spec.metrics[0].resource.target.averageUtilization: Invalid value: 0: spec.metrics[0].resource.target.averageUtilization in body should be greater than or equal to 1
# expect: spec.metrics[0].resource.target.averageValue: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[0].resource.target.value: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[1].containerResource.target.averageUtilization: Invalid value: 0: spec.metrics[1].containerResource.target.averageUtilization in body should be greater than or equal to 1
# expect: spec.metrics[1].containerResource.target.averageValue: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[1].containerResource.target.value: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[2].pods.target.averageUtilization: Invalid value: 0: spec.metrics[2].pods.target.averageUtilization in body should be greater than or equal to 1
# expect: spec.metrics[2].pods.target.averageValue: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[2].pods.target.value: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[3].object.target.averageUtilization: Invalid value: 0: spec.metrics[3].object.target.averageUtilization in body should be greater than or equal to 1
# expect: spec.metrics[3].object.target.averageValue: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[3].object.target.value: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[4].external.target.averageUtilization: Invalid value: 0: spec.metrics[4].external.target.averageUtilization in body should be greater than or equal to 1
# expect: spec.metrics[4].external.target.averageValue: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
# expect: spec.metrics[4].external.target.value: Invalid value: 0: must be above 0 and have at most 12 digits; use a suffix such as T or Ti for more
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
    resource: {name: cpu, target: {type: AverageValue, averageValue: 0, value: 0, averageUtilization: 0}}
  - name: containerresource
    containerResource: {name: cpu, container: main, target: {type: AverageValue, averageValue: 0, value: 0, averageUtilization: 0}}
  - name: pods
    pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: 0, value: 0, averageUtilization: 0}}
  - name: object
    object: {describedObject: {kind: Service, name: web}, metric: {name: requests}, target: {type: AverageValue, averageValue: 0, value: 0, averageUtilization: 0}}
  - name: external
    external: {metric: {name: waiting}, target: {type: AverageValue, averageValue: 0, value: 0, averageUtilization: 0}}
