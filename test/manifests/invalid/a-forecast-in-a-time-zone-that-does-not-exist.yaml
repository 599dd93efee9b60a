# given: deployment, profile
# expect: spec.forecast.timeZone: Invalid value: "Mars/Olympus": is not a time zone of the IANA database, such as "Europe/Berlin" or "UTC"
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
  forecast:
    mode: Scale
    timeZone: Mars/Olympus
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
