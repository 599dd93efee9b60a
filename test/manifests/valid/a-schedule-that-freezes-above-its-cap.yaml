# given: deployment, profile
# warn: spec.schedules[0].maxReplicas: is not reached, because the freeze starts at the same time; use an earlier schedule for it [frozen-before-bound]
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
  schedules:
  - name: morning
    start: 30 7 * * 1-5
    durationSeconds: 7200
    maxReplicas: 9
    freeze: ScaleDown
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
