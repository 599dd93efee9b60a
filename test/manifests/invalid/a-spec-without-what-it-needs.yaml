# given: deployment, profile
# expect: spec.maxReplicas: Required value
# expect: spec.targetRef: Required value
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: web
  namespace: production
spec: {}
