# warn: spec.metrics: with a busyThreshold, this workload shrinks only while none of its pods is busy; … [unmarked-pods]
# warn: spec.targetRef.name: spec.replicas of Deployment "web" was last set by corpus; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md describes [other-writer]
# warn: spec.maxReplicas: Deployment "web" has 30 replicas and will be scaled down to 20 by the usual steps, while all metrics are valid, but busy pods can delay that by up to 7200 s (maxBusyWaitSeconds); to do it now, run this only after the deploy, and only if running jobs may be lost: kubectl autoscaler pause web --replicas 20 --for 2m -n … [above-maximum-while-busy]
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: production
spec:
  replicas: 30
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: main
        image: example.com/web
---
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
  pollIntervalSeconds: 15
  metrics:
  - name: cpu
    resource:
      name: cpu
      target: {type: AverageValue, averageValue: 500m}
    busyThreshold: 200m
