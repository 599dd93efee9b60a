# given: deployment, profile
# warn: spec.schedules[0].minReplicas: has no effect, because it is not above spec.minReplicas (1) [no-effect]
# warn: spec.schedules[0].maxReplicas: is not reached, because the freeze starts at the same time; use an earlier schedule for it [frozen-before-bound]
# warn: spec.schedules[1].minReplicas: is not reached, because the freeze starts at the same time; use an earlier schedule for it [frozen-before-bound]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 1
  maxReplicas: 20
  schedules:
  - name: a
    start: '* * * * *'
    durationSeconds: 60
    minReplicas: 1
    maxReplicas: 1
    freeze: ScaleDown
  - name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
    start: 59 23 31 12 SUN
    durationSeconds: 604800
    timeZone: America/Argentina/ComodRivadavia
    minReplicas: 1000
    maxReplicas: 1000
    freeze: All
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
