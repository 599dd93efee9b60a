# given: deployment, profile
# expect: spec.metrics[0].resource.target: Required value: set a target; only a metric with a busyThreshold can do without
# expect: spec.metrics[1].containerResource.target: Required value: set a target; only a metric with a busyThreshold can do without
# expect: spec.metrics[2].pods.target: Required value: set a target; only a metric with a busyThreshold can do without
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
  - name: a
    resource: {name: cpu}
  - name: b
    containerResource: {name: cpu, container: main}
  - name: c
    pods: {metric: {name: jobs}}
