# A plain Prometheus rules file that `promtool check rules` accepts. The chart turns it into a
# PrometheusRule and replaces RUNBOOK_URL with metrics.prometheusRule.runbookURL.
# docs/reference/monitoring.md lists the alerts, and test/suites/alerts makes each of them fire.
#
# The operator's series have their own `namespace` and `endpoint` labels, so it should be scraped
# with honor_labels. A scraper that overrides that, as OpenShift's does, renames them to
# `exported_namespace` and `exported_endpoint`, so the rules keep both forms.
#
# Series without a namespace get the operator's. `job` and `service` identify
# the Helm release. `instance` is aggregated away, because it changes with the leader.
groups:
- name: autoscale-operator
  rules:
  # The second half covers two installations that share a Prometheus, when one of them is down.
  - alert: AutoscaleOperatorDown
    expr: |-
      absent(autoscale_leader)
      or
      (
        group by (namespace, job, service) (last_over_time(autoscale_leader[1h]))
        unless group by (namespace, job, service) (autoscale_leader)
      ) and on () group(autoscale_leader)
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: No replica of the autoscale-operator{{ with $labels.namespace }} in {{ . }}{{ end }} is being scraped.
      description: >-
        Either no replica is running or Prometheus cannot reach any. While the operator is down, replica
        counts stay as they are, and AutoScalers cannot be created or changed.
      runbook_url: RUNBOOK_URL#autoscaleoperatordown

  - alert: AutoscaleNoLeader
    expr: sum by (namespace, job, service) (autoscale_leader) == 0
    for: 2m
    labels:
      severity: critical
    annotations:
      summary: No replica of the operator in {{ $labels.namespace }} is the leader.
      description: >-
        The replicas are running, but none of them holds the lease, so nothing is being scaled. Admission and
        the guard still work.
      runbook_url: RUNBOOK_URL#autoscalenoleader

  - alert: AutoscaleSeveralLeaders
    expr: sum by (namespace, job, service) (autoscale_leader) > 1
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: '{{ $value }} replicas of the operator in {{ $labels.namespace }} are leaders at the same time.'
      description: >-
        They scale the same workloads independently, so replica counts may go up and down. Each write is still
        checked against the count that its decision was based on.
      runbook_url: RUNBOOK_URL#autoscaleseveralleaders

  - alert: AutoscaleReconcileErrors
    expr: |-
      (
        sum by (namespace, job, service, controller) (rate(controller_runtime_reconcile_errors_total[5m]))
        / sum by (namespace, job, service, controller) (rate(controller_runtime_reconcile_total[5m]))
      ) > 0.1
      and on (namespace, job, service) autoscale_leader
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: '{{ $value | humanizePercentage }} of the reconciles of {{ $labels.controller }} by the operator in {{ $labels.namespace }} fail.'
      description: >-
        Failed reconciles are retried with backoff. The leader's log names the objects and the errors.
      runbook_url: RUNBOOK_URL#autoscalereconcileerrors

  - alert: AutoscaleDecisionLagHigh
    expr: |-
      histogram_quantile(0.99,
        sum by (namespace, job, service, le) (rate(autoscale_decision_lag_seconds_bucket[5m]))
      ) > 2
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: Decisions of the operator in {{ $labels.namespace }} come {{ $value | humanizeDuration }} after their samples.
      description: >-
        This is the 99th percentile of the time from a sample to its decision, which should stay below 2
        seconds. Scale-ups are delayed by the same amount.
      runbook_url: RUNBOOK_URL#autoscaledecisionlaghigh

  - alert: AutoscaleCertificateExpiring
    expr: |-
      min by (namespace, pod, instance) (autoscale_serving_certificate_not_after_timestamp_seconds)
        - time() < 7 * 86400
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: The serving certificate of {{ $labels.instance }} in {{ $labels.namespace }}, or one of its CAs, expires in {{ $value | humanizeDuration }}.
      description: >-
        It should have been renewed by now. When it expires, the API server can no longer call this replica's
        webhooks. If that affects every replica, AutoScalers and MetricProfiles cannot be created or changed.
      runbook_url: RUNBOOK_URL#autoscalecertificateexpiring

- name: autoscale-replicas
  rules:
  # A workload at 0 has no pods to report metrics. If the metric that wakes an idle workload fails,
  # the operator starts a pod, and these two alerts apply again.
  - alert: AutoscaleNoUsableMetric
    expr: |-
      (
        max by (namespace, exported_namespace, autoscaler) (autoscale_condition{type="MetricsAvailable"}) == 0
        unless on (namespace, exported_namespace, autoscaler) autoscale_recommended_replicas
      )
      and on (namespace, exported_namespace, autoscaler) autoscale_autoscaler_info{mode="Active"}
      unless on (namespace, exported_namespace, autoscaler) autoscale_target_replicas == 0
    for: 10m
    labels:
      severity: critical
    annotations:
      summary: AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} has no usable metric.
      description: >-
        The replica count no longer follows the load. It stays as it is, or is raised to
        spec.fallback.floorReplicas if that is set.
      runbook_url: RUNBOOK_URL#autoscalenousablemetric

  - alert: AutoscaleMetricsInvalid
    expr: |-
      (
        max by (namespace, exported_namespace, autoscaler) (autoscale_condition{type="MetricsAvailable"}) == 0
        and on (namespace, exported_namespace, autoscaler) autoscale_recommended_replicas
      )
      and on (namespace, exported_namespace, autoscaler) autoscale_autoscaler_info{mode="Active"}
      unless on (namespace, exported_namespace, autoscaler) autoscale_target_replicas == 0
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: A metric of AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} is not valid.
      description: >-
        The other metrics can still scale the workload up, but it is not scaled down until all metrics are
        valid again.
      runbook_url: RUNBOOK_URL#autoscalemetricsinvalid

  # A metric that never has a first sample is neither valid nor invalid, so the two alerts above miss it.
  # Pods that are all starting cannot have one yet.
  - alert: AutoscaleCountFrozen
    expr: |-
      max by (namespace, exported_namespace, autoscaler) (autoscale_condition{type="MetricsAvailable"}) == -1
      and on (namespace, exported_namespace, autoscaler) autoscale_condition{type="TargetAvailable"} == 1
      and on (namespace, exported_namespace, autoscaler) autoscale_condition{type="AbleToScale"} != 0
      and on (namespace, exported_namespace, autoscaler) autoscale_autoscaler_info{mode="Active"}
      unless on (namespace, exported_namespace, autoscaler) (autoscale_ready_replicas == 0 and autoscale_target_replicas > 0)
    for: 10m
    labels:
      severity: critical
    annotations:
      summary: AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} is still waiting for the first sample of a metric.
      description: >-
        The replica count does not follow that metric, and is not scaled down. The MetricsAvailable
        condition names the metric.
      runbook_url: RUNBOOK_URL#autoscalecountfrozen

  # TargetAvailable is True while a workload is idle.
  - alert: AutoscaleWorkloadStopped
    expr: |-
      max by (namespace, exported_namespace, autoscaler) (autoscale_target_replicas) == 0
      and on (namespace, exported_namespace, autoscaler) autoscale_condition{type="TargetAvailable"} == 0
      and on (namespace, exported_namespace, autoscaler) (autoscale_min_replicas == 0 or autoscale_target_stopped_by_update)
      and on (namespace, exported_namespace, autoscaler) autoscale_autoscaler_info{mode="Active"}
      unless on (namespace, exported_namespace, autoscaler) autoscale_target_stopped_by_manager{manager=~""}
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: The workload of AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} is stopped, and does not wake when there is work.
      description: >-
        It is not idle: someone else scaled it to 0, possibly a deploy with replicas: 0. Scale it to 1, or
        pause the AutoScaler if it is meant to stay at 0.
      runbook_url: RUNBOOK_URL#autoscaleworkloadstopped

  - alert: AutoscaleAtMaxReplicas
    expr: |-
      (
        max by (namespace, exported_namespace, autoscaler) (autoscale_recommended_replicas)
        > max by (namespace, exported_namespace, autoscaler) (autoscale_max_replicas)
      )
      and on (namespace, exported_namespace, autoscaler) autoscale_autoscaler_info{mode="Active"}
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} would need {{ $value }} replicas, above its maxReplicas.
      description: >-
        The service is short of capacity, because its load exceeds what maxReplicas can handle.
      runbook_url: RUNBOOK_URL#autoscaleatmaxreplicas

  - alert: AutoscaleScaleForbidden
    expr: |-
      sum by (namespace, job, service) (autoscale_autoscalers{type="AbleToScale", status="False", reason="Forbidden"}) > 0
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: The operator in {{ $labels.namespace }} lacks a permission for {{ $value }} AutoScalers.
      description: >-
        The API server rejects the operator's requests with 403, so these replica counts stay as they are. The
        AbleToScale condition names the rejected request.
      runbook_url: RUNBOOK_URL#autoscalescaleforbidden

  - alert: AutoscaleScaleWritesFail
    expr: |-
      sum by (namespace, job, service, reason) (
        autoscale_autoscalers{type="AbleToScale", status="False", reason=~"ScaleFailed|ScaleConflict|EvaluationFailed"}
      ) > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The operator in {{ $labels.namespace }} cannot write the replica counts of {{ $value }} AutoScalers ({{ $labels.reason }}).
      description: >-
        The counts stay as they are while the writes are retried. The AbleToScale condition quotes the API
        server's error.
      runbook_url: RUNBOOK_URL#autoscalescalewritesfail

  - alert: AutoscaleContended
    expr: max by (namespace, exported_namespace, autoscaler) (autoscale_contention_changes) >= 3
    for: 1m
    labels:
      severity: warning
    annotations:
      summary: Another writer has changed the replica count of AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }}, {{ $value }} times in a row.
      description: >-
        The operator restores a lowered count within 15 seconds. The AbleToScale condition names the
        other writer's field manager.
      runbook_url: RUNBOOK_URL#autoscalecontended

  - alert: AutoscaleBindingOrphaned
    expr: |-
      group by (namespace, exported_namespace, autoscaler, deployment) (autoscale_autoscaler_info{mode!="DryRun"})
      unless on (namespace, exported_namespace, autoscaler) autoscale_target_replicas
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} has no workload to scale.
      description: >-
        Its target {{ $labels.deployment }} does not exist or cannot be read. The AutoScaler keeps its claim,
        so no other AutoScaler can target that workload.
      runbook_url: RUNBOOK_URL#autoscalebindingorphaned

  - alert: AutoscaleBindingPending
    expr: |-
      max by (namespace, exported_namespace, autoscaler) (autoscale_condition{type="Bound"}) != 1
      and on (namespace, exported_namespace, autoscaler) autoscale_autoscaler_info{mode="Active"}
      and on (namespace, exported_namespace, autoscaler) autoscale_target_replicas
    for: 30m
    labels:
      severity: warning
    annotations:
      summary: AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} does not own its workload's replica count.
      description: >-
        Another AutoScaler, an HPA or another replica manager owns the count, or the claim cannot be
        confirmed. This AutoScaler only makes recommendations.
      runbook_url: RUNBOOK_URL#autoscalebindingpending

  - alert: AutoscaleInvalidSpec
    expr: |-
      sum by (namespace, job, service) (autoscale_autoscalers{type="Ready", status="False", reason="InvalidSpec"}) > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: '{{ $value }} AutoScalers of the operator in {{ $labels.namespace }} have an invalid spec.'
      description: >-
        They were stored while admission was off, and are not evaluated until their spec is corrected. The
        Ready condition lists the invalid fields.
      runbook_url: RUNBOOK_URL#autoscaleinvalidspec

  # A healthy rollout lacks Ready pods from start to end, so a condition has to report a problem too.
  - alert: AutoscaleReadyLag
    expr: |-
      (
        max by (namespace, exported_namespace, autoscaler) (autoscale_target_replicas)
        - max by (namespace, exported_namespace, autoscaler) (autoscale_ready_replicas)
      ) > 0
      and on (namespace, exported_namespace, autoscaler) autoscale_condition{type="ScalingEffective"} == 0
      and on (namespace, exported_namespace, autoscaler) autoscale_autoscaler_info{mode="Active"}
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: '{{ $value }} replicas of AutoScaler {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} are not Ready.'
      description: >-
        The count was set, but the pods are waiting for a node or an image, or are failing their readiness
        probe. A higher count will not help.
      runbook_url: RUNBOOK_URL#autoscalereadylag

  - alert: AutoscaleShadowDiverges
    expr: |-
      abs(max by (namespace, exported_namespace, autoscaler) (autoscale_shadow_divergence_replicas)) > 2
      and
      abs(max by (namespace, exported_namespace, autoscaler) (autoscale_shadow_divergence_replicas))
        / max by (namespace, exported_namespace, autoscaler) (autoscale_target_replicas) > 0.2
    for: 1h
    labels:
      severity: info
    annotations:
      summary: The dry run {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.autoscaler }} is {{ $value }} replicas away from the real count.
      description: >-
        Its count has differed from the workload's for an hour. Find out which count is right before the
        AutoScaler takes over.
      runbook_url: RUNBOOK_URL#autoscaleshadowdiverges

- name: autoscale-metrics
  rules:
  # Errors of a single query are covered by the alerts for its AutoScalers.
  - alert: AutoscaleEndpointErrors
    expr: |-
      sum by (endpoint, exported_endpoint) (rate(autoscale_queries_total{reason!~"Answered|QueryRejected"}[5m]))
      / sum by (endpoint, exported_endpoint) (rate(autoscale_queries_total[5m])) > 0.1
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: '{{ $value | humanizePercentage }} of the queries to the endpoint {{ or $labels.exported_endpoint $labels.endpoint }} are failing.'
      description: >-
        The AutoScalers that use this endpoint hold their counts once their last samples are too old.
      runbook_url: RUNBOOK_URL#autoscaleendpointerrors

  - alert: AutoscaleSamplesOld
    expr: |-
      sum by (profile) (
        rate(autoscale_metric_samples_total{reason=~"StaleSample|StaleSource|FreshnessUnknown|FutureSample"}[10m])
      )
      / sum by (profile) (rate(autoscale_metric_samples_total[10m])) > 0.1
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: '{{ $value | humanizePercentage }} of the samples of MetricProfile {{ $labels.profile }} are too old.'
      description: >-
        The metric's source is not being scraped, its recording rules are late, or a clock is wrong. Such
        samples can only be used to scale up.
      runbook_url: RUNBOOK_URL#autoscalesamplesold

- name: autoscale-admission
  rules:
  # These two counters exist only if the API server is scraped. They include the operator's probes,
  # so the last line keeps one or two lost probes from paging anyone.
  - alert: AutoscaleAdmissionFailing
    expr: |-
      (
        sum by (name) (
          increase(apiserver_admission_webhook_rejection_count{name=~"(.+\\.)?autoscale\\.example\\.com", error_type!="no_error"}[10m])
        ) > 0
        or
        sum by (name) (
          increase(apiserver_admission_webhook_fail_open_count{name=~"(.+\\.)?autoscale\\.example\\.com"}[10m])
        ) > 0
      )
      unless on () (max(avg_over_time(autoscale_webhook_unreachable[15m])) > 0 < 0.15)
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: The API server cannot call the webhook {{ $labels.name }}.
      description: >-
        Requests that create or change an AutoScaler or a MetricProfile fail, or are admitted unchecked if
        webhook.failurePolicy is Ignore. Workloads and HPAs do not depend on the webhook.
      runbook_url: RUNBOOK_URL#autoscaleadmissionfailing

  - alert: AutoscaleWebhookUnreachable
    expr: max by (namespace, job, service) (avg_over_time(autoscale_webhook_unreachable[5m])) > 0.1
    for: 10m
    labels:
      severity: critical
    annotations:
      summary: The API server cannot reach the webhooks of the operator in {{ $labels.namespace }}.
      description: >-
        The operator's own probes keep failing. Scaling and pausing still work, but deploys that change an
        AutoScaler fail, and so does resuming one, unless webhook.failurePolicy is Ignore.
      runbook_url: RUNBOOK_URL#autoscalewebhookunreachable

  - alert: AutoscaleGuardOutdated
    expr: max by (namespace, job, service) (autoscale_guard_outdated) == 1
    for: 1h
    labels:
      severity: warning
    annotations:
      summary: The guard of the operator in {{ $labels.namespace }} was installed for an older Kubernetes.
      description: >-
        The cluster can now keep replica counts during deploys, but the guard still lets deploys change them.
        Run helm upgrade with the same values.
      runbook_url: RUNBOOK_URL#autoscaleguardoutdated
