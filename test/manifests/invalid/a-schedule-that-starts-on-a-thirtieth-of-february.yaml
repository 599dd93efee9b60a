# given: deployment, profile
# expect: spec.schedules[0].start: Invalid value: "0 8 30 2 *": names a date that does not exist, so the schedule would never start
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
    start: 0 8 30 2 *
    durationSeconds: 7200
    minReplicas: 6
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
