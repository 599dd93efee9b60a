# given: deployment, profile
# warn: spec.schedules[0].minReplicas: has no effect, because it is not above spec.minReplicas (2) [no-effect]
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
    minReplicas: 2
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
