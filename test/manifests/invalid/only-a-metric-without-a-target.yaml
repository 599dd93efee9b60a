# given: deployment, profile
# expect: spec.metrics[0].behavior: Forbidden: a metric without a target asks for no replicas; remove its behavior, or give it a target
# expect: spec.metrics: Required value: no metric has a target, so nothing would add replicas; give one a target, or add a schedule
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
  - name: cpu
    resource: {name: cpu}
    busyThreshold: 200m
    behavior: {scaleDownMaxStep: 1}
