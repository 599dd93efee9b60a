# The chart's MetricProfiles by name, for the metrics of kube-prometheus-stack. The chart adds the
# endpoint, and inserts metricProfiles.labelMatchers after each namespace=$namespace. The kubectl
# plugin embeds this file too.
#
# perPod.query drives live scaling. It reads neither $target nor kube-state-metrics, so one query
# serves a whole namespace. In those that read cAdvisor:
#   - topk keeps the newest series of each container. The others are duplicates from a second
#     scrape, or belong to a container that has since been restarted.
#   - cAdvisor sets its own timestamps, so Prometheus can return a series for five minutes after
#     it ended. A container has ended if it is 30 s behind its pod. The label
#     autoscale_sample_time tells the operator the age of the rest, so that an old sample, as from
#     a node whose clock is behind, can add replicas but not remove any.
#   - A container with a single sample has no rate yet. -Inf then removes its whole pod.
#
# query is the total for the forecast and for replay, and freshness guards it.
#   - pod!="<others>" excludes nothing. To read history, the operator replaces it with a matcher
#     for the names of the workload's pods.
#   - A Deployment or a Rollout owns its pods through ReplicaSets, and a StatefulSet owns them
#     directly. The branch for direct owners matches no series of a Deployment, so it reads none.
#   - In a percentage, the requests are those of the containers and native sidecars that have
#     one. kube-state-metrics does not export pod-level requests.
#   - A starting pod's CPU counts once it has been Ready, or after five minutes, because an
#     overloaded pod is not Ready either.
cpu:
  semantics: Total
  allowedNamespaces: ["*"]
  targetKinds: ["*"]
  requireNamespaceMatcher: true
  perPod:
    resource: cpu
    relativeToRequest: true
    query: &cpuPerPod |
      sum by (pod) (
        (
          irate(container_cpu_usage_seconds_total{namespace=$namespace, container!="", container!="POD"}[3m])
          or container_cpu_usage_seconds_total{namespace=$namespace, container!="", container!="POD"} - Inf
        )
        and topk by (pod, container) (1,
          timestamp(container_cpu_usage_seconds_total{namespace=$namespace, container!="", container!="POD"})
          >= on (pod) group_left ()
          max by (pod) (timestamp(container_cpu_usage_seconds_total{namespace=$namespace, container!="", container!="POD"})) - 30
        )
      )
      * on (pod) group_left (autoscale_sample_time) count_values by (pod) ("autoscale_sample_time",
        max by (pod) (timestamp(container_cpu_usage_seconds_total{namespace=$namespace, container!="", container!="POD"}))
      ) >= 0
  query: |
    100 * sum(
      sum by (pod) (max by (pod, container) (irate(container_cpu_usage_seconds_total{namespace=$namespace, pod!="<others>", container!="", container!="POD"}[3m])))
      / sum by (pod) (max by (pod, container) (
        kube_pod_container_resource_requests{namespace=$namespace, pod!="<others>", resource="cpu"}
        or (
          kube_pod_init_container_resource_requests{namespace=$namespace, pod!="<others>", resource="cpu"}
          and on (pod, container) kube_pod_init_container_info{namespace=$namespace, pod!="<others>", restart_policy="Always"}
        )
      ))
      and on (pod) (
        max_over_time(kube_pod_status_ready{namespace=$namespace, pod!="<others>", condition="true"}[5m]) == 1
        or kube_pod_start_time{namespace=$namespace, pod!="<others>"} < time() - 300
      )
      and on (pod) (
        label_replace(kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
        and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
        or kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind=$target_kind, owner_name=$target}
      )
    )
  # The share of the running pods that have the metric. A new pod has a minute for its first
  # sample, or every scale-up would lower the share.
  freshness: &cpuFreshness
    minHealthyShare: "0.9"
    query: |
      avg(
        (
          group by (pod) (container_cpu_usage_seconds_total{namespace=$namespace, container!=""})
          or 0 * group by (pod) (
            kube_pod_status_phase{namespace=$namespace, phase="Running"} == 1
            and on (pod) kube_pod_start_time{namespace=$namespace} < time() - 60
          )
        )
        and on (pod) (
          label_replace(kube_pod_owner{namespace=$namespace, owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
          and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
          or kube_pod_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
        )
      )

cpu-cores:
  semantics: Total
  allowedNamespaces: ["*"]
  targetKinds: ["*"]
  requireNamespaceMatcher: true
  perPod:
    resource: cpu
    query: *cpuPerPod
  query: |
    sum(
      max by (pod, container) (irate(container_cpu_usage_seconds_total{namespace=$namespace, pod!="<others>", container!="", container!="POD"}[3m]))
      and on (pod) (
        max_over_time(kube_pod_status_ready{namespace=$namespace, pod!="<others>", condition="true"}[5m]) == 1
        or kube_pod_start_time{namespace=$namespace, pod!="<others>"} < time() - 300
      )
      and on (pod) (
        label_replace(kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
        and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
        or kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind=$target_kind, owner_name=$target}
      )
    )
  freshness: *cpuFreshness

memory:
  semantics: Total
  allowedNamespaces: ["*"]
  targetKinds: ["*"]
  requireNamespaceMatcher: true
  perPod:
    resource: memory
    relativeToRequest: true
    query: &memoryPerPod |
      sum by (pod) (
        container_memory_working_set_bytes{namespace=$namespace, container!="", container!="POD"}
        and topk by (pod, container) (1,
          timestamp(container_memory_working_set_bytes{namespace=$namespace, container!="", container!="POD"})
          >= on (pod) group_left ()
          max by (pod) (timestamp(container_memory_working_set_bytes{namespace=$namespace, container!="", container!="POD"})) - 30
        )
      )
      * on (pod) group_left (autoscale_sample_time) count_values by (pod) ("autoscale_sample_time",
        max by (pod) (timestamp(container_memory_working_set_bytes{namespace=$namespace, container!="", container!="POD"}))
      )
  query: |
    100 * sum(
      sum by (pod) (max by (pod, container) (container_memory_working_set_bytes{namespace=$namespace, pod!="<others>", container!="", container!="POD"}))
      / sum by (pod) (max by (pod, container) (
        kube_pod_container_resource_requests{namespace=$namespace, pod!="<others>", resource="memory"}
        or (
          kube_pod_init_container_resource_requests{namespace=$namespace, pod!="<others>", resource="memory"}
          and on (pod, container) kube_pod_init_container_info{namespace=$namespace, pod!="<others>", restart_policy="Always"}
        )
      ))
      and on (pod) (
        label_replace(kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
        and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
        or kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind=$target_kind, owner_name=$target}
      )
    )
  freshness: &memoryFreshness
    minHealthyShare: "0.9"
    query: |
      avg(
        (
          group by (pod) (container_memory_working_set_bytes{namespace=$namespace, container!=""})
          or 0 * group by (pod) (
            kube_pod_status_phase{namespace=$namespace, phase="Running"} == 1
            and on (pod) kube_pod_start_time{namespace=$namespace} < time() - 60
          )
        )
        and on (pod) (
          label_replace(kube_pod_owner{namespace=$namespace, owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
          and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
          or kube_pod_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
        )
      )

memory-bytes:
  semantics: Total
  allowedNamespaces: ["*"]
  targetKinds: ["*"]
  requireNamespaceMatcher: true
  perPod:
    resource: memory
    query: *memoryPerPod
  query: |
    sum(
      max by (pod, container) (container_memory_working_set_bytes{namespace=$namespace, pod!="<others>", container!="", container!="POD"})
      and on (pod) (
        label_replace(kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
        and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
        or kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind=$target_kind, owner_name=$target}
      )
    )
  freshness: *memoryFreshness

# A counter of completed requests cannot exceed what the pods serve; see docs/tasks/surges.md.
# A container that is scraped twice, through two Services or by two Prometheus replicas, counts once.
http-requests:
  semantics: Total
  allowedNamespaces: ["*"]
  targetKinds: ["*"]
  requireNamespaceMatcher: true
  parameters:
    - name: metric
      pattern: http_[a-z_]+_(total|count)
      default: http_requests_total
  perPod:
    # irate ignores that a series has ended, and the plain selector does not.
    query: |
      sum by (pod) (
        max by (pod, container) (
          sum by (pod, container, instance, job, service, prometheus_replica) (
            irate({__name__=$metric, namespace=$namespace, pod!=""}[3m])
            and {__name__=$metric, namespace=$namespace, pod!=""}
          )
        )
      )
  query: |
    sum(
      max by (pod, container) (
        sum by (pod, container, instance, job, service, prometheus_replica) (
          irate({__name__=$metric, namespace=$namespace, pod!="<others>"}[3m])
        )
      )
      and on (pod) (
        label_replace(kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
        and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
        or kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind=$target_kind, owner_name=$target}
      )
    )
  freshness:
    minHealthyShare: "0.9"
    query: |
      avg(
        up{namespace=$namespace} and on (job) {__name__=$metric, namespace=$namespace}
        and on (pod) (
          max_over_time(kube_pod_status_ready{namespace=$namespace, condition="true"}[5m]) == 1
          or kube_pod_start_time{namespace=$namespace} < time() - 300
        )
        and on (pod) (
          label_replace(kube_pod_owner{namespace=$namespace, owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
          and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
          or kube_pod_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
        )
      )
