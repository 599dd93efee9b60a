# given: deployment, profile
# warn: spec.claimPolicy: AutoScaler "holder" already scales Deployment "web"; this AutoScaler waits, and takes over when that is deleted [waits-for-owner]
# warn: spec.paused: AutoScaler "holder" is paused, and that pause ends when this one takes over; to continue it, copy paused and pausedUntil to this AutoScaler, and delete the old one while no deploy is running [takeover-ends-pause]
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: holder
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  paused: true
  metrics:
  - {name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}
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
  claimPolicy: Wait
  metrics:
  - {name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}
