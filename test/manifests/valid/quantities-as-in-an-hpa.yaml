# given: deployment, profile
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: web
  maxReplicas: 20
  metrics:
  - {name: whole, metricProfileRef: web-total-qps, targetPerReplica: 100}
  - {name: thousands, metricProfileRef: web-total-qps, targetPerReplica: 1k}
  - {name: mebibytes, metricProfileRef: web-total-qps, targetPerReplica: 512Mi}
  - {name: cores, type: Resource, resource: {name: cpu, target: {type: AverageValue, averageValue: 2}}}
  - {name: memory, containerResource: {name: memory, container: main, target: {type: AverageValue, averageValue: 1.5Gi}}}
