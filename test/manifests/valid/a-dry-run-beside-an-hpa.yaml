# given: deployment, profile, hpa
# warn: spec.dryRun: HorizontalPodAutoscaler "web" already scales Deployment "web"; this AutoScaler only recommends [dry-run]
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
  dryRun: true
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
