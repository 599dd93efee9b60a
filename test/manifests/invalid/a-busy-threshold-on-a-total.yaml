# given: deployment, profile
# expect: spec.metrics[0].busyThreshold: Forbidden: MetricProfile "web-total-qps" has no perPod query, so it cannot tell which pods are busy; move busyThreshold to a per-pod metric, such as CPU or the jobs in progress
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
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
    busyThreshold: 0
