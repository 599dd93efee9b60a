# given: deployment, profile
# warn: spec.metrics[1]: has no target, so unless another metric counts running jobs, workers that keep up with their queue are removed after maxBusyWaitSeconds, busy or not; give it a target, such as the jobs that one pod runs at a time [uncounted-jobs]
# warn: spec.metrics: with a busyThreshold, this workload shrinks only while none of its pods is busy; to let the other pods go first, ask the platform's administrator to set config.markPods in the chart's values [unmarked-pods]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  maxBusyWaitSeconds: 0
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
  - name: cpu
    resource: {name: cpu}
    busyThreshold: 200m
