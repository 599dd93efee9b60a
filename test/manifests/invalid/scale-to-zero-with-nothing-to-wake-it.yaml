# given: deployment, profile
# expect: spec.minReplicas: Invalid value: 0: nothing could wake the workload from 0 replicas; set activationThreshold on a metric from outside the pods, such as the length of a queue, or add a schedule with minReplicas, or set this field to 1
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
