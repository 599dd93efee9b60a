# given: deployment, profile
# warn: spec.pausedUntil: this time has passed, so the pause is over [pause-expired]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 2
  maxReplicas: 20
  paused: true
  pausedUntil: "2020-01-01T06:00:00Z"
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
