# given: deployment, profile
# expect: spec.metrics[0].type: Forbidden: the platform has not enabled metrics of type Pods; ask its administrator to set config.metricsAPIs.custom to true in the chart's values, or use a MetricProfile
# expect: spec.metrics[1].type: Forbidden: the platform has not enabled metrics of type External; ask its administrator to set config.metricsAPIs.external to true in the chart's values, or use a MetricProfile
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
  - {name: pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: 1}}}
  - {name: external, external: {metric: {name: waiting}, target: {type: AverageValue, averageValue: 1}}}
