# given: deployment, profile
# expect: spec.metrics[0].resource.target.type: Required value
# expect: spec.metrics[1].containerResource.target.type: Required value
# expect: spec.metrics[2].pods.target.type: Required value
# expect: spec.metrics[3].object.target.type: Required value
# expect: spec.metrics[4].external.target.type: Required value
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
    resource: {name: cpu, target: {averageValue: 1}}
  - name: containerresource
    containerResource: {name: cpu, container: main, target: {averageValue: 1}}
  - name: pods
    pods: {metric: {name: requests}, target: {averageValue: 1}}
  - name: object
    object: {describedObject: {kind: Service, name: web}, metric: {name: requests}, target: {averageValue: 1}}
  - name: external
    external: {metric: {name: waiting}, target: {averageValue: 1}}
