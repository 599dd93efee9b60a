# A default install scales Deployments only.
# given: deployment, profile
# expect: spec.targetRef.kind: Unsupported value: "StatefulSet": supported values: "Deployment"
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    kind: StatefulSet
    name: web
  minReplicas: 2
  maxReplicas: 20
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
