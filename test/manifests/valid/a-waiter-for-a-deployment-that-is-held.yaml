# FC-26: a rename creates before it deletes.
# given: deployment, profile, holder
# warn: spec.claimPolicy: AutoScaler "holder" already scales Deployment "web"; this AutoScaler waits, and takes over when that is deleted [waits-for-owner]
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
  claimPolicy: Wait
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
