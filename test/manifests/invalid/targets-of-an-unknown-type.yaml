# given: deployment, profile
# expect: spec.metrics[0].resource.target.type: Unsupported value: "Average": supported values: "Utilization", "Value", "AverageValue"
# expect: spec.metrics[1].containerResource.target.type: Unsupported value: "Average": supported values: "Utilization", "Value", "AverageValue"
# expect: spec.metrics[2].pods.target.type: Unsupported value: "Average": supported values: "Utilization", "Value", "AverageValue"
# expect: spec.metrics[3].object.target.type: Unsupported value: "Average": supported values: "Utilization", "Value", "AverageValue"
# expect: spec.metrics[4].external.target.type: Unsupported value: "Average": supported values: "Utilization", "Value", "AverageValue"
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
    resource: {name: cpu, target: {type: Average, averageValue: 1}}
  - name: containerresource
    containerResource: {name: cpu, container: main, target: {type: Average, averageValue: 1}}
  - name: pods
    pods: {metric: {name: requests}, target: {type: Average, averageValue: 1}}
  - name: object
    object: {describedObject: {kind: Service, name: web}, metric: {name: requests}, target: {type: Average, averageValue: 1}}
  - name: external
    external: {metric: {name: waiting}, target: {type: Average, averageValue: 1}}
