# given: deployment, profile
# expect: spec.metrics[0].activationThreshold: Forbidden: a metric of type Resource is measured in the pods, so it has no value at 0 replicas and cannot wake the workload; move activationThreshold to a metric from outside the pods, such as the length of a queue
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 0
  maxReplicas: 20
  metrics:
  - name: cpu
    resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}
    activationThreshold: 10
