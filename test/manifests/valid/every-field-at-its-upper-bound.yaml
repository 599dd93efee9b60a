# given: deployment, profile
# warn: spec.pausedUntil: has no effect unless spec.paused is set [no-effect]
# warn: spec.pauseReason: has no effect unless spec.paused is set [no-effect]
# warn: spec.maxReplicas: equals minReplicas, so metrics never change the count [fixed-count]
# warn: spec.behavior.toleranceUp: replicas are added only at 2 times the load that they carry [wide-tolerance]
# warn: spec.behavior.toleranceDown: this metric never scales down [wide-tolerance]
# warn: spec.metrics[0].behavior.toleranceUp: replicas are added only at 2 times the load that they carry [wide-tolerance]
# warn: spec.metrics[0].behavior.toleranceDown: this metric never scales down [wide-tolerance]
# warn: spec.fallback.floorReplicas: has no effect, because it is not above minReplicas (1000) [no-effect]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 1000
  maxReplicas: 1000
  pollIntervalSeconds: 3600
  pausedUntil: "9999-12-31T23:59:59.999999999+23:59"
  pauseReason: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  dryRun: true
  claimPolicy: Wait
  behavior:
    scaleUpMaxStep: 100000
    scaleUpRate: {maxReplicas: 100000, periodSeconds: 3600}
    scaleUpStabilizationSeconds: 3600
    scaleDownMaxStep: 100000
    scaleDownStabilizationSeconds: 86400
    scaleDownMinIntervalSeconds: 86400
    toleranceUp: "1"
    toleranceDown: "1.000000"
  fallback:
    floorReplicas: 1000
    afterSeconds: 86400
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "999999999999.999999"
    maxAgeSeconds: 3600
    behavior:
      scaleUpMaxStep: 100000
      scaleUpRate: {maxReplicas: 100000, periodSeconds: 3600}
      scaleUpStabilizationSeconds: 3600
      scaleDownMaxStep: 100000
      scaleDownStabilizationSeconds: 86400
      scaleDownMinIntervalSeconds: 86400
      toleranceUp: "1"
      toleranceDown: "1.000000"
