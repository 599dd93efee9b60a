# Recorded by TestUpgrade from the operator of 0ed7fc17. Do not edit or regenerate.
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: busy-pods
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_busy-pods)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-0-0
  spec:
    allowedNamespaces:
    - case-0
    arrivalRateQuery: sum(rate(arrived_total{namespace=$namespace, queue=$target}[5m]))
    clearanceSeconds: 300
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(queue_length{namespace=$namespace, queue=$target})
    semantics: Backlog
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-1-0
  spec:
    allowedNamespaces:
    - case-1
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-10-0
  spec:
    allowedNamespaces:
    - case-10
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-11-0
  spec:
    allowedNamespaces:
    - case-11
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-12-0
  spec:
    allowedNamespaces:
    - case-12
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-13-0
  spec:
    allowedNamespaces:
    - case-13
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-14-0
  spec:
    allowedNamespaces:
    - case-14
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-15-0
  spec:
    allowedNamespaces:
    - case-15
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-16-0
  spec:
    allowedNamespaces:
    - case-16
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-17-0
  spec:
    allowedNamespaces:
    - case-17
    endpoint: main
    freshness:
      maxAgeSeconds: 90
      query: max(time() - timestamp(http_requests_total{namespace=$namespace, deployment=$target}))
    maxRangeSeconds: 3600
    onEmpty: Zero
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-18-0
  spec:
    allowedNamespaces:
    - case-18
    endpoint: main
    freshness:
      minHealthyShare: "0.8"
      query: avg(up{namespace=$namespace})
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-20-0
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-21-0
  spec:
    allowedNamespaces:
    - case-21
    endpoint: main
    maxRangeSeconds: 3600
    onEmpty: Zero
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-22-0
  spec:
    allowedNamespaces:
    - case-22
    budget: 600
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(usage{namespace=$namespace, deployment=$target})
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-23-0
  spec:
    allowedNamespaces:
    - case-23
    endpoint: main
    freshness:
      maxAgeSeconds: 1
      query: vector(0)
    maxRangeSeconds: 1
    maxResponseBytes: 1024
    onEmpty: Invalid
    parameters:
    - default: b
      name: a
      values:
      - b
    query: sum(queue_length{namespace=$namespace, queue=$a})
    requireNamespaceMatcher: true
    semantics: Total
    series: Single
    timeoutSeconds: 1
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-24-0
  spec:
    allowedNamespaces:
    - '*'
    - aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    endpoint: main
    freshness:
      minHealthyShare: "1.000000"
      query: vector(1)
    maxRangeSeconds: 2592000
    maxResponseBytes: 67108864
    query: max_over_time(sum(rate(http_requests_total{namespace=$namespace}[5d]))[20d:1h]
      offset 5d)
    requireNamespaceMatcher: true
    semantics: Total
    timeoutSeconds: 60
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-25-0
  spec:
    allowedNamespaces:
    - case-25
    endpoint: main
    maxRangeSeconds: 3600
    maxSeries: 100000
    query: sum by (namespace, deployment) (rate(http_requests_total[1m]))
    semantics: Total
    series: PerTarget
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-26-0
  spec:
    allowedNamespaces:
    - case-26
    endpoint: main
    maxRangeSeconds: 3600
    maxSeries: 1
    query: sum by (namespace, deployment) (rate(http_requests_total[1m]))
    semantics: Total
    series: PerTarget
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-27-0
  spec:
    allowedNamespaces:
    - case-27
    endpoint: main
    maxRangeSeconds: 3600
    query: sum by (ns, app) (rate(http_requests_total[1m]))
    semantics: Total
    series: PerTarget
    seriesLabels:
      namespace: ns
      target: app
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-28-0
  spec:
    allowedNamespaces:
    - case-28
    endpoint: main
    maxRangeSeconds: 3600
    maxResponseBytes: 4194304
    maxSeries: 2000
    query: sum by (namespace, deployment) (rate(http_requests_total[1m]))
    semantics: Total
    series: PerTarget
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-29-0
  spec:
    allowedNamespaces:
    - case-29
    endpoint: main
    maxRangeSeconds: 3600
    query: |
      # All requests, whatever their result; it's per second.
      sum(
        rate(http_requests_total{namespace=$namespace, deployment=$target}[1m])
      ) or vector(0)
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-3-0
  spec:
    allowedNamespaces:
    - case-3
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-30-0
  spec:
    allowedNamespaces:
    - case-30
    endpoint: main
    maxRangeSeconds: 3600
    perPod:
      query: sum by (pod) (usage{namespace=$namespace})
      relativeToRequest: true
      resource: cpu
      windowSeconds: 60
    query: sum(usage{namespace=$namespace, deployment=$target})
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-31-0
  spec:
    allowedNamespaces:
    - case-31
    endpoint: main
    maxRangeSeconds: 3600
    query: scalar(sum(up))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-32-0
  spec:
    allowedNamespaces:
    - case-32
    endpoint: main
    maxRangeSeconds: 3600
    query: max_over_time(sum(rate(http_requests_total{namespace=$namespace}[20m] offset
      10m))[30m:1m])
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-33-0
  spec:
    allowedNamespaces:
    - case-33
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(info(rate(http_requests_total{namespace=$namespace}[1m])))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-34-0
  spec:
    allowedNamespaces:
    - case-34
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(a{namespace=$namespace, pod=~"web-[a-z0-9]{5,10}$"}[1m])) / scalar(sum(b{namespace=$namespace}))
    requireNamespaceMatcher: true
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-35-0
  spec:
    allowedNamespaces:
    - case-35
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-36-0
  spec:
    allowedNamespaces:
    - case-36
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-37-0
  spec:
    allowedNamespaces:
    - case-37
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-38-0
  spec:
    allowedNamespaces:
    - case-38
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-39-0
  spec:
    allowedNamespaces:
    - case-39
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-4-0
  spec:
    allowedNamespaces:
    - case-4
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-40-0
  spec:
    allowedNamespaces:
    - case-40
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-41-0
  spec:
    allowedNamespaces:
    - case-41
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-42-0
  spec:
    allowedNamespaces:
    - case-42
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-43-0
  spec:
    allowedNamespaces:
    - case-43
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-44-0
  spec:
    allowedNamespaces:
    - case-44
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-46-0
  spec:
    allowedNamespaces:
    - case-46
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-47-0
  spec:
    allowedNamespaces:
    - case-47
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-48-0
  spec:
    allowedNamespaces:
    - case-48
    endpoint: main
    maxRangeSeconds: 3600
    query: avg(cpu_busy{namespace=$namespace, deployment=$target})
    semantics: PerReplicaAverage
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-49-0
  spec:
    allowedNamespaces:
    - case-49
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-5-0
  spec:
    allowedNamespaces:
    - case-5
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-50-0
  spec:
    allowedNamespaces:
    - case-50
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-51-0
  spec:
    allowedNamespaces:
    - case-51
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-52-0
  spec:
    allowedNamespaces:
    - case-52
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-53-0
  spec:
    allowedNamespaces:
    - case-53
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-54-0
  spec:
    allowedNamespaces:
    - case-54
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-55-0
  spec:
    allowedNamespaces:
    - case-55
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-56-0
  spec:
    allowedNamespaces:
    - case-56
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-57-0
  spec:
    allowedNamespaces:
    - case-57
    endpoint: main
    maxRangeSeconds: 3600
    parameters:
    - name: queue
      pattern: '[a-z]+(-[a-z]+)*'
    - default: silver
      name: tier
      values:
      - gold
      - silver
    - default: "0"
      name: shard
      pattern: '[0-9]{1,3}'
    query: sum(queue_length{namespace=$namespace, queue=$queue, tier=$tier, shard=$shard})
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-58-0
  spec:
    allowedNamespaces:
    - case-58
    endpoint: main
    maxRangeSeconds: 3600
    parameters:
    - name: queue
      pattern: '[a-z]+(-[a-z]+)*'
    - default: silver
      name: tier
      values:
      - gold
      - silver
    - default: "0"
      name: shard
      pattern: '[0-9]{1,3}'
    query: sum(queue_length{namespace=$namespace, queue=$queue, tier=$tier, shard=$shard})
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-59-0
  spec:
    allowedNamespaces:
    - case-59
    endpoint: main
    maxRangeSeconds: 3600
    parameters:
    - name: queue
      pattern: '[a-z]+'
    - default: gold
      name: tier
      values:
      - gold
      - silver
    - default: "0"
      name: shard
      pattern: '[0-9]+'
    query: sum(queue_length{namespace=$namespace, queue=$queue, tier=$tier, shard=$shard})
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-6-0
  spec:
    allowedNamespaces:
    - case-6
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-60-0
  spec:
    allowedNamespaces:
    - case-60
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-61-0
  spec:
    allowedNamespaces:
    - case-61
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-62-0
  spec:
    allowedNamespaces:
    - case-62
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-63-0
  spec:
    allowedNamespaces:
    - case-63
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-64-0
  spec:
    allowedNamespaces:
    - case-64
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-65-0
  spec:
    allowedNamespaces:
    - case-65
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-66-0
  spec:
    allowedNamespaces:
    - case-66
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-67-0
  spec:
    allowedNamespaces:
    - case-67
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-68-0
  spec:
    allowedNamespaces:
    - case-68
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-69-0
  spec:
    allowedNamespaces:
    - case-69
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-7-0
  spec:
    allowedNamespaces:
    - case-7
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-70-0
  spec:
    allowedNamespaces:
    - case-70
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-71-0
  spec:
    allowedNamespaces:
    - case-71
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-72-0
  spec:
    allowedNamespaces:
    - case-72
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-73-0
  spec:
    allowedNamespaces:
    - case-73
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-8-0
  spec:
    allowedNamespaces:
    - case-8
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-9-0
  spec:
    allowedNamespaces:
    - case-9
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    annotations:
      autoscale.example.com/chart-checksum: d922db1f9e65726b0702918f7300f36b03c9b00a8eb039a37e7fb9d69c726a89
      helm.sh/hook: post-install,post-upgrade,post-rollback
      helm.sh/resource-policy: keep
      meta.helm.sh/release-name: autoscale-operator
      meta.helm.sh/release-namespace: autoscale-operator-system
    labels:
      app.kubernetes.io/instance: autoscale-operator
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: autoscale-operator
      app.kubernetes.io/version: v0.5.0
      helm.sh/chart: autoscale-operator-0.5.0
    name: cpu
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    freshness:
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
    maxRangeSeconds: 3600
    parameters:
    - default: Deployment
      name: target_kind
      values:
      - Deployment
    perPod:
      query: |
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
      relativeToRequest: true
      resource: cpu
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
    requireNamespaceMatcher: true
    semantics: Total
    targetKinds:
    - '*'
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    annotations:
      autoscale.example.com/chart-checksum: 608062abf8673b3113b9d12ccb63cf756101c7ab5a7457ed5328782e3bd6ac0d
      helm.sh/hook: post-install,post-upgrade,post-rollback
      helm.sh/resource-policy: keep
      meta.helm.sh/release-name: autoscale-operator
      meta.helm.sh/release-namespace: autoscale-operator-system
    labels:
      app.kubernetes.io/instance: autoscale-operator
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: autoscale-operator
      app.kubernetes.io/version: v0.5.0
      helm.sh/chart: autoscale-operator-0.5.0
    name: cpu-cores
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    freshness:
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
    maxRangeSeconds: 3600
    parameters:
    - default: Deployment
      name: target_kind
      values:
      - Deployment
    perPod:
      query: |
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
      resource: cpu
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
    requireNamespaceMatcher: true
    semantics: Total
    targetKinds:
    - '*'
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: falling
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_falling)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: growing
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_growing)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    annotations:
      autoscale.example.com/chart-checksum: 433d2325f027131cc1c54554ba3ed954ea4aad10c83fcc5e8ee4ce13816f3317
      helm.sh/hook: post-install,post-upgrade,post-rollback
      helm.sh/resource-policy: keep
      meta.helm.sh/release-name: autoscale-operator
      meta.helm.sh/release-namespace: autoscale-operator-system
    labels:
      app.kubernetes.io/instance: autoscale-operator
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: autoscale-operator
      app.kubernetes.io/version: v0.5.0
      helm.sh/chart: autoscale-operator-0.5.0
    name: http-requests
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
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
    maxRangeSeconds: 3600
    parameters:
    - default: http_requests_total
      name: metric
      pattern: http_[a-z_]+_(total|count)
    - default: Deployment
      name: target_kind
      values:
      - Deployment
    perPod:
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
    requireNamespaceMatcher: true
    semantics: Total
    targetKinds:
    - '*'
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: idle
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_idle)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: idle-paused
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_idle-paused)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: idle-set
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_idle-set)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: manifest-zero
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_manifest-zero)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    annotations:
      autoscale.example.com/chart-checksum: 230ff685e9ba8b69fd12e2e8c859ba6e5d16fdcf85029816bf45aba960b5e0e5
      helm.sh/hook: post-install,post-upgrade,post-rollback
      helm.sh/resource-policy: keep
      meta.helm.sh/release-name: autoscale-operator
      meta.helm.sh/release-namespace: autoscale-operator-system
    labels:
      app.kubernetes.io/instance: autoscale-operator
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: autoscale-operator
      app.kubernetes.io/version: v0.5.0
      helm.sh/chart: autoscale-operator-0.5.0
    name: memory
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    freshness:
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
    maxRangeSeconds: 3600
    parameters:
    - default: Deployment
      name: target_kind
      values:
      - Deployment
    perPod:
      query: |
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
      relativeToRequest: true
      resource: memory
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
    requireNamespaceMatcher: true
    semantics: Total
    targetKinds:
    - '*'
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    annotations:
      autoscale.example.com/chart-checksum: c638fc7b7be0be60c34e722da6139d1207e8e68a647b1b394e7c9ad7f15789e4
      helm.sh/hook: post-install,post-upgrade,post-rollback
      helm.sh/resource-policy: keep
      meta.helm.sh/release-name: autoscale-operator
      meta.helm.sh/release-namespace: autoscale-operator-system
    labels:
      app.kubernetes.io/instance: autoscale-operator
      app.kubernetes.io/managed-by: Helm
      app.kubernetes.io/name: autoscale-operator
      app.kubernetes.io/version: v0.5.0
      helm.sh/chart: autoscale-operator-0.5.0
    name: memory-bytes
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    freshness:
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
    maxRangeSeconds: 3600
    parameters:
    - default: Deployment
      name: target_kind
      values:
      - Deployment
    perPod:
      query: |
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
      resource: memory
    query: |
      sum(
        max by (pod, container) (container_memory_working_set_bytes{namespace=$namespace, pod!="<others>", container!="", container!="POD"})
        and on (pod) (
          label_replace(kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind="ReplicaSet"}, "replicaset", "$1", "owner_name", "(.+)")
          and on (replicaset) kube_replicaset_owner{namespace=$namespace, owner_kind=$target_kind, owner_name=$target}
          or kube_pod_owner{namespace=$namespace, pod!="<others>", owner_kind=$target_kind, owner_name=$target}
        )
      )
    requireNamespaceMatcher: true
    semantics: Total
    targetKinds:
    - '*'
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: namesake
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_namesake)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: new-metric
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_new-metric)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: new-policy
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_new-policy)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: new-quantity
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_new-quantity)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: old-higher
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_old-higher)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: old-lower
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_old-lower)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: old-paused
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_old-paused)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: old-redeployed
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_old-redeployed)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: paused
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_paused)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: raised
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_raised)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: single-event
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_single-event)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: steady
  spec:
    allowedNamespaces:
    - '*'
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(load_of_steady)
    semantics: Total
    timeoutSeconds: 2
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-1
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      scaleUpMaxStep: 4
      scaleUpRate:
        maxReplicas: 10
        periodSeconds: 300
      scaleUpStabilizationSeconds: 30
      toleranceDown: 50m
      toleranceUp: "0.1"
    claimPolicy: Reject
    fallback:
      afterSeconds: 600
      floorReplicas: 10
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-1-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:32Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:32Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:16Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 2
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:16Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:16Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:16Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: dab77458-7ade-457f-ade3-33eb8644241a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-10
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    fallback:
      afterSeconds: 300
      floorReplicas: 2
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-10-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4584314d-475a-4124-b36e-4a5504681a24
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-11
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    forecast:
      mode: "Off"
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-11-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4be0901f-1812-4e21-869e-1c384c99985b
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-12
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    forecast:
      mode: Observe
      timeZone: Europe/Berlin
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-12-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:37Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:37Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: 'the load of the previous days is unknown: endpoint "main": the result
        type is "vector"; the query must return an instant vector'
      observedGeneration: 1
      reason: UnexpectedResultType
      status: Unknown
      type: ForecastUseful
    desiredReplicas: 4
    forecast:
      days: 0
      errorPercent: 0
      lookaheadSeconds: 165
      replicas: 0
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:37Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:44Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:37Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:37Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: bdac771a-fd47-47ac-8293-5df0f901bd8a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-13
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxBusyWaitSeconds: 0
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-13-0
      name: load
      targetPerReplica: 100
    - busyThreshold: 200m
      name: cpu
      resource:
        name: cpu
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    busy:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:36Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:36Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:37Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 4
      time: "2027-01-01T09:15:39Z"
    lastScaleUp:
      from: 1
      time: "2027-01-01T09:15:37Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:37Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d33dce4f-8685-4759-ae4e-61db9c2b0063
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    generateName: web-
    name: web-xtfsb
    namespace: case-14
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-14-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:37Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:37Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:37Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:38Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:41Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:39Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:39Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 9aec534f-aff6-456d-bdf2-b696a0dd02a9
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: dev-web
    namespace: case-15
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-15-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:40Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:40Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:40Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:42Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:40Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:40Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: bc3dfcab-4600-4922-a088-82d020f39d05
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-16
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-16-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pauseReason: Load test, ask Ada
    paused: true
    pausedUntil: "2099-01-01T06:00:00.5+02:00"
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:40Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:40Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:40Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:40Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 60ac1cd5-7b00-437f-96b1-906d35ab8e3d
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-19
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: nobody-made-this
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 2
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: no metric is usable, and the replica count is raised to the minReplicas
        of the spec or of an active schedule
      observedGeneration: 1
      reason: BelowMinReplicas
      status: "True"
      type: ScalingLimited
    desiredReplicas: 2
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 0
        limited: 0
        name: load
        raw: 0
        reason: ProfileNotFound
        stabilized: 0
        target: "100"
        tolerated: 0
        validity: Invalid
      minReplicas: 2
      result: 2
      rule: BelowMinReplicas
      time: "2027-01-01T09:15:39Z"
    lastScaleUp:
      from: 1
      time: "2027-01-01T09:15:39Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-01T09:15:39Z"
    load: <unknown>/100
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: 6c349d19-e27f-4589-afb3-ae3e704a40f8
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-20
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-20-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:39Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:41Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:43Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:41Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:41Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: bc44ec33-f60d-4e30-8406-c7390dad6a76
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-3
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-3-0
      name: load
      targetPerReplica: 100
    - busyThreshold: 0
      name: cpu
      resource:
        name: cpu
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    busy:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:32Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:34Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 4
      time: "2027-01-01T09:15:36Z"
    lastScaleUp:
      from: 1
      time: "2027-01-01T09:15:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:34Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 1d507ab8-9105-4afc-9bbc-7c371ad8f68a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-35
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-35-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pauseReason: Load test, ask Ada
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:40Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:40Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:40Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:42Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:44Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:42Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:42Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 83cafc0c-b2a9-4a43-81ce-3e40eda29f4b
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-36
  spec:
    behavior:
      scaleDownStabilizationSeconds: 10
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-36-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:41Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:43Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:41Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:41Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e1baf1c8-7052-472e-9686-007522037b63
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-37
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      scaleUpStabilizationSeconds: 10
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-37-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:00Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 2
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:00Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:00Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:00Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:00Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c9ccba31-aed9-41e9-86d7-ddaace969966
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-38
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-38-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 7200
      freeze: ScaleDown
      maxReplicas: 9
      name: morning
      start: 30 7 * * 1-5
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:41Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      freeze: ScaleDown
      maxReplicas: 9
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:43Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      schedules:
      - morning
      time: "2027-01-01T09:15:45Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:43Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:43Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 0c235531-0a34-4963-ae46-8563d0b7b5fe
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-39
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-39-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 7200
      freeze: All
      minReplicas: 9
      name: morning
      start: 30 7 * * 1-5
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: a schedule freezes the replica count
      observedGeneration: 1
      reason: Frozen
      status: "True"
      type: ScalingLimited
    desiredReplicas: 9
    lastDecision:
      current: 1
      freeze: All
      maxReplicas: 20
      metrics:
      - bounded: 9
        limited: 5
        name: load
        raw: 4
        rule: ScaleUpStepLimited
        sampleTime: "2027-01-01T09:15:44Z"
        stabilized: 9
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 9
      result: 1
      rule: Frozen
      schedules:
      - morning
      time: "2027-01-01T09:15:44Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: f726addb-e48a-4e10-9c3e-d77b6c36e25d
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-4
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-4-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-40
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-40-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 7200
      maxReplicas: 1
      name: morning
      start: 30 7 * * 1-5
    targetRef:
      name: web
  status:
    appliedReplicas: 2
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:42Z"
      message: the demand is above the maxReplicas of the spec or of an active schedule,
        so the service is short of capacity
      observedGeneration: 1
      reason: AtMaxReplicas
      status: "True"
      type: ScalingLimited
    desiredReplicas: 2
    lastDecision:
      current: 2
      maxReplicas: 2
      metrics:
      - bounded: 2
        limited: 2
        name: load
        raw: 4
        rule: AtMaxReplicas
        sampleTime: "2027-01-01T09:15:44Z"
        stabilized: 2
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 2
      rule: AtMaxReplicas
      schedules:
      - morning
      time: "2027-01-01T09:15:45Z"
    lastScaleUp:
      from: 1
      time: "2027-01-01T09:15:42Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-01T09:15:42Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 2
    targetUID: 94b93d20-17ec-4a48-8ca3-0fae9d6839ed
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-41
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-41-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 7200
      maxReplicas: 20
      name: morning
      start: 30 7 * * 1-5
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:44Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      schedules:
      - morning
      time: "2027-01-01T09:15:46Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:44Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:44Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6c5b5e06-75b0-4a5f-8524-5ebc56540e1e
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-42
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-42-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 7200
      minReplicas: 2
      name: morning
      start: 30 7 * * 1-5
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:44Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      schedules:
      - morning
      time: "2027-01-01T09:15:46Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:44Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:44Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 28ebe295-c131-4b1b-9eba-04e2614e2db0
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-43
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-43-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 7200
      minReplicas: 30
      name: morning
      start: 30 7 * * 1-5
    targetRef:
      name: web
  status:
    appliedReplicas: 30
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:43Z"
      message: the demand is below the minReplicas of the spec or of an active schedule
      observedGeneration: 1
      reason: AtMinReplicas
      status: "True"
      type: ScalingLimited
    desiredReplicas: 30
    lastDecision:
      current: 20
      maxReplicas: 30
      metrics:
      - bounded: 30
        limited: 30
        name: load
        raw: 4
        rule: AtMinReplicas
        sampleTime: "2027-01-01T09:16:16Z"
        stabilized: 30
        target: "100"
        tolerated: 4
        validity: Valid
        value: "20"
      minReplicas: 30
      result: 30
      rule: AtMinReplicas
      schedules:
      - morning
      time: "2027-01-01T09:16:29Z"
    lastScaleUp:
      from: 20
      time: "2027-01-01T09:16:29Z"
      to: 30
    lastSuccessfulScaleTime: "2027-01-01T09:16:29Z"
    load: 20/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 30
    targetUID: 4d069817-a081-4bef-ae9c-bbb5ff40bed3
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-44
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-44-0
      name: load
      targetPerReplica: 100m
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 20
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the demand is above the maxReplicas of the spec or of an active schedule,
        so the service is short of capacity
      observedGeneration: 1
      reason: AtMaxReplicas
      status: "True"
      type: ScalingLimited
    desiredReplicas: 20
    lastDecision:
      current: 12
      maxReplicas: 20
      metrics:
      - bounded: 20
        limited: 20
        name: load
        raw: 4000
        rule: AtMaxReplicas
        sampleTime: "2027-01-01T09:16:03Z"
        stabilized: 20
        target: 100m
        tolerated: 4000
        validity: Valid
        value: "33.3"
      minReplicas: 2
      result: 20
      rule: AtMaxReplicas
      time: "2027-01-01T09:16:16Z"
    lastScaleUp:
      from: 12
      time: "2027-01-01T09:16:16Z"
      to: 20
    lastSuccessfulScaleTime: "2027-01-01T09:16:16Z"
    load: 33.3/100m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4000
    targetReplicas: 20
    targetUID: f6dafc78-0020-4742-9816-0a4622bc7c69
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-45
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - name: cpu
      resource:
        name: cpu
        target:
          averageUtilization: 83
          type: Utilization
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:44Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 1
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 83%
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 1
      rule: AllMetricsInvalid
      time: "2027-01-01T09:15:46Z"
    load: <unknown>/83%
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 93222f0c-acd6-4334-889e-1928d1ab8609
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-46
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Wait
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-46-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:47Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:47Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 03f39d72-3809-49e6-8383-7fa29ea4bb3a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: holder
    namespace: case-47
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 10
    metrics:
    - metricProfileRef: case-47-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 10
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:47Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-01T09:15:49Z"
    lastScaleUp:
      from: 1
      time: "2027-01-01T09:15:47Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:47Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c358721c-1e36-4e78-aa67-9ece439d66c4
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-47
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Wait
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-47-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:45Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:57Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:57Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c358721c-1e36-4e78-aa67-9ece439d66c4
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-49
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-49-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    paused: true
    pausedUntil: "2020-01-01T06:00:00Z"
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:47Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:49Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:47Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:47Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: b00a2950-3ffb-4230-9ebc-48f01f5a23c9
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-5
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-5-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: 40551aea-b04a-4a37-9203-cd1c95878f3a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-50
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-50-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pausedUntil: "2099-01-01T06:00:00Z"
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:46Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:48Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:49Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:47Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:47Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6e01ae6a-b02e-4c27-a8f6-8c656d6e1f4f
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-51
  spec:
    behavior:
      scaleDownMaxStep: 1
      scaleDownMinIntervalSeconds: 0
      scaleDownStabilizationSeconds: 0
      scaleUpMaxStep: 1
      scaleUpRate:
        maxReplicas: 1
        periodSeconds: 1
      scaleUpStabilizationSeconds: 0
      toleranceDown: 0m
      toleranceUp: "0"
    claimPolicy: Reject
    dryRun: false
    fallback:
      afterSeconds: 15
      floorReplicas: 1
    maxReplicas: 1
    metrics:
    - behavior:
        scaleDownMaxStep: 1
        scaleDownMinIntervalSeconds: 0
        scaleDownStabilizationSeconds: 0
        scaleUpMaxStep: 1
        scaleUpRate:
          maxReplicas: 1
          periodSeconds: 1
        scaleUpStabilizationSeconds: 0
        toleranceDown: 0m
        toleranceUp: "0"
      maxAgeSeconds: 1
      metricProfileRef: case-51-0
      name: load
      targetPerReplica: 0.000001m
      type: Prometheus
    minReplicas: 1
    pauseReason: ""
    paused: true
    pollIntervalSeconds: 5
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the demand is above the maxReplicas of the spec or of an active schedule,
        so the service is short of capacity
      observedGeneration: 1
      reason: AtMaxReplicas
      status: "True"
      type: ScalingLimited
    desiredReplicas: 1
    lastDecision:
      current: 1
      maxReplicas: 1
      metrics:
      - bounded: 1
        limited: 1
        name: load
        raw: 2147483647
        rule: AtMaxReplicas
        sampleTime: "2027-01-01T09:15:47Z"
        stabilized: 1
        target: 1e-06m
        tolerated: 2147483647
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 1
      rule: AtMaxReplicas
      time: "2027-01-01T09:15:47Z"
    load: 400/1e-06m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2147483647
    targetReplicas: 1
    targetUID: 9462761a-4dca-42d0-8f88-8ef354c38e1a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-52
  spec:
    behavior:
      scaleDownMaxStep: 100000
      scaleDownMinIntervalSeconds: 86400
      scaleDownStabilizationSeconds: 86400
      scaleUpMaxStep: 100000
      scaleUpRate:
        maxReplicas: 100000
        periodSeconds: 3600
      scaleUpStabilizationSeconds: 3600
      toleranceDown: "1.000000"
      toleranceUp: "1"
    claimPolicy: Wait
    dryRun: true
    fallback:
      afterSeconds: 86400
      floorReplicas: 1000
    maxReplicas: 1000
    metrics:
    - behavior:
        scaleDownMaxStep: 100000
        scaleDownMinIntervalSeconds: 86400
        scaleDownStabilizationSeconds: 86400
        scaleUpMaxStep: 100000
        scaleUpRate:
          maxReplicas: 100000
          periodSeconds: 3600
        scaleUpStabilizationSeconds: 3600
        toleranceDown: "1.000000"
        toleranceUp: "1"
      maxAgeSeconds: 3600
      metricProfileRef: case-52-0
      name: load
      targetPerReplica: "999999999999.999999"
      type: Prometheus
    minReplicas: 1000
    pauseReason: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    pausedUntil: "9999-12-31T23:59:59.999999999+23:59"
    pollIntervalSeconds: 3600
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the demand is below the minReplicas of the spec or of an active schedule
      observedGeneration: 1
      reason: AtMinReplicas
      status: "True"
      type: ScalingLimited
    desiredReplicas: 1000
    lastDecision:
      current: 1
      maxReplicas: 1000
      metrics:
      - bounded: 1000
        limited: 1000
        name: load
        raw: 1
        rule: AtMinReplicas
        sampleTime: "2027-01-01T09:15:47Z"
        stabilized: 1000
        target: 1T
        tolerated: 1
        validity: Valid
        value: "400"
      minReplicas: 1000
      result: 1000
      rule: AtMinReplicas
      time: "2027-01-01T09:15:47Z"
    load: 400/1T
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    shadow:
      divergence: 999
      replicas: 1000
      targetUID: af1d8e5f-4527-4777-8e73-69bd66d2ce83
      time: "2027-01-01T09:15:47Z"
    targetReplicas: 1
    targetUID: af1d8e5f-4527-4777-8e73-69bd66d2ce83
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-53
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    forecast:
      mode: Observe
    maxReplicas: 20
    metrics:
    - name: cpu
      resource:
        name: cpu
        target:
          averageUtilization: 60
          type: Utilization
    - containerResource:
        container: proxy
        name: cpu
        target:
          averageValue: 100m
          type: AverageValue
      name: proxy
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:47Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "proxy": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: 'a forecast needs a metric whose past load is in Prometheus; metric
        "cpu": Kubernetes'' metrics APIs keep no history; use a MetricProfile, such
        as the chart''s cpu; metric "proxy": Kubernetes'' metrics APIs keep no history;
        use a MetricProfile, such as the chart''s cpu'
      observedGeneration: 1
      reason: NoHistory
      status: "False"
      type: ForecastUseful
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 1
    forecast:
      days: 0
      errorPercent: 0
      lookaheadSeconds: 165
      replicas: 0
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 60%
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: proxy
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 100m
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 1
      rule: AllMetricsInvalid
      time: "2027-01-01T09:15:49Z"
    load: <unknown>/60%,<unknown>/100m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 499120a7-053e-451a-a2b1-28c14c39eb2e
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-54
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      scaleUpMaxStep: 4
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-54-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    - behavior:
        scaleDownStabilizationSeconds: 600
      metricProfileRef: case-54-0
      name: backlog
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:50Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: backlog
        raw: 4
        sampleTime: "2027-01-01T09:15:50Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:52Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:49Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:49Z"
    load: 100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2ec69550-0d9e-4297-821d-ba7e8b4681f7
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    namespace: case-55
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-55-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-55"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-55"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-55"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web.v2.blue
    namespace: case-56
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-56-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web.v2
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: there is no Deployment "web.v2" in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: there is no Deployment "web.v2" in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: there is no Deployment "web.v2" in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:48Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-57
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-57-0
      name: load
      parameters:
        queue: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:50Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:50Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:50Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:52Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:50Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:50Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: a96392de-7559-4eb1-845b-52f8c5b624af
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-58
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-58-0
      name: load
      parameters:
        queue: late-orders
        tier: gold
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:49Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:51Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:53Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:51Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:51Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: f4c44607-f717-464b-b920-a1ff4ddfa4ec
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-6
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-6-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 56824ad4-3e6a-45ae-b69b-7f427c9be864
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-60
  spec:
    behavior:
      scaleDown:
        policies:
        - periodSeconds: 60
          type: Pods
          value: 5
      scaleDownMaxStep: 1
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - name: cpu
      resource:
        name: cpu
        target:
          averageValue: 500m
          type: AverageValue
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:50Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:50Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 1
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 500m
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 1
      rule: AllMetricsInvalid
      time: "2027-01-01T09:15:51Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: f4bdc745-6746-429b-8c97-4f553f54329b
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-61
  spec:
    behavior:
      scaleDown:
        selectPolicy: Disabled
      scaleDownStabilizationSeconds: 300
      scaleUp:
        policies:
        - periodSeconds: 60
          type: Percent
          value: 50
        - periodSeconds: 60
          type: Pods
          value: 5
        selectPolicy: Min
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - name: cpu
      resource:
        name: cpu
        target:
          averageValue: 500m
          type: AverageValue
    minReplicas: 1
    podSettlingSeconds: 60
    podWarmupSeconds: 600
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:50Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:50Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 1
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 500m
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 1
      rule: AllMetricsInvalid
      time: "2027-01-01T09:15:51Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 5200d52f-a26e-49f4-a9cd-c8271cfba513
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-62
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-62-0
      name: whole
      targetPerReplica: 100
    - metricProfileRef: case-62-0
      name: thousands
      targetPerReplica: 1k
    - metricProfileRef: case-62-0
      name: mebibytes
      targetPerReplica: 512Mi
    - name: cores
      resource:
        name: cpu
        target:
          averageValue: 2
          type: AverageValue
      type: Resource
    - containerResource:
        container: main
        name: memory
        target:
          averageValue: 1.5Gi
          type: AverageValue
      name: memory
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      apiVersion: apps/v1
      kind: Deployment
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:50Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:50Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: 'metric "cores": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "memory": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: whole
        raw: 4
        sampleTime: "2027-01-01T09:15:52Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 1
        limited: 4
        name: thousands
        raw: 1
        rule: ScaleDownStabilized
        sampleTime: "2027-01-01T09:15:52Z"
        stabilized: 4
        target: 1k
        tolerated: 1
        validity: Valid
        value: "100"
      - bounded: 1
        limited: 4
        name: mebibytes
        raw: 1
        rule: ScaleDownStabilized
        sampleTime: "2027-01-01T09:15:52Z"
        stabilized: 4
        target: 537M
        tolerated: 1
        validity: Valid
        value: "100"
      - bounded: 0
        limited: 0
        name: cores
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: "2"
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: memory
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 1.5Gi
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 4
      time: "2027-01-01T09:15:54Z"
    lastScaleUp:
      from: 1
      time: "2027-01-01T09:15:51Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:51Z"
    load: 100/100,100/1k,100/537M,<unknown>/2,<unknown>/1.5Gi
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 02160f82-c7b4-48ae-8aeb-b5c9df8da064
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-63
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - activationThreshold: 0
      metricProfileRef: case-63-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: 534230ef-e610-4356-94bd-a21db44ac0a9
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-64
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-64-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 1
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 60
      freeze: ScaleDown
      maxReplicas: 1
      minReplicas: 1
      name: a
      start: '* * * * *'
    - durationSeconds: 604800
      freeze: All
      maxReplicas: 1000
      minReplicas: 1000
      name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
      start: 59 23 31 12 SUN
      timeZone: America/Argentina/ComodRivadavia
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: a schedule freezes the replica count
      observedGeneration: 1
      reason: Frozen
      status: "True"
      type: ScalingLimited
    desiredReplicas: 1000
    lastDecision:
      current: 1
      freeze: All
      maxReplicas: 1000
      metrics:
      - bounded: 1000
        limited: 5
        name: load
        raw: 4
        rule: ScaleUpStepLimited
        sampleTime: "2027-01-01T09:15:52Z"
        stabilized: 1000
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 1000
      result: 1
      rule: Frozen
      schedules:
      - a
      - bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
      time: "2027-01-01T09:15:52Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 0e28a22e-143b-4803-9286-b70bd2bc6586
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-65
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-65-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 86400
      minReplicas: 15
      name: past-sale
      start: 2020-11-27T08:00
      timeZone: Europe/Berlin
    - durationSeconds: 86400
      minReplicas: 15
      name: next-sale
      start: 2120-11-29T08:00:00
      timeZone: Europe/Berlin
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:51Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:53Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:54Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:52Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:52Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 21e87cea-44df-4b8d-a2b0-f8e33db839bd
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-66
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-66-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 7200
      minReplicas: 8
      name: warm-up
      start: 30 7 * * MON-FRI
      timeZone: Europe/Berlin
    - durationSeconds: 28800
      maxReplicas: 10
      name: night
      start: 0 22 * * *
      timeZone: America/New_York
    - durationSeconds: 86400
      maxReplicas: 40
      minReplicas: 15
      name: sale
      start: 0 8 28 11 *
      timeZone: Australia/Lord_Howe
    - durationSeconds: 3600
      freeze: All
      name: maintenance
      start: 0 3 * * 0
    - durationSeconds: 86400
      freeze: ScaleDown
      name: leap-day
      start: 0 0 29 2 *
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:55Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 10
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:53Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      schedules:
      - night
      time: "2027-01-01T09:15:55Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:53Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:53Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2976abb5-d87b-4bda-9489-86383675a9b5
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-67
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    minReplicas: 1
    pollIntervalSeconds: 15
    schedules:
    - durationSeconds: 36000
      minReplicas: 5
      name: office-hours
      start: 0 8 * * 1-5
    targetRef:
      name: web
  status:
    appliedReplicas: 5
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:52Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 5
    lastDecision:
      current: 5
      maxReplicas: 20
      metrics:
      - bounded: 5
        limited: 5
        name: schedules
        raw: 5
        stabilized: 5
        tolerated: 5
        validity: Valid
      minReplicas: 5
      result: 5
      schedules:
      - office-hours
      time: "2027-01-01T09:15:54Z"
    lastScaleUp:
      from: 1
      time: "2027-01-01T09:15:52Z"
      to: 5
    lastSuccessfulScaleTime: "2027-01-01T09:15:52Z"
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 5
    targetReplicas: 5
    targetUID: 0a1f2d6a-54ac-4bd7-9e1e-3a7cc8b11f48
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-68
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      scaleUpMaxStep: 10%
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-68-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:55Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:55Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:23Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 3
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:23Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:23Z"
    lastScaleUp:
      from: 3
      time: "2027-01-01T09:16:23Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:23Z"
    load: 133/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d88c8284-5840-4438-ba0d-bdcd870c4017
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-69
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-69-0
      name: load-1
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-2
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-3
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-4
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-5
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-6
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-7
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-8
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-9
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-69-0
      name: load-10
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load-1
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-2
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-3
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-4
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-5
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-6
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-7
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-8
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-9
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-10
        raw: 4
        sampleTime: "2027-01-01T09:15:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:56Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:54Z"
    load: 100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: bc2e2cd2-b2e7-4a0c-bdb7-880189d17940
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-7
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-7-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 20
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the demand was higher within the scale-down window, or the window is
        not complete yet
      observedGeneration: 1
      reason: ScaleDownStabilized
      status: "True"
      type: ScalingLimited
    desiredReplicas: 20
    lastDecision:
      current: 20
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 20
        name: load
        raw: 4
        rule: ScaleDownStabilized
        sampleTime: "2027-01-01T09:15:35Z"
        stabilized: 20
        target: "100"
        tolerated: 4
        validity: Valid
        value: "20"
      minReplicas: 2
      result: 20
      rule: ScaleDownStabilized
      time: "2027-01-01T09:15:37Z"
    lastScaleDownTime: "2027-01-01T09:15:35Z"
    lastSuccessfulScaleTime: "2027-01-01T09:15:35Z"
    load: 20/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    scaleDownPendingSince: "2027-01-01T09:15:35Z"
    targetReplicas: 20
    targetUID: a7b9b197-a70e-4dbe-bd36-30182d3f1503
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: order-service
    namespace: case-70
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    dryRun: true
    maxReplicas: 20
    metrics:
    - behavior:
        scaleDownMaxStep: 1
        scaleDownMinIntervalSeconds: 60
        scaleDownStabilizationSeconds: 300
        scaleUpMaxStep: 4
      maxAgeSeconds: 45
      metricProfileRef: case-70-0
      name: request-rate
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    paused: false
    pollIntervalSeconds: 15
    targetRef:
      name: order-service
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:03Z"
      message: there is no Deployment "order-service" in namespace "case-70"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:03Z"
      message: there is no Deployment "order-service" in namespace "case-70"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:03Z"
      message: there is no Deployment "order-service" in namespace "case-70"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:53Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-72
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-72-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:55Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:55Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:56Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:57Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:55Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:55Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 85d1ab1b-76c6-4405-8d12-b2b6f4275360
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-73
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      toleranceDown: "1"
      toleranceUp: 500m
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-73-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:56Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:55Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:57Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:55Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:55Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6a066029-f7c1-46df-8945-c78c276d6754
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-8
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    dryRun: true
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-8-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:35Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:35Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 3
      replicas: 4
      targetUID: 917542c7-650e-459e-bdbe-b1a57f3d38f1
      time: "2027-01-01T09:15:35Z"
    targetReplicas: 1
    targetUID: 917542c7-650e-459e-bdbe-b1a57f3d38f1
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: holder
    namespace: case-9
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 10
    metrics:
    - metricProfileRef: case-9-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:36Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 10
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-01T09:15:38Z"
    lastScaleUp:
      from: 1
      time: "2027-01-01T09:15:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 3d7ffb7c-31d9-41fa-8b1c-28ff3cde6f3e
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-9
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    dryRun: true
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-9-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:34Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:36Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:50Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:50Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 0
      replicas: 4
      targetUID: 3d7ffb7c-31d9-41fa-8b1c-28ff3cde6f3e
      time: "2027-01-01T09:15:36Z"
    targetReplicas: 4
    targetUID: 3d7ffb7c-31d9-41fa-8b1c-28ff3cde6f3e
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: busy-pods
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxBusyWaitSeconds: 60
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: busy-pods
      name: load
      targetPerReplica: "100"
      type: Prometheus
    - busyThreshold: 200m
      name: cpu
      resource:
        name: cpu
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: busy-pods
  status:
    appliedReplicas: 4
    busy:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:33Z"
      message: ScaleBinding "busy-pods" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:34Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:34Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:34Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        tolerated: 0
        validity: Invalid
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:36Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:34Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 5f7596b9-5549-47bd-b813-46664ae0f904
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: by-cpu
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: cpu
      name: cpu
      targetPerReplica: "60"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: by-cpu
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:13Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:12Z"
      message: ScaleBinding "by-cpu" names this AutoScaler; spec.replicas was last
        set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:13Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:16:13Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: cpu
        pods:
          measured: 4
        raw: 4
        sampleTime: "2027-01-01T09:16:13Z"
        stabilized: 4
        target: 60%
        tolerated: 4
        validity: Valid
        value: 60%
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:13Z"
    load: 60%/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 13fe670a-72e3-4e86-91a8-192da9e20212
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: falling
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 3600
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: falling
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: falling
  status:
    appliedReplicas: 8
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:56Z"
      message: ScaleBinding "falling" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:17:13Z"
      message: the demand was higher within the scale-down window, or the window is
        not complete yet
      observedGeneration: 1
      reason: ScaleDownStabilized
      status: "True"
      type: ScalingLimited
    desiredReplicas: 8
    lastDecision:
      current: 8
      maxReplicas: 20
      metrics:
      - bounded: 2
        limited: 8
        name: load
        raw: 2
        rule: ScaleDownStabilized
        sampleTime: "2027-01-01T09:17:13Z"
        stabilized: 8
        target: "100"
        tolerated: 2
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 8
      rule: ScaleDownStabilized
      time: "2027-01-01T09:17:13Z"
    lastScaleUp:
      from: 6
      time: "2027-01-01T09:16:12Z"
      to: 8
    lastSuccessfulScaleTime: "2027-01-01T09:16:12Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2
    scaleDownPendingSince: "2027-01-01T09:16:13Z"
    targetReplicas: 8
    targetUID: f246f3fc-c333-4b62-a4d8-766d01b409f9
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: growing
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: growing
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: growing
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:56Z"
      message: ScaleBinding "growing" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:58Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:59Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:57Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:57Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c10e7b05-d770-4f61-923e-73a2fcf3892c
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: idle
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - activationThreshold: "0"
      maxAgeSeconds: 45
      metricProfileRef: idle
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    pollIntervalSeconds: 5
    scaleToZero:
      cooldownSeconds: 0
      minActiveReplicas: 2
    targetRef:
      name: idle
  status:
    appliedReplicas: 0
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:19Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:17Z"
      message: ScaleBinding "idle" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:17Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:19Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:19Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:19Z"
      message: no metric is active and no schedule sets a minimum, so the workload
        is scaled to 0
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: ScalingLimited
    desiredReplicas: 0
    idle: true
    lastDecision:
      current: 2
      maxReplicas: 20
      metrics:
      - bounded: 2
        limited: 2
        name: load
        raw: 0
        rule: AtMinReplicas
        sampleTime: "2027-01-01T09:16:24Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-01T09:16:24Z"
    lastScaleDownTime: "2027-01-01T09:16:24Z"
    lastSuccessfulScaleTime: "2027-01-01T09:16:24Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 85e4ebee-691f-4895-8eff-490d39f68b33
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: idle-paused
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - activationThreshold: "0"
      maxAgeSeconds: 45
      metricProfileRef: idle-paused
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    paused: true
    pollIntervalSeconds: 5
    scaleToZero:
      cooldownSeconds: 0
      minActiveReplicas: 2
    targetRef:
      name: idle-paused
  status:
    appliedReplicas: 0
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:19Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: ScaleBinding "idle-paused" names this AutoScaler
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:19Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:27Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:19Z"
      message: no metric is active and no schedule sets a minimum, so the workload
        is scaled to 0
      observedGeneration: 2
      reason: Idle
      status: "True"
      type: ScalingLimited
    desiredReplicas: 0
    idle: true
    lastDecision:
      current: 0
      maxReplicas: 20
      metrics:
      - bounded: 2
        limited: 2
        name: load
        raw: 0
        rule: AtMinReplicas
        sampleTime: "2027-01-01T09:16:25Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-01T09:16:27Z"
    lastScaleDownTime: "2027-01-01T09:16:25Z"
    lastSuccessfulScaleTime: "2027-01-01T09:16:25Z"
    load: 0/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: ee317ffd-4ce0-46e6-9814-1e2c6b012cc6
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: idle-set
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - activationThreshold: "0"
      maxAgeSeconds: 45
      metricProfileRef: idle-set
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    pollIntervalSeconds: 5
    scaleToZero:
      cooldownSeconds: 0
      minActiveReplicas: 2
    targetRef:
      kind: StatefulSet
      name: idle-set
  status:
    appliedReplicas: 0
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:20Z"
      message: there is no work, so the StatefulSet is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: ScaleBinding "idle-set.statefulset.apps" names this AutoScaler; spec.replicas
        was last set by upgrade.test; if your manifest sets this field, remove it
        as docs/tasks/remove-replicas.md describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:20Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:20Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:20Z"
      message: no metric is active and no schedule sets a minimum, so the workload
        is scaled to 0
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: ScalingLimited
    desiredReplicas: 0
    idle: true
    lastDecision:
      current: 2
      maxReplicas: 20
      metrics:
      - bounded: 2
        limited: 2
        name: load
        raw: 0
        rule: AtMinReplicas
        sampleTime: "2027-01-01T09:16:26Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-01T09:16:26Z"
    lastScaleDownTime: "2027-01-01T09:16:26Z"
    lastSuccessfulScaleTime: "2027-01-01T09:16:26Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 9e066fcf-6885-465f-833a-7e232dae0eb8
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: manifest-zero
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - activationThreshold: "0"
      maxAgeSeconds: 45
      metricProfileRef: manifest-zero
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    pollIntervalSeconds: 5
    scaleToZero:
      cooldownSeconds: 0
      ignoreManifestZero: true
      minActiveReplicas: 2
    targetRef:
      name: manifest-zero
  status:
    appliedReplicas: 0
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:30Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:29Z"
      message: ScaleBinding "manifest-zero" names this AutoScaler; spec.replicas was
        last set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:29Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:30Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:30Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:30Z"
      message: no metric is active and no schedule sets a minimum, so the workload
        is scaled to 0
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: ScalingLimited
    desiredReplicas: 0
    idle: true
    lastDecision:
      current: 2
      maxReplicas: 20
      metrics:
      - bounded: 2
        limited: 2
        name: load
        raw: 0
        rule: AtMinReplicas
        sampleTime: "2027-01-01T09:16:33Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-01T09:16:33Z"
    lastScaleDownTime: "2027-01-01T09:16:33Z"
    lastSuccessfulScaleTime: "2027-01-01T09:16:33Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 620b9ba8-ea6e-4731-9d10-20afb40fa832
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: namesake
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: namesake
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      kind: StatefulSet
      name: namesake
  status:
    appliedReplicas: 6
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:20Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:17Z"
      message: ScaleBinding "namesake.statefulset.apps" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:17Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 6
    lastDecision:
      current: 6
      maxReplicas: 20
      metrics:
      - bounded: 6
        limited: 6
        name: load
        raw: 6
        sampleTime: "2027-01-01T09:16:18Z"
        stabilized: 6
        target: "100"
        tolerated: 6
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 6
      time: "2027-01-01T09:16:20Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:18Z"
      to: 6
    lastSuccessfulScaleTime: "2027-01-01T09:16:18Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 6
    targetReplicas: 6
    targetUID: 7a849924-1740-4e3c-ba7b-7e506276d9d6
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: new-metric
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: new-metric
      name: load
      targetPerReplica: "100"
      type: Prometheus
    - name: cpu
      resource:
        name: cpu
        target:
          averageUtilization: 60
          type: Utilization
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: new-metric
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:19Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:16Z"
      message: ScaleBinding "new-metric" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:16Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:17Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:17Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:16:17Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:17Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 60%
        tolerated: 0
        validity: Invalid
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:19Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:17Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:17Z"
    load: 100/100,<unknown>/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 29656661-f6f1-46bf-b093-c3a860b13d81
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: new-policy
    namespace: shop
  spec:
    behavior:
      scaleDown:
        selectPolicy: Disabled
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: new-policy
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: new-policy
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:13Z"
      message: ScaleBinding "new-policy" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:14Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:14Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:16Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:14Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:14Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 11f36f41-2bad-466b-81e5-b2b6e569052c
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: new-quantity
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: new-quantity
      name: load
      targetPerReplica: 0.1k
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: new-quantity
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:18Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:15Z"
      message: ScaleBinding "new-quantity" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:15Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:16Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:16Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:16Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:16Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:18Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:16Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:16Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 89ea9166-5b29-4390-a4ff-5ad9f4b1af20
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: old-higher
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: old-higher
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: old-higher
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: ScaleBinding "old-higher" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:36Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: aed2ad59-2169-4485-bdcb-d4205d2761ec
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: old-lower
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: old-lower
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: old-lower
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: ScaleBinding "old-lower" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 06f96656-82a8-4abf-b59c-f80ab827608b
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: old-paused
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: old-paused
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pauseKeepsCount: true
    pauseReason: incident
    paused: true
    pausedUntil: "2099-01-01T00:00:00Z"
    pollIntervalSeconds: 5
    targetRef:
      name: old-paused
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:37Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:34Z"
      message: ScaleBinding "old-paused" names this AutoScaler; spec.replicas was
        last set by deployer
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:34Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:38Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: the replica count follows the recommendation
      observedGeneration: 2
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 12
    lastDecision:
      current: 9
      maxReplicas: 20
      metrics:
      - bounded: 12
        limited: 12
        name: load
        raw: 12
        sampleTime: "2027-01-01T09:17:40Z"
        stabilized: 12
        target: "100"
        tolerated: 12
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 12
      time: "2027-01-01T09:17:40Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:35Z"
    load: 133/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 12
    targetReplicas: 9
    targetUID: d7cd8247-67c6-4a9e-8256-90f4aeb7be35
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: old-redeployed
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: old-redeployed
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: old-redeployed
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: ScaleBinding "old-redeployed" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:36Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: ddf0d404-7675-43cd-996b-dbaf5ba34e08
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: paused
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: paused
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 1
    paused: true
    pollIntervalSeconds: 5
    targetRef:
      name: paused
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: ScaleBinding "paused" names this AutoScaler; spec.replicas was last
        set by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 1
    lastDecision:
      current: 2
      maxReplicas: 20
      metrics:
      - bounded: 1
        limited: 1
        name: load
        raw: 1
        sampleTime: "2027-01-01T09:15:58Z"
        stabilized: 1
        target: "100"
        tolerated: 1
        validity: Valid
        value: "50"
      minReplicas: 1
      result: 1
      time: "2027-01-01T09:15:58Z"
    load: 50/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 2
    targetUID: cec8ec37-363a-4a9e-90ea-45006b56a8fa
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: raised
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: raised
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    podWarmupSeconds: 0
    pollIntervalSeconds: 5
    targetRef:
      name: raised
  status:
    appliedReplicas: 5
    compensatedFrom: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:43Z"
      message: 'the rollout of Deployment "raised" is not making progress: its new
        pods cannot start because of their image, configuration or init containers;
        kubectl describe pod shows what to correct. The replica count is not lowered
        until they are Ready, or the rollout is fixed or undone'
      observedGeneration: 3
      reason: RolloutStalled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:39Z"
      message: ScaleBinding "raised" names this AutoScaler
      observedGeneration: 3
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:39Z"
      message: the Deployment exists
      observedGeneration: 3
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:41Z"
      message: every metric has a valid sample
      observedGeneration: 3
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:41Z"
      message: the replica count can be written
      observedGeneration: 3
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:17:46Z"
      message: a rollout's new pods fail, so the replica count is raised until the
        pods of the old revision meet the demand
      observedGeneration: 3
      reason: RolloutCompensated
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-01T09:17:46Z"
      message: 'the rollout of Deployment "raised" is not making progress: its new
        pods cannot start because of their image, configuration or init containers;
        kubectl describe pod shows what to correct. The replica count is not lowered
        until they are Ready, or the rollout is fixed or undone'
      observedGeneration: 3
      reason: RolloutStalled
      status: "False"
      type: ScalingEffective
    desiredReplicas: 5
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:17:46Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 5
      rule: RolloutCompensated
      time: "2027-01-01T09:17:46Z"
    lastScaleUp:
      from: 4
      time: "2027-01-01T09:17:46Z"
      to: 5
    lastSuccessfulScaleTime: "2027-01-01T09:17:46Z"
    load: 100/100
    observedGeneration: 3
    readyReplicas: 3
    recommendedReplicas: 4
    targetReplicas: 5
    targetUID: a78d728c-d490-4b86-8e4f-d1fbe68350a8
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: single-event
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: single-event
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    schedules:
    - durationSeconds: 3600
      minReplicas: 10
      name: sale
      start: 2099-11-26T08:00
    targetRef:
      name: single-event
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:16:31Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:16:27Z"
      message: ScaleBinding "single-event" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:16:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:16:28Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:16:28Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:16:28Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:16:28Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:16:31Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:16:28Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:16:28Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 14c2ab54-1e34-45cc-a63c-55df891f1d79
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: steady
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: steady
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 5
    targetRef:
      name: steady
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:55Z"
      message: ScaleBinding "steady" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:55Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-01T09:15:58Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-01T09:15:59Z"
    lastScaleUp:
      from: 2
      time: "2027-01-01T09:15:57Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-01T09:15:57Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6e7e3c54-c29c-45b4-bf26-42b7ebb3e477
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: waiter
    namespace: shop
  spec:
    behavior:
      scaleDownStabilizationSeconds: 0
    claimPolicy: Wait
    maxReplicas: 20
    metrics:
    - maxAgeSeconds: 45
      metricProfileRef: paused
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: steady
  status:
    conditions:
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-01T09:15:57Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-01T09:15:58Z"
      message: the demand is below the minReplicas of the spec or of an active schedule
      observedGeneration: 1
      reason: AtMinReplicas
      status: "True"
      type: ScalingLimited
    desiredReplicas: 2
    lastDecision:
      current: 4
      maxReplicas: 20
      metrics:
      - bounded: 2
        limited: 2
        name: load
        raw: 1
        rule: AtMinReplicas
        sampleTime: "2027-01-01T09:15:58Z"
        stabilized: 2
        target: "100"
        tolerated: 1
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 2
      rule: AtMinReplicas
      time: "2027-01-01T09:15:58Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 4
    targetUID: 6e7e3c54-c29c-45b4-bf26-42b7ebb3e477
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-1
  spec:
    claimedAt: "2027-01-01T09:15:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 7be35142-b219-4ddf-9c6b-cc16b65ecde4
    targetRef:
      name: web
    targetUID: dab77458-7ade-457f-ade3-33eb8644241a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-10
  spec:
    claimedAt: "2027-01-01T09:15:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 8ccccdba-5c01-4f42-81a1-ae074cc99b20
    targetRef:
      name: web
    targetUID: 4584314d-475a-4124-b36e-4a5504681a24
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-11
  spec:
    claimedAt: "2027-01-01T09:15:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6c6a897c-f63b-4edc-9747-5e7d452fae14
    targetRef:
      name: web
    targetUID: 4be0901f-1812-4e21-869e-1c384c99985b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-12
  spec:
    claimedAt: "2027-01-01T09:15:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: dac91b9a-d239-4b26-b606-2be556a3213f
    targetRef:
      name: web
    targetUID: bdac771a-fd47-47ac-8293-5df0f901bd8a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:36Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-13
  spec:
    claimedAt: "2027-01-01T09:15:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: ce8068d5-0034-47d2-a9e3-3ce52bc7fbe5
    targetRef:
      name: web
    targetUID: d33dce4f-8685-4759-ae4e-61db9c2b0063
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:37Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-14
  spec:
    claimedAt: "2027-01-01T09:15:36Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web-xtfsb
    ownerUID: dc825ce2-3c86-4fd3-9d16-4a2cb74afee1
    targetRef:
      name: web
    targetUID: 9aec534f-aff6-456d-bdf2-b696a0dd02a9
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web-xtfsb
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:38Z"
    - by: admin
      epoch: 1
      owner: web-xtfsb
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-15
  spec:
    claimedAt: "2027-01-01T09:15:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: dev-web
    ownerUID: 789ee496-680a-47f2-88fa-96bb5306f04b
    targetRef:
      name: web
    targetUID: bc3dfcab-4600-4922-a088-82d020f39d05
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: dev-web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:38Z"
    - by: admin
      epoch: 1
      owner: dev-web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-16
  spec:
    claimedAt: "2027-01-01T09:15:38Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 69f9773c-41c5-48ed-8182-7d8db1a194c6
    pause: Warn
    targetRef:
      name: web
    targetUID: 60ac1cd5-7b00-437f-96b1-906d35ab8e3d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:39Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-19
  spec:
    claimedAt: "2027-01-01T09:15:39Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 994ee6bf-cd39-4aeb-86a7-f895ab9c5e97
    targetRef:
      name: web
    targetUID: 6c349d19-e27f-4589-afb3-ae3e704a40f8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:39Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:39Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-20
  spec:
    claimedAt: "2027-01-01T09:15:39Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 46a5cdb7-bf05-469d-90eb-1b5750116940
    targetRef:
      name: web
    targetUID: bc44ec33-f60d-4e30-8406-c7390dad6a76
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:39Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:39Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-3
  spec:
    claimedAt: "2027-01-01T09:15:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 0f360145-707c-4727-8109-d9d963bac501
    targetRef:
      name: web
    targetUID: 1d507ab8-9105-4afc-9bbc-7c371ad8f68a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-35
  spec:
    claimedAt: "2027-01-01T09:15:40Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: d2ff6f1e-9cf9-43fa-a1e7-c713304dc8ed
    targetRef:
      name: web
    targetUID: 83cafc0c-b2a9-4a43-81ce-3e40eda29f4b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:40Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:40Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-36
  spec:
    claimedAt: "2027-01-01T09:15:40Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 06bd908a-dbdd-4a5e-9f56-7148c8d451eb
    targetRef:
      name: web
    targetUID: e1baf1c8-7052-472e-9686-007522037b63
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:41Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:40Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-37
  spec:
    claimedAt: "2027-01-01T09:15:41Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 07ddab30-d97e-4a3c-a09a-a9eb2ce1c58c
    targetRef:
      name: web
    targetUID: c9ccba31-aed9-41e9-86d7-ddaace969966
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:41Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:41Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-38
  spec:
    claimedAt: "2027-01-01T09:15:41Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: c0742c57-fe55-4457-a157-3ee31f37b930
    targetRef:
      name: web
    targetUID: 0c235531-0a34-4963-ae46-8563d0b7b5fe
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:42Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:41Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-39
  spec:
    claimedAt: "2027-01-01T09:15:41Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6d2f98a1-ce14-419c-9569-4adc994a5dea
    targetRef:
      name: web
    targetUID: f726addb-e48a-4e10-9c3e-d77b6c36e25d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:42Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:41Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-4
  spec:
    claimedAt: "2027-01-01T09:15:32Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: c456f1f4-de7b-4d2d-bf0a-ab5b4b5564c1
    targetRef:
      name: web
  status:
    epoch: 1
    phase: Orphaned
    transitions:
    - epoch: 1
      owner: web
      phase: Orphaned
      reason: there is no Deployment to own
      time: "2027-01-01T09:15:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-40
  spec:
    claimedAt: "2027-01-01T09:15:42Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: adb86c0c-85d4-4f12-8b57-edb791475df0
    targetRef:
      name: web
    targetUID: 94b93d20-17ec-4a48-8ca3-0fae9d6839ed
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:43Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:42Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-41
  spec:
    claimedAt: "2027-01-01T09:15:43Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 468068dd-dd07-4d4b-99d2-a86e28fea822
    targetRef:
      name: web
    targetUID: 6c5b5e06-75b0-4a5f-8524-5ebc56540e1e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:43Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:43Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-42
  spec:
    claimedAt: "2027-01-01T09:15:43Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 51576e61-a157-4c84-929b-451608d57e11
    targetRef:
      name: web
    targetUID: 28ebe295-c131-4b1b-9eba-04e2614e2db0
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:43Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:43Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-43
  spec:
    claimedAt: "2027-01-01T09:15:43Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 38f69782-654b-4e23-8824-16ce0a23536a
    targetRef:
      name: web
    targetUID: 4d069817-a081-4bef-ae9c-bbb5ff40bed3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:44Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:43Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-44
  spec:
    claimedAt: "2027-01-01T09:15:44Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9d6dfd5f-751a-4a0e-b804-f75506043d27
    targetRef:
      name: web
    targetUID: f6dafc78-0020-4742-9816-0a4622bc7c69
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:44Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:44Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-45
  spec:
    claimedAt: "2027-01-01T09:15:44Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: c4394faf-ae95-40c8-ab5c-09510724fb85
    targetRef:
      name: web
    targetUID: 93222f0c-acd6-4334-889e-1928d1ab8609
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:45Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:44Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-46
  spec:
    claimedAt: "2027-01-01T09:15:45Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: cd7fddd6-135a-48d4-80dd-369ca7208e44
    predecessor:
      name: web
      resource: hpa
    targetRef:
      name: web
  status:
    epoch: 1
    phase: Contended
    transitions:
    - epoch: 1
      owner: web
      phase: Contended
      reason: HorizontalPodAutoscaler web targets the Deployment too
      time: "2027-01-01T09:15:45Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:45Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-47
  spec:
    claimedAt: "2027-01-01T09:15:45Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: 1007059d-fedd-461f-afdd-2909a72eb37f
    targetRef:
      name: web
    targetUID: c358721c-1e36-4e78-aa67-9ece439d66c4
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:45Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:45Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-49
  spec:
    claimedAt: "2027-01-01T09:15:46Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f48fdfc8-afc8-478b-bf0d-270286ec041e
    targetRef:
      name: web
    targetUID: b00a2950-3ffb-4230-9ebc-48f01f5a23c9
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:46Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:46Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-5
  spec:
    claimedAt: "2027-01-01T09:15:33Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 44971e87-9105-49e6-9acc-b23ed91493ec
    targetRef:
      name: web
    targetUID: 40551aea-b04a-4a37-9203-cd1c95878f3a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-50
  spec:
    claimedAt: "2027-01-01T09:15:46Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9c9ae55a-c410-43f9-9b60-62517a1ce0f0
    targetRef:
      name: web
    targetUID: 6e01ae6a-b02e-4c27-a8f6-8c656d6e1f4f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:47Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:46Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-51
  spec:
    claimedAt: "2027-01-01T09:15:46Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: cbef5f7a-9dea-4281-8637-7c35628f6a52
    pause: Warn
    targetRef:
      name: web
    targetUID: 9462761a-4dca-42d0-8f88-8ef354c38e1a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:47Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:46Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-53
  spec:
    claimedAt: "2027-01-01T09:15:47Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: e3456dfa-f9d3-4ca0-8cf0-9bb48cbd09bc
    targetRef:
      name: web
    targetUID: 499120a7-053e-451a-a2b1-28c14c39eb2e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:48Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:47Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-54
  spec:
    claimedAt: "2027-01-01T09:15:47Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2d0c90ed-4d5d-4f8d-8bab-10cd35ab9bea
    targetRef:
      name: web
    targetUID: 2ec69550-0d9e-4297-821d-ba7e8b4681f7
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:48Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:47Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
    namespace: case-55
  spec:
    claimedAt: "2027-01-01T09:15:48Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    ownerUID: 88a274b0-2462-497a-a2ac-f9904200b3e8
    targetRef:
      name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
  status:
    epoch: 1
    phase: Orphaned
    transitions:
    - epoch: 1
      owner: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      phase: Orphaned
      reason: there is no Deployment to own
      time: "2027-01-01T09:15:48Z"
    - by: admin
      epoch: 1
      owner: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:48Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web.v2
    namespace: case-56
  spec:
    claimedAt: "2027-01-01T09:15:48Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web.v2.blue
    ownerUID: 24437adb-57e7-4a96-9656-4729ee9e6dab
    targetRef:
      name: web.v2
  status:
    epoch: 1
    phase: Orphaned
    transitions:
    - epoch: 1
      owner: web.v2.blue
      phase: Orphaned
      reason: there is no Deployment to own
      time: "2027-01-01T09:15:48Z"
    - by: admin
      epoch: 1
      owner: web.v2.blue
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:48Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-57
  spec:
    claimedAt: "2027-01-01T09:15:49Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 3d375b52-74fb-478c-82ae-03472703d5c4
    targetRef:
      name: web
    targetUID: a96392de-7559-4eb1-845b-52f8c5b624af
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:49Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:49Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-58
  spec:
    claimedAt: "2027-01-01T09:15:49Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9f6bbaf6-8896-4ae9-9ff8-c39ddc9579ba
    targetRef:
      name: web
    targetUID: f4c44607-f717-464b-b920-a1ff4ddfa4ec
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:49Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:49Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-6
  spec:
    claimedAt: "2027-01-01T09:15:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 231d487b-a8b9-4669-9247-5ec3d7815346
    targetRef:
      name: web
    targetUID: 56824ad4-3e6a-45ae-b69b-7f427c9be864
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-60
  spec:
    claimedAt: "2027-01-01T09:15:49Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 66522b83-f32b-4565-8d81-31263b9975d0
    targetRef:
      name: web
    targetUID: f4bdc745-6746-429b-8c97-4f553f54329b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:50Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:49Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-61
  spec:
    claimedAt: "2027-01-01T09:15:50Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2c93318d-4ed4-4d6b-8ab1-1227cf527d7e
    targetRef:
      name: web
    targetUID: 5200d52f-a26e-49f4-a9cd-c8271cfba513
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:50Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:50Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-62
  spec:
    claimedAt: "2027-01-01T09:15:50Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: e19fcc89-df31-469a-80c5-a5da4dc28f56
    targetRef:
      name: web
    targetUID: 02160f82-c7b4-48ae-8aeb-b5c9df8da064
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:51Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:50Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-63
  spec:
    claimedAt: "2027-01-01T09:15:51Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 079927d2-d7c2-4a39-8ddc-aa49696eeaac
    targetRef:
      name: web
    targetUID: 534230ef-e610-4356-94bd-a21db44ac0a9
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:51Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-64
  spec:
    claimedAt: "2027-01-01T09:15:51Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: c4014298-8d34-48b9-9bbf-c11ec84c6199
    targetRef:
      name: web
    targetUID: 0e28a22e-143b-4803-9286-b70bd2bc6586
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:51Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-65
  spec:
    claimedAt: "2027-01-01T09:15:51Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 70a9a1f2-ce30-47d0-9755-9bcac0891676
    targetRef:
      name: web
    targetUID: 21e87cea-44df-4b8d-a2b0-f8e33db839bd
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:52Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-66
  spec:
    claimedAt: "2027-01-01T09:15:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f203f633-3dcf-4517-bc9b-d3b6396b9a37
    targetRef:
      name: web
    targetUID: 2976abb5-d87b-4bda-9489-86383675a9b5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:52Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-67
  spec:
    claimedAt: "2027-01-01T09:15:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 12df9f32-8dc2-45e9-8bd6-b614cf7d7430
    targetRef:
      name: web
    targetUID: 0a1f2d6a-54ac-4bd7-9e1e-3a7cc8b11f48
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:53Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-68
  spec:
    claimedAt: "2027-01-01T09:15:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 985ed9f5-9004-4ab3-bac7-5c71705d84f0
    targetRef:
      name: web
    targetUID: d88c8284-5840-4438-ba0d-bdcd870c4017
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:53Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-69
  spec:
    claimedAt: "2027-01-01T09:15:53Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: d5d3e14e-62fa-4978-bdb7-715f84a3b310
    targetRef:
      name: web
    targetUID: bc2e2cd2-b2e7-4a0c-bdb7-880189d17940
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:53Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:53Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-7
  spec:
    claimedAt: "2027-01-01T09:15:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6efc75a1-1555-49b6-9774-d7a6e7382e69
    targetRef:
      name: web
    targetUID: a7b9b197-a70e-4dbe-bd36-30182d3f1503
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-72
  spec:
    claimedAt: "2027-01-01T09:15:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 961301b6-5511-4004-9003-ed466ea56886
    targetRef:
      name: web
    targetUID: 85d1ab1b-76c6-4405-8d12-b2b6f4275360
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:54Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-73
  spec:
    claimedAt: "2027-01-01T09:15:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 1269d26e-9a7a-4314-b85a-aaa3bcd3f47e
    targetRef:
      name: web
    targetUID: 6a066029-f7c1-46df-8945-c78c276d6754
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:54Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-9
  spec:
    claimedAt: "2027-01-01T09:15:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: ff1f9a56-f6ba-4c76-addf-31de6480a481
    targetRef:
      name: web
    targetUID: 3d7ffb7c-31d9-41fa-8b1c-28ff3cde6f3e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:34Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: busy-pods
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: busy-pods
    ownerUID: f3f699a7-21db-478b-a456-e929afe6f0f4
    targetRef:
      name: busy-pods
    targetUID: 5f7596b9-5549-47bd-b813-46664ae0f904
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: busy-pods
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:33Z"
    - by: admin
      epoch: 1
      owner: busy-pods
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: by-cpu
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: by-cpu
    ownerUID: 7f4936ea-9706-4e7a-be2d-c3652173f7ff
    targetRef:
      name: by-cpu
    targetUID: 13fe670a-72e3-4e86-91a8-192da9e20212
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: by-cpu
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:12Z"
    - by: admin
      epoch: 1
      owner: by-cpu
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: falling
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:15:55Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: falling
    ownerUID: 4bef45f8-59ce-43b3-82c8-ebe3bac4058f
    targetRef:
      name: falling
    targetUID: f246f3fc-c333-4b62-a4d8-766d01b409f9
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: falling
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:56Z"
    - by: admin
      epoch: 1
      owner: falling
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:55Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: growing
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:15:56Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: growing
    ownerUID: f7285536-d3d2-438d-b3e8-23242d308a94
    targetRef:
      name: growing
    targetUID: c10e7b05-d770-4f61-923e-73a2fcf3892c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: growing
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:57Z"
    - by: admin
      epoch: 1
      owner: growing
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:56Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:17Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle
    ownerUID: cd326fbe-73d0-40c9-828d-8889dc9022ba
    targetRef:
      name: idle
    targetUID: 85e4ebee-691f-4895-8eff-490d39f68b33
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:18Z"
    - by: admin
      epoch: 1
      owner: idle
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:17Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:17Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    idle: true
    ownerRef:
      name: idle-paused
    ownerUID: a6e233da-f9e2-4516-aa77-95ec170eb4cd
    pause: Warn
    targetRef:
      name: idle-paused
    targetUID: ee317ffd-4ce0-46e6-9814-1e2c6b012cc6
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-paused
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:18Z"
    - by: admin
      epoch: 1
      owner: idle-paused
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:17Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-set.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:18Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle-set
    ownerUID: 80597c51-54b9-49db-8073-810e2fae8bf8
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: idle-set
    targetUID: 9e066fcf-6885-465f-833a-7e232dae0eb8
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-set
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:18Z"
    - by: admin
      epoch: 1
      owner: idle-set
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:18Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: manifest-zero
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:29Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ignoreManifestZero: true
    ownerRef:
      name: manifest-zero
    ownerUID: 3fe72a42-73f1-46fc-95c4-3d61383416a5
    targetRef:
      name: manifest-zero
    targetUID: 620b9ba8-ea6e-4731-9d10-20afb40fa832
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: manifest-zero
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:29Z"
    - by: admin
      epoch: 1
      owner: manifest-zero
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:29Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: namesake.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:17Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: namesake
    ownerUID: 89af8ff4-b7fd-4220-8fb1-05f724a5a548
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: namesake
    targetUID: 7a849924-1740-4e3c-ba7b-7e506276d9d6
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: namesake
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:17Z"
    - by: admin
      epoch: 1
      owner: namesake
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:17Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-metric
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:16Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-metric
    ownerUID: eaa05ea0-8277-44e6-8493-319b04d4d520
    targetRef:
      name: new-metric
    targetUID: 29656661-f6f1-46bf-b093-c3a860b13d81
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-metric
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:17Z"
    - by: admin
      epoch: 1
      owner: new-metric
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:16Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-policy
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-policy
    ownerUID: 81b6b3ef-0a49-491d-b27b-17ad97bc4a05
    targetRef:
      name: new-policy
    targetUID: 11f36f41-2bad-466b-81e5-b2b6e569052c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-policy
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:13Z"
    - by: admin
      epoch: 1
      owner: new-policy
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-quantity
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:15Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-quantity
    ownerUID: 63a448d4-5417-4d54-8d9d-8c72472f4443
    targetRef:
      name: new-quantity
    targetUID: 89ea9166-5b29-4390-a4ff-5ad9f4b1af20
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-quantity
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:15Z"
    - by: admin
      epoch: 1
      owner: new-quantity
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:15Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-higher
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-higher
    ownerUID: ececd105-834d-41a8-a393-bfb2fe329cd6
    targetRef:
      name: old-higher
    targetUID: aed2ad59-2169-4485-bdcb-d4205d2761ec
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-higher
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:35Z"
    - by: admin
      epoch: 1
      owner: old-higher
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-lower
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-lower
    ownerUID: 00f1a3d1-2281-42eb-86d6-46f476807346
    targetRef:
      name: old-lower
    targetUID: 06f96656-82a8-4abf-b59c-f80ab827608b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-lower
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:35Z"
    - by: admin
      epoch: 1
      owner: old-lower
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:34Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: old-paused
    ownerUID: 3e00e3d7-a014-44be-a207-42dcb9111f78
    pause: KeepCount
    targetRef:
      name: old-paused
    targetUID: d7cd8247-67c6-4a9e-8256-90f4aeb7be35
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-paused
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:35Z"
    - by: admin
      epoch: 1
      owner: old-paused
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-redeployed
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-redeployed
    ownerUID: edb56d0a-8ff2-4a4c-bbcc-da6f051e4de5
    targetRef:
      name: old-redeployed
    targetUID: ddf0d404-7675-43cd-996b-dbaf5ba34e08
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-redeployed
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:35Z"
    - by: admin
      epoch: 1
      owner: old-redeployed
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: paused
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:15:57Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: paused
    ownerUID: 8e473d4b-ad07-47d1-978d-97c8c1e94c59
    pause: Warn
    targetRef:
      name: paused
    targetUID: cec8ec37-363a-4a9e-90ea-45006b56a8fa
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: paused
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:57Z"
    - by: admin
      epoch: 1
      owner: paused
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: raised
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:39Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: raised
    ownerUID: e27d99da-1d83-4d3d-94f8-77b008f46126
    targetRef:
      name: raised
    targetUID: a78d728c-d490-4b86-8e4f-d1fbe68350a8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: raised
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:39Z"
    - by: admin
      epoch: 1
      owner: raised
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:39Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: single-event
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:16:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: single-event
    ownerUID: f6e75d30-ee31-40f4-87e9-fdab32794485
    targetRef:
      name: single-event
    targetUID: 14c2ab54-1e34-45cc-a63c-55df891f1d79
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: single-event
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:16:27Z"
    - by: admin
      epoch: 1
      owner: single-event
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:16:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: steady
    namespace: shop
  spec:
    claimedAt: "2027-01-01T09:15:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: steady
    ownerUID: 0b5eca36-ad03-4ac4-87b3-f9695c0e5684
    targetRef:
      name: steady
    targetUID: 6e7e3c54-c29c-45b4-bf26-42b7ebb3e477
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: steady
      phase: Held
      reason: confirmed
      time: "2027-01-01T09:15:56Z"
    - by: admin
      epoch: 1
      owner: steady
      phase: Pending
      reason: claimed
      time: "2027-01-01T09:15:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-1
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-10
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-11
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-12
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-13
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-14
  spec:
    count: 1
    held: /web=web-xtfsb/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-15
  spec:
    count: 1
    held: /web=dev-web/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-16
  spec:
    count: 0
    held: /web@open/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-19
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-20
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-3
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-35
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-36
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-37
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-38
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-39
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-40
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-41
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-42
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-43
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-44
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-45
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-46
  spec:
    count: 0
    held: /web@open/web@hpa:web/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-47
  spec:
    count: 1
    held: /web=holder/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-49
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-50
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-51
  spec:
    count: 0
    held: /web@open/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-53
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-54
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-57
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-58
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-6
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-60
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-61
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-62
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-64
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-65
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-66
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-67
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-68
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-69
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-7
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-72
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-73
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-8
  spec:
    count: 0
    held: /web@hpa:web/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-9
  spec:
    count: 1
    held: /web=holder/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: shop
  spec:
    count: 17
    held: /busy-pods=/by-cpu=/falling=/growing=/idle=/idle@idle/idle-paused@open/StatefulSet.apps:idle-set=idle-set/StatefulSet.apps:idle-set@idle/manifest-zero=/manifest-zero@idle/manifest-zero@ignoreZero/StatefulSet.apps:namesake=namesake/new-metric=/new-policy=/new-quantity=/old-higher=/old-lower=/old-paused@keep/old-redeployed=/paused@open/raised=/single-event=/steady=/kept-by-hpa@hpa:kept-by-hpa/paused-by-keda@hpa:keda-hpa-paused-by-keda/
