# Alerts about the operator itself. Promtool plays the series, one value a minute.
rule_files: [../../../../charts/autoscale-operator/files/alerts.yaml]
evaluation_interval: 1m
tests:
- name: no replica is scraped any more
  input_series:
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x3 stale'
  alert_rule_test:
  - eval_time: 8m
    alertname: AutoscaleOperatorDown
    exp_alerts: []
  - eval_time: 10m
    alertname: AutoscaleOperatorDown
    exp_alerts:
    - exp_labels: {severity: critical}
      exp_annotations:
        summary: No replica of the autoscale-operator is being scraped.
        description: Either no replica is running or Prometheus cannot reach any. While the operator is down, replica counts stay as they are, and AutoScalers cannot be created or changed.
        runbook_url: RUNBOOK_URL#autoscaleoperatordown
- name: one of two installs is gone
  input_series:
  - series: 'autoscale_leader{namespace="ops-a", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x3 stale'
  - series: 'autoscale_leader{namespace="ops-b", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x20'
  alert_rule_test:
  - eval_time: 8m
    alertname: AutoscaleOperatorDown
    exp_alerts: []
  - eval_time: 10m
    alertname: AutoscaleOperatorDown
    exp_alerts:
    - exp_labels: {namespace: ops-a, job: autoscale-operator, service: autoscale-operator-metrics, severity: critical}
      exp_annotations:
        summary: No replica of the autoscale-operator in ops-a is being scraped.
        description: Either no replica is running or Prometheus cannot reach any. While the operator is down, replica counts stay as they are, and AutoScalers cannot be created or changed.
        runbook_url: RUNBOOK_URL#autoscaleoperatordown
- name: one of two replicas is gone
  input_series:
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '0x3 stale'
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="b"}'
    values: '1x20'
  alert_rule_test:
  - eval_time: 15m
    alertname: AutoscaleOperatorDown
    exp_alerts: []
  - eval_time: 15m
    alertname: AutoscaleNoLeader
    exp_alerts: []
- name: nobody gets the lease
  input_series:
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x2 0x10'
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="b"}'
    values: '0x13'
  alert_rule_test:
  - eval_time: 4m
    alertname: AutoscaleNoLeader
    exp_alerts: []
  - eval_time: 6m
    alertname: AutoscaleNoLeader
    exp_alerts:
    - exp_labels: {namespace: ops, job: autoscale-operator, service: autoscale-operator-metrics, severity: critical}
      exp_annotations:
        summary: No replica of the operator in ops is the leader.
        description: The replicas are running, but none of them holds the lease, so nothing is being scaled. Admission and the guard still work.
        runbook_url: RUNBOOK_URL#autoscalenoleader
- name: the leader changes
  input_series:
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x4 0x20'
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="b"}'
    values: '0x5 1x20'
  alert_rule_test:
  - eval_time: 7m
    alertname: AutoscaleNoLeader
    exp_alerts: []
  - eval_time: 12m
    alertname: AutoscaleSeveralLeaders
    exp_alerts: []
- name: two replicas lead
  input_series:
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x10'
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="b"}'
    values: '1x10'
  alert_rule_test:
  - eval_time: 4m
    alertname: AutoscaleSeveralLeaders
    exp_alerts: []
  - eval_time: 6m
    alertname: AutoscaleSeveralLeaders
    exp_alerts:
    - exp_labels: {namespace: ops, job: autoscale-operator, service: autoscale-operator-metrics, severity: critical}
      exp_annotations:
        summary: "2 replicas of the operator in ops are leaders at the same time."
        description: They scale the same workloads independently, so replica counts may go up and down. Each write is still checked against the count that its decision was based on.
        runbook_url: RUNBOOK_URL#autoscaleseveralleaders
- name: two installs have a leader each
  input_series:
  - series: 'autoscale_leader{namespace="ops-a", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x10'
  - series: 'autoscale_leader{namespace="ops-b", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x10'
  alert_rule_test:
  - eval_time: 9m
    alertname: AutoscaleSeveralLeaders
    exp_alerts: []
- name: a fifth of the reconciles fails
  input_series:
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x30'
  - series: 'controller_runtime_reconcile_total{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", controller="autoscaler", result="success"}'
    values: '0+48x30'
  - series: 'controller_runtime_reconcile_total{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", controller="autoscaler", result="error"}'
    values: '0+12x30'
  - series: 'controller_runtime_reconcile_errors_total{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", controller="autoscaler"}'
    values: '0+12x30'
  alert_rule_test:
  - eval_time: 10m
    alertname: AutoscaleReconcileErrors
    exp_alerts: []
  - eval_time: 20m
    alertname: AutoscaleReconcileErrors
    exp_alerts:
    - exp_labels: {namespace: ops, job: autoscale-operator, service: autoscale-operator-metrics, controller: autoscaler, severity: warning}
      exp_annotations:
        summary: "20% of the reconciles of autoscaler by the operator in ops fail."
        description: Failed reconciles are retried with backoff. The leader's log names the objects and the errors.
        runbook_url: RUNBOOK_URL#autoscalereconcileerrors
- name: one in twenty fails
  input_series:
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x30'
  - series: 'controller_runtime_reconcile_total{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", controller="autoscaler"}'
    values: '0+60x30'
  - series: 'controller_runtime_reconcile_errors_total{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", controller="autoscaler"}'
    values: '0+3x30'
  alert_rule_test:
  - eval_time: 25m
    alertname: AutoscaleReconcileErrors
    exp_alerts: []
- name: another program's reconciles fail
  input_series:
  - series: 'autoscale_leader{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a"}'
    values: '1x30'
  - series: 'controller_runtime_reconcile_total{namespace="other", job="other", controller="widget"}'
    values: '0+60x30'
  - series: 'controller_runtime_reconcile_errors_total{namespace="other", job="other", controller="widget"}'
    values: '0+60x30'
  alert_rule_test:
  - eval_time: 25m
    alertname: AutoscaleReconcileErrors
    exp_alerts: []
- name: one decision in ten takes between 2.5 and 5 seconds
  input_series:
  - series: 'autoscale_decision_lag_seconds_bucket{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", le="2"}'
    values: '0+90x30'
  - series: 'autoscale_decision_lag_seconds_bucket{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", le="2.5"}'
    values: '0+90x30'
  - series: 'autoscale_decision_lag_seconds_bucket{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", le="5"}'
    values: '0+100x30'
  - series: 'autoscale_decision_lag_seconds_bucket{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", le="+Inf"}'
    values: '0+100x30'
  alert_rule_test:
  - eval_time: 9m
    alertname: AutoscaleDecisionLagHigh
    exp_alerts: []
  - eval_time: 20m
    alertname: AutoscaleDecisionLagHigh
    exp_alerts:
    - exp_labels: {namespace: ops, job: autoscale-operator, service: autoscale-operator-metrics, severity: warning}
      exp_annotations:
        summary: Decisions of the operator in ops come 4.75s after their samples.
        description: This is the 99th percentile of the time from a sample to its decision, which should stay below 2 seconds. Scale-ups are delayed by the same amount.
        runbook_url: RUNBOOK_URL#autoscaledecisionlaghigh
- name: all decisions take less than 2 seconds
  input_series:
  - series: 'autoscale_decision_lag_seconds_bucket{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", le="1"}'
    values: '0+50x30'
  - series: 'autoscale_decision_lag_seconds_bucket{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", le="2"}'
    values: '0+100x30'
  - series: 'autoscale_decision_lag_seconds_bucket{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", le="2.5"}'
    values: '0+100x30'
  - series: 'autoscale_decision_lag_seconds_bucket{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", le="+Inf"}'
    values: '0+100x30'
  alert_rule_test:
  - eval_time: 20m
    alertname: AutoscaleDecisionLagHigh
    exp_alerts: []
- name: a certificate has less than a week left
  input_series:
  - series: 'autoscale_serving_certificate_not_after_timestamp_seconds{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", instance="10.0.0.1:8443"}'
    values: '605400x40'
  - series: 'autoscale_serving_certificate_not_after_timestamp_seconds{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="b", instance="10.0.0.2:8443"}'
    values: '8000000x40'
  alert_rule_test:
  - eval_time: 20m
    alertname: AutoscaleCertificateExpiring
    exp_alerts: []
  - eval_time: 30m
    alertname: AutoscaleCertificateExpiring
    exp_alerts:
    - exp_labels: {namespace: ops, pod: a, instance: 10.0.0.1:8443, severity: warning}
      exp_annotations:
        summary: The serving certificate of 10.0.0.1:8443 in ops, or one of its CAs, expires in 6d 23h 40m 0s.
        description: It should have been renewed by now. When it expires, the API server can no longer call this replica's webhooks. If that affects every replica, AutoScalers and MetricProfiles cannot be created or changed.
        runbook_url: RUNBOOK_URL#autoscalecertificateexpiring
- name: a certificate is renewed in time
  input_series:
  - series: 'autoscale_serving_certificate_not_after_timestamp_seconds{namespace="ops", job="autoscale-operator", service="autoscale-operator-metrics", pod="a", instance="10.0.0.1:8443"}'
    values: '605400x20 8000000x20'
  alert_rule_test:
  - eval_time: 40m
    alertname: AutoscaleCertificateExpiring
    exp_alerts: []
