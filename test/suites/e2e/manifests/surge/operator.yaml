apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: web, namespace: production}
spec:
  targetRef: {name: web}
  minReplicas: 2
  maxReplicas: 16
  metrics:
    - name: cpu
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 60}
