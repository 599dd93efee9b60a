# The manifest of the document that this project began with, as it is printed there.
# warn: spec.targetRef.name: Deployment "order-service" does not exist in namespace "production" yet; the AutoScaler waits for it [missing-target]
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: order-service-total-qps
spec:
  endpoint: main
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
  semantics: Total
  allowedNamespaces: [production]
  timeoutSeconds: 5
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: order-service
  namespace: production
spec:
  targetRef:
    name: order-service
  minReplicas: 2
  maxReplicas: 20
  pollIntervalSeconds: 15
  paused: false
  dryRun: true
  metrics:
  - name: request-rate
    type: Prometheus
    metricProfileRef: order-service-total-qps
    targetPerReplica: "100"
    maxAgeSeconds: 45
    behavior:
      scaleUpMaxStep: 4
      scaleDownMaxStep: 1
      scaleDownStabilizationSeconds: 300
      scaleDownMinIntervalSeconds: 60
