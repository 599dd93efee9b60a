# given: deployment, profile
# warn: spec.maxReplicas: equals minReplicas, so metrics never change the count [fixed-count]
# warn: spec.fallback.floorReplicas: has no effect, because it is not above minReplicas (1) [no-effect]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 1
  maxReplicas: 1
  pollIntervalSeconds: 5
  paused: true
  pauseReason: ""
  dryRun: false
  claimPolicy: Reject
  behavior:
    scaleUpMaxStep: 1
    scaleUpRate: {maxReplicas: 1, periodSeconds: 1}
    scaleUpStabilizationSeconds: 0
    scaleDownMaxStep: 1
    scaleDownStabilizationSeconds: 0
    scaleDownMinIntervalSeconds: 0
    toleranceUp: "0"
    toleranceDown: 0m
  fallback:
    floorReplicas: 1
    afterSeconds: 15
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "0.000001m"
    maxAgeSeconds: 1
    behavior:
      scaleUpMaxStep: 1
      scaleUpRate: {maxReplicas: 1, periodSeconds: 1}
      scaleUpStabilizationSeconds: 0
      scaleDownMaxStep: 1
      scaleDownStabilizationSeconds: 0
      scaleDownMinIntervalSeconds: 0
      toleranceUp: "0"
      toleranceDown: 0m
