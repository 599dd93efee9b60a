# A default install scales Deployments only.
# given: deployment, profile
# expect: spec.metrics[0].metricProfileRef: Forbidden: MetricProfile "web-total-qps" selects series by the workload's name, so it could return those of a Deployment; if its queries suit a StatefulSet, ask its administrator to set its targetKinds to [Deployment, StatefulSet]
# expect: spec.targetRef.kind: Forbidden: StatefulSet of apps/v1 is not enabled; ask the platform's administrator to add {apiVersion: apps/v1, kind: StatefulSet} to the chart value config.targetKinds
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
