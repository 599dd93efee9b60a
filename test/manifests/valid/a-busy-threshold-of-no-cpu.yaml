# given: deployment, profile
# warn: spec.metrics[1].busyThreshold: is 0, but pods without work use some CPU too and would count as busy; write an amount above their usage, such as 200m [busy-at-any-cpu]
# warn: spec.metrics[1]: has no target, so unless another metric counts running jobs, … [uncounted-jobs]
# warn: spec.metrics: with a busyThreshold, this workload shrinks only while none of its pods is busy; … [unmarked-pods]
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
  - name: cpu
    resource: {name: cpu}
    busyThreshold: 0
