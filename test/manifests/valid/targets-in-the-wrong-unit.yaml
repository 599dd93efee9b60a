# given: deployment
# warn: spec.metrics[0]: the target is 0.512 bytes for each pod, so the count goes to the maximum; write it in Mi or Gi, such as 512Mi [target-unit]
# warn: spec.metrics[1]: the target is 50 cores for each pod, so this metric calls for hardly any replicas; write it in millicores, such as 500m, or use a target that is a percentage of the request [target-unit]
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
  metrics:
  - name: memory
    resource:
      name: memory
      target: {type: AverageValue, averageValue: 512m}
  - name: cpu
    resource:
      name: cpu
      target: {type: AverageValue, averageValue: 50}
