# given: deployment, profile
# warn: spec.targetRef.name: this AutoScaler scales Deployment "web", and Deployment "dev-web" exists too; if Kustomize renames them, it needs config/kustomize/namereference.yaml [similar-target]
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dev-web
  namespace: production
spec:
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
  name: dev-web
  namespace: production
spec:
  targetRef:
    name: web
  minReplicas: 2
  maxReplicas: 20
  pollIntervalSeconds: 15
  metrics:
  - name: load
    type: Prometheus
    metricProfileRef: web-total-qps
    targetPerReplica: "100"
