# given: deployment, profile
# expect: spec.metrics[0].busyThreshold: Invalid value: this metric is measured outside the pods, so it cannot tell which of them are busy; move busyThreshold to a per-pod metric, such as CPU or the jobs in progress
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
  - name: queue
    external:
      metric: {name: queue}
      target: {type: AverageValue, averageValue: 10}
    busyThreshold: 0
