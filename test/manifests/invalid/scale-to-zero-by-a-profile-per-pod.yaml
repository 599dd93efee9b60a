# given: deployment
# expect: spec.metrics[0].activationThreshold: Forbidden: MetricProfile "usage" is measured in the pods, so it has no value at 0 replicas and cannot wake the workload; …
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: usage
spec:
  endpoint: main
  allowedNamespaces: [production]
  query: sum(usage{namespace=$namespace, deployment=$target})
  semantics: Total
  perPod:
    query: sum by (pod) (usage{namespace=$namespace})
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
  minReplicas: 0
  metrics:
  - {name: load, metricProfileRef: usage, targetPerReplica: "100", activationThreshold: 10}
