# given: deployment
# expect: spec.metrics[0].metricProfileRef: Forbidden: MetricProfile "usage" is for the kinds [StatefulSet]; use another profile, or ask its administrator to add Deployment to its targetKinds
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: usage
spec:
  endpoint: main
  allowedNamespaces: [production]
  query: sum(usage{namespace=$namespace, deployment=$target})
  semantics: Total
  targetKinds: [StatefulSet]
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  metrics:
  - {name: load, metricProfileRef: usage, targetPerReplica: "100"}
