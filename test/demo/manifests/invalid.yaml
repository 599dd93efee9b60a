# Two mistakes: the maximum is below the minimum, and the target is 0.
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: order-service
  namespace: production
spec:
  targetRef:
    name: order-service
  minReplicas: 10
  maxReplicas: 2
  metrics:
  - name: memory
    resource:
      name: memory
      target: {type: AverageValue, averageValue: 0}
