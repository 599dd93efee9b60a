# Alerts about AutoScalers. Promtool plays the series, one value a minute.
rule_files: [../../../../charts/autoscale-operator/files/alerts.yaml]
evaluation_interval: 1m
tests:
- name: no metric of an AutoScaler is usable
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="MetricsAvailable", pod="a"}'
    values: '1x3 0x30'
  - series: 'autoscale_recommended_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '9x3 stale'
  alert_rule_test:
  - eval_time: 12m
    alertname: AutoscaleNoUsableMetric
    exp_alerts: []
  - eval_time: 16m
    alertname: AutoscaleNoUsableMetric
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: critical}
      exp_annotations:
        summary: AutoScaler shop/web has no usable metric.
        description: The replica count no longer follows the load. It stays as it is, or is raised to spec.fallback.floorReplicas if that is set.
        runbook_url: RUNBOOK_URL#autoscalenousablemetric
  - eval_time: 30m
    alertname: AutoscaleMetricsInvalid
    exp_alerts: []
- name: an idle workload has no pods to report metrics, until an outage wakes it
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x90'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="Bound", pod="a"}'
    values: '1x90'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="MetricsAvailable", pod="a"}'
    values: '0x90'
  - series: 'autoscale_recommended_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '0x40 stale'
  - series: 'autoscale_max_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '10x90'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '0x60 1x30'
  - series: 'autoscale_ready_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '0x61 1x29'
  alert_rule_test:
  - eval_time: 59m
    alertname: AutoscaleNoUsableMetric
    exp_alerts: []
  promql_expr_test:
  - expr: ALERTS{autoscaler="web"}
    eval_time: 39m
    exp_samples: []
  - expr: ALERTS{autoscaler="web"}
    eval_time: 59m
    exp_samples: []
  - expr: count by (alertname) (ALERTS{autoscaler="web", alertstate="firing"})
    eval_time: 75m
    exp_samples:
    - {labels: '{alertname="AutoscaleNoUsableMetric"}', value: 1}
- name: one of its metrics is not valid
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="MetricsAvailable", pod="a"}'
    values: '1x3 0x30'
  - series: 'autoscale_recommended_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '9x33'
  alert_rule_test:
  - eval_time: 18m
    alertname: AutoscaleMetricsInvalid
    exp_alerts: []
  - eval_time: 21m
    alertname: AutoscaleMetricsInvalid
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: warning}
      exp_annotations:
        summary: A metric of AutoScaler shop/web is not valid.
        description: The other metrics can still scale the workload up, but it is not scaled down until all metrics are valid again.
        runbook_url: RUNBOOK_URL#autoscalemetricsinvalid
  - eval_time: 30m
    alertname: AutoscaleNoUsableMetric
    exp_alerts: []
- name: a metric is not valid, and the leader changes meanwhile
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x9 stale'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="b"}'
    values: '_x10 1x20'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="MetricsAvailable", pod="a"}'
    values: '0x9 stale'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="MetricsAvailable", pod="b"}'
    values: '_x10 0x20'
  - series: 'autoscale_recommended_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '9x9 stale'
  - series: 'autoscale_recommended_replicas{namespace="shop", autoscaler="web", pod="b"}'
    values: '_x10 9x20'
  alert_rule_test:
  - eval_time: 17m
    alertname: AutoscaleMetricsInvalid
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: warning}
      exp_annotations:
        summary: A metric of AutoScaler shop/web is not valid.
        description: The other metrics can still scale the workload up, but it is not scaled down until all metrics are valid again.
        runbook_url: RUNBOOK_URL#autoscalemetricsinvalid
- name: the metrics of a dry run are not valid
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="DryRun", pod="a"}'
    values: '1x70'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="MetricsAvailable", pod="a"}'
    values: '0x60'
  alert_rule_test:
  - eval_time: 40m
    alertname: AutoscaleNoUsableMetric
    exp_alerts: []
  - eval_time: 40m
    alertname: AutoscaleMetricsInvalid
    exp_alerts: []
- name: the metrics fail for a few minutes
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="MetricsAvailable", pod="a"}'
    values: '1x3 0x6 1x30'
  alert_rule_test:
  - eval_time: 20m
    alertname: AutoscaleNoUsableMetric
    exp_alerts: []
- name: the demand exceeds maxReplicas
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_recommended_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '100x30'
  - series: 'autoscale_max_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '20x30'
  alert_rule_test:
  - eval_time: 14m
    alertname: AutoscaleAtMaxReplicas
    exp_alerts: []
  - eval_time: 16m
    alertname: AutoscaleAtMaxReplicas
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: warning}
      exp_annotations:
        summary: AutoScaler shop/web would need 100 replicas, above its maxReplicas.
        description: "The service is short of capacity, because its load exceeds what maxReplicas can handle."
        runbook_url: RUNBOOK_URL#autoscaleatmaxreplicas
- name: the demand is just met by maxReplicas
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_recommended_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '20x30'
  - series: 'autoscale_max_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '20x30'
  alert_rule_test:
  - eval_time: 30m
    alertname: AutoscaleAtMaxReplicas
    exp_alerts: []
- name: the demand exceeds the maxReplicas of a paused AutoScaler
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Paused", pod="a"}'
    values: '1x70'
  - series: 'autoscale_recommended_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '100x30'
  - series: 'autoscale_max_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '20x30'
  alert_rule_test:
  - eval_time: 30m
    alertname: AutoscaleAtMaxReplicas
    exp_alerts: []
- name: a permission is missing
  input_series:
  - series: 'autoscale_autoscalers{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", type="AbleToScale", status="False", reason="Forbidden"}'
    values: '3x20'
  alert_rule_test:
  - eval_time: 4m
    alertname: AutoscaleScaleForbidden
    exp_alerts: []
  - eval_time: 6m
    alertname: AutoscaleScaleForbidden
    exp_alerts:
    - exp_labels: {namespace: ops, job: autoscale-operator, service: autoscale-operator-metrics, severity: critical}
      exp_annotations:
        summary: The operator in ops lacks a permission for 3 AutoScalers.
        description: The API server rejects the operator's requests with 403, so these replica counts stay as they are. The AbleToScale condition names the rejected request.
        runbook_url: RUNBOOK_URL#autoscalescaleforbidden
- name: AutoScalers are paused or contended
  input_series:
  - series: 'autoscale_autoscalers{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", type="AbleToScale", status="False", reason="Paused"}'
    values: '3x20'
  - series: 'autoscale_autoscalers{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", type="AbleToScale", status="False", reason="Contended"}'
    values: '1x20'
  alert_rule_test:
  - eval_time: 20m
    alertname: AutoscaleScaleForbidden
    exp_alerts: []
  - eval_time: 20m
    alertname: AutoscaleScaleWritesFail
    exp_alerts: []
- name: writes are refused for another reason
  input_series:
  - series: 'autoscale_autoscalers{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", type="AbleToScale", status="False", reason="ScaleFailed"}'
    values: '2x20'
  alert_rule_test:
  - eval_time: 9m
    alertname: AutoscaleScaleWritesFail
    exp_alerts: []
  - eval_time: 11m
    alertname: AutoscaleScaleWritesFail
    exp_alerts:
    - exp_labels: {namespace: ops, job: autoscale-operator, service: autoscale-operator-metrics, reason: ScaleFailed, severity: warning}
      exp_annotations:
        summary: The operator in ops cannot write the replica counts of 2 AutoScalers (ScaleFailed).
        description: The counts stay as they are while the writes are retried. The AbleToScale condition quotes the API server's error.
        runbook_url: RUNBOOK_URL#autoscalescalewritesfail
- name: a race is lost now and then
  input_series:
  - series: 'autoscale_autoscalers{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", type="AbleToScale", status="False", reason="ScaleConflict"}'
    values: '1 stale _x8 1 stale _x8 1 stale'
  alert_rule_test:
  - eval_time: 21m
    alertname: AutoscaleScaleWritesFail
    exp_alerts: []
- name: another writer comes back
  input_series:
  - series: 'autoscale_contention_changes{namespace="shop", autoscaler="web", pod="a"}'
    values: '1x5 2x5 3x5'
  alert_rule_test:
  - eval_time: 12m
    alertname: AutoscaleContended
    exp_alerts: []
  - eval_time: 13m
    alertname: AutoscaleContended
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: warning}
      exp_annotations:
        summary: Another writer has changed the replica count of AutoScaler shop/web, 3 times in a row.
        description: The operator restores a lowered count within 15 seconds. The AbleToScale condition names the other writer's field manager.
        runbook_url: RUNBOOK_URL#autoscalecontended
- name: there is no Deployment
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x30'
  alert_rule_test:
  - eval_time: 14m
    alertname: AutoscaleBindingOrphaned
    exp_alerts: []
  - eval_time: 16m
    alertname: AutoscaleBindingOrphaned
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, deployment: web, severity: warning}
      exp_annotations:
        summary: AutoScaler shop/web has no workload to scale.
        description: Its target web does not exist or cannot be read. The AutoScaler keeps its claim, so no other AutoScaler can target that workload.
        runbook_url: RUNBOOK_URL#autoscalebindingorphaned
  - eval_time: 30m
    alertname: AutoscaleBindingPending
    exp_alerts: []
- name: the Deployment is there
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '3x30'
  alert_rule_test:
  - eval_time: 30m
    alertname: AutoscaleBindingOrphaned
    exp_alerts: []
- name: a dry run has no Deployment
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="DryRun", pod="a"}'
    values: '1x70'
  alert_rule_test:
  - eval_time: 30m
    alertname: AutoscaleBindingOrphaned
    exp_alerts: []
- name: somebody else holds the count
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '3x60'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="Bound", pod="a"}'
    values: '0x60'
  alert_rule_test:
  - eval_time: 29m
    alertname: AutoscaleBindingPending
    exp_alerts: []
  - eval_time: 31m
    alertname: AutoscaleBindingPending
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: warning}
      exp_annotations:
        summary: AutoScaler shop/web does not own its workload's replica count.
        description: Another AutoScaler, an HPA or another replica manager owns the count, or the claim cannot be confirmed. This AutoScaler only makes recommendations.
        runbook_url: RUNBOOK_URL#autoscalebindingpending
- name: the claim is held
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '3x60'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="Bound", pod="a"}'
    values: '1x60'
  alert_rule_test:
  - eval_time: 60m
    alertname: AutoscaleBindingPending
    exp_alerts: []
- name: a dry run claims nothing
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="DryRun", pod="a"}'
    values: '1x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '3x60'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="Bound", pod="a"}'
    values: '0x60'
  alert_rule_test:
  - eval_time: 60m
    alertname: AutoscaleBindingPending
    exp_alerts: []
- name: a spec cannot be used
  input_series:
  - series: 'autoscale_autoscalers{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", type="Ready", status="False", reason="InvalidSpec"}'
    values: '1x20'
  alert_rule_test:
  - eval_time: 9m
    alertname: AutoscaleInvalidSpec
    exp_alerts: []
  - eval_time: 11m
    alertname: AutoscaleInvalidSpec
    exp_alerts:
    - exp_labels: {namespace: ops, job: autoscale-operator, service: autoscale-operator-metrics, severity: warning}
      exp_annotations:
        summary: "1 AutoScalers of the operator in ops have an invalid spec."
        description: They were stored while admission was off, and are not evaluated until their spec is corrected. The Ready condition lists the invalid fields.
        runbook_url: RUNBOOK_URL#autoscaleinvalidspec
- name: no spec is invalid, and some AutoScalers have no metric
  input_series:
  - series: 'autoscale_autoscalers{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", type="Ready", status="False", reason="NoData"}'
    values: '1x20'
  alert_rule_test:
  - eval_time: 20m
    alertname: AutoscaleInvalidSpec
    exp_alerts: []
- name: new replicas do not become Ready
  input_series:
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="ScalingEffective", pod="a"}'
    values: '1x3 0x30'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '6x3 9x30'
  - series: 'autoscale_ready_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '6x33'
  alert_rule_test:
  - eval_time: 18m
    alertname: AutoscaleReadyLag
    exp_alerts: []
  - eval_time: 20m
    alertname: AutoscaleReadyLag
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: warning}
      exp_annotations:
        summary: "3 replicas of AutoScaler shop/web are not Ready."
        description: "The count was set, but the pods are waiting for a node or an image, or are failing their readiness probe. A higher count will not help."
        runbook_url: RUNBOOK_URL#autoscalereadylag
- name: a healthy rollout takes half an hour
  input_series:
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="ScalingEffective", pod="a"}'
    values: '1x33'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x33'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '12x33'
  - series: 'autoscale_ready_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '11x33'
  alert_rule_test:
  - eval_time: 30m
    alertname: AutoscaleReadyLag
    exp_alerts: []
- name: they take ten minutes
  input_series:
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="ScalingEffective", pod="a"}'
    values: '1x3 0x9 1x20'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '6x3 9x30'
  - series: 'autoscale_ready_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '6x13 9x20'
  alert_rule_test:
  - eval_time: 30m
    alertname: AutoscaleReadyLag
    exp_alerts: []
- name: a dry run would have half of the replicas
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="DryRun", pod="a"}'
    values: '1x70'
  - series: 'autoscale_shadow_divergence_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '-6x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '12x70'
  alert_rule_test:
  - eval_time: 59m
    alertname: AutoscaleShadowDiverges
    exp_alerts: []
  - eval_time: 61m
    alertname: AutoscaleShadowDiverges
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: info}
      exp_annotations:
        summary: The dry run shop/web is 6 replicas away from the real count.
        description: Its count has differed from the workload's for an hour. Find out which count is right before the AutoScaler takes over.
        runbook_url: RUNBOOK_URL#autoscaleshadowdiverges
- name: a dry run is three of a hundred away
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="DryRun", pod="a"}'
    values: '1x70'
  - series: 'autoscale_shadow_divergence_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '3x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '100x70'
  alert_rule_test:
  - eval_time: 70m
    alertname: AutoscaleShadowDiverges
    exp_alerts: []
- name: a dry run is two of five away
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="DryRun", pod="a"}'
    values: '1x70'
  - series: 'autoscale_shadow_divergence_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '2x70'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '5x70'
  alert_rule_test:
  - eval_time: 70m
    alertname: AutoscaleShadowDiverges
    exp_alerts: []
- name: a workload that could be idle is stopped
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '5x3 0x36'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="TargetAvailable", pod="a"}'
    values: '1x3 0x36'
  - series: 'autoscale_min_replicas{namespace="shop", autoscaler="web", pod="a"}'
    values: '0x40'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="idle", deployment="idle", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="idle", pod="a"}'
    values: '5x3 0x36'
  - series: 'autoscale_condition{namespace="shop", autoscaler="idle", type="TargetAvailable", pod="a"}'
    values: '1x40'
  - series: 'autoscale_min_replicas{namespace="shop", autoscaler="idle", pod="a"}'
    values: '0x40'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="paused", deployment="paused", mode="Paused", pod="a"}'
    values: '1x40'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="paused", pod="a"}'
    values: '5x3 0x36'
  - series: 'autoscale_condition{namespace="shop", autoscaler="paused", type="TargetAvailable", pod="a"}'
    values: '0x40'
  - series: 'autoscale_min_replicas{namespace="shop", autoscaler="paused", pod="a"}'
    values: '0x40'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="always-on", deployment="always-on", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="always-on", pod="a"}'
    values: '5x3 0x36'
  - series: 'autoscale_condition{namespace="shop", autoscaler="always-on", type="TargetAvailable", pod="a"}'
    values: '0x40'
  - series: 'autoscale_min_replicas{namespace="shop", autoscaler="always-on", pod="a"}'
    values: '2x40'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="deployed", deployment="deployed", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="deployed", pod="a"}'
    values: '5x3 0x36'
  - series: 'autoscale_target_stopped_by_update{namespace="shop", autoscaler="deployed", pod="a"}'
    values: '_x4 1x36'
  - series: 'autoscale_condition{namespace="shop", autoscaler="deployed", type="TargetAvailable", pod="a"}'
    values: '1x3 0x36'
  - series: 'autoscale_min_replicas{namespace="shop", autoscaler="deployed", pod="a"}'
    values: '2x40'
  alert_rule_test:
  - eval_time: 18m
    alertname: AutoscaleWorkloadStopped
    exp_alerts: []
  - eval_time: 20m
    alertname: AutoscaleWorkloadStopped
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: warning}
      exp_annotations:
        summary: The workload of AutoScaler shop/web is stopped, and does not wake when there is work.
        description: 'It is not idle: someone else scaled it to 0, possibly a deploy with replicas: 0. Scale it to 1, or pause the AutoScaler if it is meant to stay at 0.'
        runbook_url: RUNBOOK_URL#autoscaleworkloadstopped
    - exp_labels: {namespace: shop, autoscaler: deployed, severity: warning}
      exp_annotations:
        summary: The workload of AutoScaler shop/deployed is stopped, and does not wake when there is work.
        description: 'It is not idle: someone else scaled it to 0, possibly a deploy with replicas: 0. Scale it to 1, or pause the AutoScaler if it is meant to stay at 0.'
        runbook_url: RUNBOOK_URL#autoscaleworkloadstopped
- name: the first sample of a metric never arrives
  input_series:
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="web", deployment="web", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="MetricsAvailable", pod="a"}'
    values: '-1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="TargetAvailable", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="web", type="AbleToScale", pod="a"}'
    values: '1x40'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="new", deployment="new", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="new", type="MetricsAvailable", pod="a"}'
    values: '-1x2 1x37'
  - series: 'autoscale_condition{namespace="shop", autoscaler="new", type="TargetAvailable", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="new", type="AbleToScale", pod="a"}'
    values: '1x40'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="stopped", deployment="stopped", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="stopped", type="MetricsAvailable", pod="a"}'
    values: '-1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="stopped", type="TargetAvailable", pod="a"}'
    values: '0x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="stopped", type="AbleToScale", pod="a"}'
    values: '0x40'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="failing", deployment="failing", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="failing", type="MetricsAvailable", pod="a"}'
    values: '-1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="failing", type="TargetAvailable", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="failing", type="AbleToScale", pod="a"}'
    values: '0x40'
  - series: 'autoscale_autoscaler_info{namespace="shop", autoscaler="starting", deployment="starting", mode="Active", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="starting", type="MetricsAvailable", pod="a"}'
    values: '-1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="starting", type="TargetAvailable", pod="a"}'
    values: '1x40'
  - series: 'autoscale_condition{namespace="shop", autoscaler="starting", type="AbleToScale", pod="a"}'
    values: '1x40'
  - series: 'autoscale_target_replicas{namespace="shop", autoscaler="starting", pod="a"}'
    values: '2x40'
  - series: 'autoscale_ready_replicas{namespace="shop", autoscaler="starting", pod="a"}'
    values: '0x40'
  alert_rule_test:
  - eval_time: 9m
    alertname: AutoscaleCountFrozen
    exp_alerts: []
  - eval_time: 11m
    alertname: AutoscaleCountFrozen
    exp_alerts:
    - exp_labels: {namespace: shop, autoscaler: web, severity: critical}
      exp_annotations:
        summary: AutoScaler shop/web is still waiting for the first sample of a metric.
        description: The replica count does not follow that metric, and is not scaled down. The MetricsAvailable condition names the metric.
        runbook_url: RUNBOOK_URL#autoscalecountfrozen
