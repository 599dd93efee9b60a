# All errors come at once, in the order of the fields.
# given: deployment, hpa
# expect: spec.maxReplicas: Invalid value: 5000: the platform allows at most 1000 replicas; ask its administrator to raise limits.maxReplicas in the operator's configuration
# expect: spec.schedules[0].start: Invalid value: "61 * * * *": end of range (61) above maximum (59): 61
# expect: spec.targetRef.name: Forbidden: HorizontalPodAutoscaler "web" already scales Deployment "web"; if this change removes that autoscaler, set claimPolicy: Wait; to compare the two, set dryRun: true
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 2
  maxReplicas: 5000
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: nobody-made-this
    targetPerReplica: "100"
  schedules:
  - name: never
    start: "61 * * * *"
    durationSeconds: 60
    freeze: All
