# warn: spec.metrics[0]: scaling up needs more than 91%, but a pod that is throttled at its CPU limit may show only 83%; lower the target or raise the limit [unreachable-target]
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
      - {name: app, image: example.com/web, resources: {requests: {cpu: 500m}, limits: {cpu: 500m}}}
      - {name: proxy, image: example.com/proxy, resources: {requests: {cpu: 100m}, limits: {cpu: 2}}}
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
  - {name: cpu, resource: {name: cpu, target: {type: Utilization, averageUtilization: 83}}}
