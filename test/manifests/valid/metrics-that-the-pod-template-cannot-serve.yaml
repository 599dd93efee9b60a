# given: deployment, profile
# warn: spec.metrics[0]: the pod template lacks a cpu request; unless a LimitRange adds it, this metric is not used [missing-request]
# warn: spec.metrics[1].containerResource.container: the pod template has no container "proxy"; unless it is injected, this metric is not used [missing-container]
# warn: spec.forecast: no metric has a history; a forecast needs a MetricProfile, such as the chart's cpu [forecast-without-history]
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
  - {name: cpu, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}
  - {name: proxy, containerResource: {name: cpu, container: proxy, target: {type: AverageValue, averageValue: 100m}}}
  forecast: {mode: Observe}
