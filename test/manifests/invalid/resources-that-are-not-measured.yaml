# given: deployment, profile
# expect: spec.metrics[0].resource.name: Unsupported value: "nvidia.com/gpu": supported values: "cpu", "memory"
# expect: spec.metrics[1].containerResource.container: Invalid value: "Main": spec.metrics[1].containerResource.container in body should match '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'
# expect: spec.metrics[1].containerResource.name: Unsupported value: "ephemeral-storage": supported values: "cpu", "memory"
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
  - {name: gpu, resource: {name: nvidia.com/gpu, target: {type: AverageValue, averageValue: 1}}}
  - {name: disk, containerResource: {name: ephemeral-storage, container: Main, target: {type: AverageValue, averageValue: 1}}}
