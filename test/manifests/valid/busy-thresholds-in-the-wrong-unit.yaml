# warn: spec.metrics[0].busyThreshold: is 0.2% of the request, so almost every pod counts as busy; write a percentage, such as 20 [busy-threshold-unit]
# warn: spec.metrics[1].busyThreshold: 200Mi is read as a percentage of the request, so no pod counts as busy; write a percentage, such as 20 [busy-threshold-unit]
# warn: spec.metrics[2].busyThreshold: is 20 cores, so hardly any pod counts as busy; without a Utilization target, write an amount such as 200m [busy-threshold-unit]
# warn: spec.metrics[3].busyThreshold: is 20 bytes, so every pod counts as busy; without a Utilization target, write an amount such as 200Mi [busy-threshold-unit]
# warn: spec.metrics: with a busyThreshold, this workload shrinks only while none of its pods is busy; … [unmarked-pods]
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: production
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - {name: app, image: example.com/web, resources: {requests: {cpu: 500m, memory: 1Gi}}}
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
  - {name: cpu-percent, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}, busyThreshold: 200m}
  - {name: memory-percent, resource: {name: memory, target: {type: Utilization, averageUtilization: 60}}, busyThreshold: 200Mi}
  - {name: cpu, resource: {name: cpu, target: {type: AverageValue, averageValue: 500m}}, busyThreshold: 20}
  - {name: memory, resource: {name: memory, target: {type: AverageValue, averageValue: 512Mi}}, busyThreshold: 20}
