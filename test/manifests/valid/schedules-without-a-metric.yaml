# given: deployment, profile
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec:
  targetRef:
    name: web
  maxReplicas: 20
  schedules:
  - {name: office-hours, start: "0 8 * * 1-5", durationSeconds: 36000, minReplicas: 5}
