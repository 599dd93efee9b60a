# given: deployment, profile
# expect: spec.metrics[0]: Invalid value: set exactly one source: metricProfileRef, resource, containerResource, pods, object or external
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
  - name: load
