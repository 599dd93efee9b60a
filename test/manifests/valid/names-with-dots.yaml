# FC-47
# given: profile
# warn: spec.targetRef.name: Deployment "web.v2" does not exist in namespace "production" yet; the AutoScaler waits for it [missing-target]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web.v2.blue
  namespace: production
spec:
  targetRef:
    name: web.v2
  minReplicas: 2
  maxReplicas: 20
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
