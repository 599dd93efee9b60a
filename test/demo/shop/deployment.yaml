# The README's service. Its pods use all the CPU that they request, so its autoscaler goes to the maximum.
apiVersion: v1
kind: Namespace
metadata:
  name: shop-demo
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: shop-demo
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: shop
        image: busybox:1.37
        command: [sh, -c, "while true; do :; done"]
        resources:
          requests: {cpu: 50m}
          limits: {cpu: 50m}
