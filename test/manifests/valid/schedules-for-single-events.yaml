# given: deployment, profile
# warn: spec.schedules[0].start: this event is over, so the schedule has no effect; correct the date or remove the schedule [schedule-ended]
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
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
  schedules:
  - name: past-sale
    start: "2020-11-27T08:00"
    timeZone: Europe/Berlin
    durationSeconds: 86400
    minReplicas: 15
  - name: next-sale
    start: 2120-11-29T08:00:00
    timeZone: Europe/Berlin
    durationSeconds: 86400
    minReplicas: 15
