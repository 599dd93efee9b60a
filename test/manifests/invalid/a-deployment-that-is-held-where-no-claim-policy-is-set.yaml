# given: deployment, profile, holder
# expect: spec.targetRef.name: Forbidden: AutoScaler "holder" already scales Deployment "web"; if this change removes that autoscaler, set claimPolicy: Wait; to compare the two, set dryRun: true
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
