# given: deployment, profile
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 0
  maxReplicas: 20
  paused: true
  pauseKeepsCount: true
  scaleToZero:
    startIdle: true
    ignoreManifestZero: true
  metrics:
  - name: load
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
    activationThreshold: 0
