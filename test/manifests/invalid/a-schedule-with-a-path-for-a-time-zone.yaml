# given: deployment, profile
# expect: spec.schedules[0].timeZone: Invalid value: "../../etc/passwd": is not a time zone of the IANA database, such as "Europe/Berlin" or "UTC"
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
    minReplicas: 6
    timeZone: ../../etc/passwd
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
