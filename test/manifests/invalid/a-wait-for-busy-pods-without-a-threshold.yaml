# given: deployment, profile
# expect: spec.maxBusyWaitSeconds: Invalid value: no metric tells which pods are busy; set busyThreshold on a per-pod metric, or leave this out
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  maxBusyWaitSeconds: 600
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: 100
