# FC-27: one upgrade adds this and removes the HPA.
# given: deployment, profile, hpa
# warn: spec.claimPolicy: HorizontalPodAutoscaler "web" already scales Deployment "web"; this AutoScaler waits, and takes over when that is deleted [waits-for-owner]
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
