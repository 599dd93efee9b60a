# given: deployment, profile
# expect: spec.metrics[0].object.describedObject.apiVersion: Invalid value: "a/b/c": must be a version, or a group and a version such as networking.k8s.io/v1
# expect: spec.metrics[0].object.describedObject.name: Invalid value: "../../kube-system": must be a name without slashes or percent signs; adapters usually take | in place of /
# expect: spec.metrics[0].object.metric.selector: Invalid value: is not a label selector: "Like" is not a valid label selector operator
# expect: spec.metrics[0].type: Forbidden: the platform has not enabled metrics of type Object; ask its administrator to set config.metricsAPIs.custom to true in the chart's values, or use a MetricProfile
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
  - name: object
    object:
      describedObject: {apiVersion: a/b/c, kind: Service, name: ../../kube-system}
      metric:
        name: requests
        selector: {matchExpressions: [{key: verb, operator: Like}]}
      target: {type: AverageValue, averageValue: 1}
