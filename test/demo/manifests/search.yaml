# A service that scales on CPU, as most do. Its metric is an HPA's entry with a name added, and
# needs no Prometheus and no MetricProfile.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: search
  namespace: production
spec:
  replicas: 4
  selector:
    matchLabels: {app: search}
  template:
    metadata:
      labels: {app: search}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: search
        image: search:v1
        resources:
          requests: {cpu: 250m}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: search
  namespace: production
spec:
  targetRef:
    name: search
  maxReplicas: 12
  pollIntervalSeconds: 5
  metrics:
  - name: cpu
    type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 60}
