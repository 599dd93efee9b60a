# given: deployment, profile
# warn: spec.schedules[0].minReplicas: raises spec.maxReplicas (20) too while the schedule is active [schedule-raises-maximum]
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
    minReplicas: 30
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
