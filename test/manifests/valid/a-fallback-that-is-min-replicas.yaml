# given: deployment, profile
# warn: spec.fallback.floorReplicas: has no effect, because it is not above minReplicas (2) [no-effect]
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
  fallback:
    floorReplicas: 2
    afterSeconds: 300
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
