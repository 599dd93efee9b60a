# series PerTarget: one query answers for every AutoScaler of the profile; the labels of
# a series say whose it is.
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: requests
spec:
  endpoint: main
  # The range and the offset allow for slow scrapes and late samples; see docs/tasks/metric-profiles.md#rates.
  # On VictoriaMetrics, replace rate(x[2m] offset 30s) with "irate(x[3m]) and x", or a rollout can double the replicas.
  query: sum by (namespace, deployment) (rate(http_requests_total[2m] offset 30s))
  # A pod that fails its scrapes is missing from the sum, so nothing is scaled down while many do.
  # The label deployment has to come from the scrape configuration, or up lacks it.
  freshness:
    query: avg by (namespace, deployment) (up{deployment!=""})
    minHealthyShare: "0.9"
  semantics: Total
  series: PerTarget
  seriesLabels:
    namespace: namespace
    target: deployment
  maxSeries: 5000
  allowedNamespaces: ["*"]
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: search
  namespace: production
spec:
  targetRef:
    name: search
  minReplicas: 2
  maxReplicas: 20
  dryRun: true
  metrics:
  - name: requests
    type: Prometheus
    metricProfileRef: requests
    targetPerReplica: "250"
