# FC-29: whoever applies both in one file must not be refused.
# given: profile
# warn: spec.targetRef.name: Deployment "web" does not exist in namespace "production" yet; the AutoScaler waits for it [missing-target]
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
