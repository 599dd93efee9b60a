# Recorded by TestUpgrade from the operator of bd297f53. Do not edit or regenerate.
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
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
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
    name: case-74-0
  spec:
    allowedNamespaces:
    - case-74
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-75-0
  spec:
    allowedNamespaces:
    - case-75
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-76-0
  spec:
    allowedNamespaces:
    - case-76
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
      app.kubernetes.io/version: v0.6.0
      helm.sh/chart: autoscale-operator-0.6.0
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
      app.kubernetes.io/version: v0.6.0
      helm.sh/chart: autoscale-operator-0.6.0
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
      app.kubernetes.io/version: v0.6.0
      helm.sh/chart: autoscale-operator-0.6.0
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
      app.kubernetes.io/version: v0.6.0
      helm.sh/chart: autoscale-operator-0.6.0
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
      app.kubernetes.io/version: v0.6.0
      helm.sh/chart: autoscale-operator-0.6.0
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
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:32Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:32Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:05Z"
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
        sampleTime: "2027-01-02T04:25:05Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:25:05Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:25:05Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:25:05Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: f209c025-46b4-4065-8e96-48cd4e61878b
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
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:34Z"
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
        sampleTime: "2027-01-02T04:24:34Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:36Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:34Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c347514a-a285-47e7-b1b0-a64624f5f3ba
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
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:34Z"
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
        sampleTime: "2027-01-02T04:24:34Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:36Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:34Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: b6bd0454-f7b5-41b2-a5d3-f9128e2fd59a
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:33Z"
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
        sampleTime: "2027-01-02T04:25:33Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:25:47Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: aef971c6-c5dd-4a6b-bb3a-be2c2da5b570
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
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:34Z"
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
        sampleTime: "2027-01-02T04:24:34Z"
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
      time: "2027-01-02T04:24:36Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T04:24:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:34Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 29506075-9596-4ddc-8707-faa6854b4e23
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    generateName: web-
    name: web-vbksg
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
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:34Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:36Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:34Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e29d8063-6a5e-4406-8666-89bbe1e4e5b8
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 8f51562e-2c9f-4eb0-b098-912d3c20a533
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
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:35Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: d0d0ffb9-c4ce-43f3-af08-f8ef879e6b30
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
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:33Z"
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
      time: "2027-01-02T04:24:33Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T04:24:33Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-02T04:24:33Z"
    load: <unknown>/100
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: 75976bbc-2ee8-47e3-828e-558b5c203831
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: bde2cd46-10c0-4bab-ab2b-bfa50d78bfe5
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
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:32Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:33Z"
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
        sampleTime: "2027-01-02T04:24:33Z"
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
      time: "2027-01-02T04:24:35Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T04:24:33Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:33Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 315eae9f-c55a-4721-961a-519e2d1a56f3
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 51b82e4a-5242-46b2-962b-3447a125538d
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
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
        sampleTime: "2027-01-02T04:24:37Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d3e90d86-350c-46fc-a4c6-097db0dd24bd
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
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:50Z"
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
        sampleTime: "2027-01-02T04:24:50Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:50Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:50Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:50Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 717e5af4-9c1d-4a20-be31-1fd9b793c92f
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: b147cf23-4499-404a-8570-ba69da86121a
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
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:34Z"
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
        sampleTime: "2027-01-02T04:24:34Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:36Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:34Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d6f7ed5d-3160-4ca2-a154-7f82080ab882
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
    - lastTransitionTime: "2027-01-02T04:24:43Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:43Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:43Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:33Z"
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
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6caa6daf-6ef8-4b66-b92d-c5e8054191c8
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
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
        sampleTime: "2027-01-02T04:24:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 5fece936-d8dc-4114-bbbe-2bf5b9ec613f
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: baf7b9f1-b2c9-4aff-bcbd-8dc9008e6dad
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
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
        sampleTime: "2027-01-02T04:24:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 42041fb8-7a61-4a05-8167-fd4baf4a1e2f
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the demand is above the maxReplicas of the spec or of an active schedule,
        so the service is short of capacity
      observedGeneration: 1
      reason: AtMaxReplicas
      status: "True"
      type: ScalingLimited
    desiredReplicas: 20
    lastDecision:
      current: 10
      maxReplicas: 20
      metrics:
      - bounded: 20
        limited: 20
        name: load
        raw: 4000
        rule: AtMaxReplicas
        sampleTime: "2027-01-02T04:24:55Z"
        stabilized: 20
        target: 100m
        tolerated: 4000
        validity: Valid
        value: "40"
      minReplicas: 2
      result: 20
      rule: AtMaxReplicas
      time: "2027-01-02T04:25:05Z"
    lastScaleUp:
      from: 10
      time: "2027-01-02T04:25:05Z"
      to: 20
    lastSuccessfulScaleTime: "2027-01-02T04:25:05Z"
    load: 40/100m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4000
    targetReplicas: 20
    targetUID: 307833a0-a40f-4465-8c53-87e08f2999d1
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
      time: "2027-01-02T04:24:37Z"
    load: <unknown>/83%
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 7e0d06a3-47fe-4e64-90d6-aebcccf32fa8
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
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
        sampleTime: "2027-01-02T04:24:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:36Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 31f0b63d-f8ac-47bf-be9f-43d3fa07ff23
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
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
        sampleTime: "2027-01-02T04:24:37Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-02T04:24:39Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T04:24:37Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:37Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 90277fe4-5e89-42d7-ac10-c1ebbd8bc166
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
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
        sampleTime: "2027-01-02T04:24:44Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:44Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 90277fe4-5e89-42d7-ac10-c1ebbd8bc166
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
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
        sampleTime: "2027-01-02T04:24:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 8dc12b9e-8c78-44d8-9d0a-4f0e1f955594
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
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: 6228ff0a-ef4b-403d-91c0-b66fae1761c0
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
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
        sampleTime: "2027-01-02T04:24:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: b666c500-84d9-40d6-812e-a4ff320cb34f
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-51
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - busyThreshold: 200m
      name: cpu
      resource:
        name: cpu
        target:
          averageValue: 500m
          type: AverageValue
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    busy:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count is above maxReplicas and held there until all metrics
        are valid; to go down to maxReplicas now, run kubectl autoscaler pause web
        --replicas 20 --for 2m -n case-51
      observedGeneration: 1
      reason: AboveMaxReplicas
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 30
    lastDecision:
      current: 30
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
      minReplicas: 2
      result: 30
      rule: AboveMaxReplicas
      time: "2027-01-02T04:24:37Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 30
    targetUID: 50611498-72b3-4114-ba40-5e75c4e03221
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-52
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
      metricProfileRef: case-52-0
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
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
        sampleTime: "2027-01-02T04:24:37Z"
        stabilized: 1
        target: 1e-06m
        tolerated: 2147483647
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 1
      rule: AtMaxReplicas
      time: "2027-01-02T04:24:37Z"
    load: 400/1e-06m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2147483647
    targetReplicas: 1
    targetUID: 6487c59a-f9bc-4f21-aee1-b1772663dd56
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-53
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
      metricProfileRef: case-53-0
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
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
        sampleTime: "2027-01-02T04:24:36Z"
        stabilized: 1000
        target: 1T
        tolerated: 1
        validity: Valid
        value: "400"
      minReplicas: 1000
      result: 1000
      rule: AtMinReplicas
      time: "2027-01-02T04:24:36Z"
    load: 400/1T
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    shadow:
      divergence: 999
      replicas: 1000
      targetUID: 82fccd06-8c67-46b9-8ef6-8a1e3df5c8a2
      time: "2027-01-02T04:24:36Z"
    targetReplicas: 1
    targetUID: 82fccd06-8c67-46b9-8ef6-8a1e3df5c8a2
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-54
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
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "proxy": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: 'a forecast needs a metric whose past load is in Prometheus; metric
        "cpu": Kubernetes'' metrics APIs keep no history; use a MetricProfile, such
        as the chart''s cpu; metric "proxy": Kubernetes'' metrics APIs keep no history;
        use a MetricProfile, such as the chart''s cpu'
      observedGeneration: 1
      reason: NoHistory
      status: "False"
      type: ForecastUseful
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
      time: "2027-01-02T04:24:36Z"
    load: <unknown>/60%,<unknown>/100m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: a468d3d0-f0fe-4991-9cce-a71b43071f5c
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-55
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      scaleUpMaxStep: 4
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-55-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    - behavior:
        scaleDownStabilizationSeconds: 600
      metricProfileRef: case-55-0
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
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
        sampleTime: "2027-01-02T04:24:37Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: backlog
        raw: 4
        sampleTime: "2027-01-02T04:24:37Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:39Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:37Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:37Z"
    load: 100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e73b6445-3802-44ce-ab4b-3527a5c70671
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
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
      name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:46Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:46Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:46Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
    namespace: case-57
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-57-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web.v2
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:46Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:46Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:46Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:36Z"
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
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
        sampleTime: "2027-01-02T04:24:37Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:39Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:37Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:37Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 78e49414-1014-4911-bd3e-f59579dc857b
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-59
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-59-0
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
    - lastTransitionTime: "2027-01-02T04:24:40Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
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
        sampleTime: "2027-01-02T04:24:38Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:40Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:38Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:38Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6d4dc094-f93b-4819-af88-81cd3f75878b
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4c184561-ddf7-4f16-8441-46a93eca91d9
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-61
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
      time: "2027-01-02T04:24:37Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: c0e00dbd-e19a-485c-a739-35183011463f
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-62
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
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
      time: "2027-01-02T04:24:37Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: e9353b77-673e-4be3-8f81-3f3aa0b27f8b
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
    - metricProfileRef: case-63-0
      name: whole
      targetPerReplica: 100
    - metricProfileRef: case-63-0
      name: thousands
      targetPerReplica: 1k
    - metricProfileRef: case-63-0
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
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: 'metric "cores": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "memory": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:37Z"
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
        sampleTime: "2027-01-02T04:24:37Z"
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
        sampleTime: "2027-01-02T04:24:37Z"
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
        sampleTime: "2027-01-02T04:24:37Z"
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
      time: "2027-01-02T04:24:39Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T04:24:37Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:37Z"
    load: 100/100,100/1k,100/537M,<unknown>/2,<unknown>/1.5Gi
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 40fff5e0-2006-4060-ae43-da4c5e254ba6
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-64
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Wait
    maxReplicas: 20
    metrics:
    - activationThreshold: 0
      metricProfileRef: case-64-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 4
    lastDecision:
      current: 0
      maxReplicas: 20
      metrics:
      - bounded: 4
        limited: 4
        name: load
        raw: 4
        sampleTime: "2027-01-02T04:24:38Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 0
      result: 4
      time: "2027-01-02T04:24:38Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 0
    targetUID: 8afad91a-d295-4e3a-861f-d2e04778d2b2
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
    - activationThreshold: 0
      metricProfileRef: case-65-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:37Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: 54afcdce-c498-4a67-83f1-389987c39a37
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
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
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
        sampleTime: "2027-01-02T04:24:38Z"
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
      time: "2027-01-02T04:24:38Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: a7f34ecb-a9ea-4103-8369-15714dcffbf3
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
    metrics:
    - metricProfileRef: case-67-0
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
    - lastTransitionTime: "2027-01-02T04:24:40Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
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
        sampleTime: "2027-01-02T04:24:40Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:40Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:38Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:38Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 12391e03-ba4b-4987-825c-4a0f0a230207
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-68
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-68-0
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
    - lastTransitionTime: "2027-01-02T04:24:40Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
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
        sampleTime: "2027-01-02T04:24:38Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      schedules:
      - night
      time: "2027-01-02T04:24:40Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:38Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:38Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 7a36c4cd-2456-40b9-bf05-ab8820137892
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
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    desiredReplicas: 1
    lastDecision:
      current: 1
      maxReplicas: 20
      metrics:
      - bounded: 1
        limited: 1
        name: schedules
        raw: 1
        stabilized: 1
        tolerated: 1
        validity: Valid
      minReplicas: 1
      result: 1
      time: "2027-01-02T04:24:38Z"
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 1
    targetUID: 1bd2c13f-3af0-4d0a-8841-e6af2af80cec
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
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:34Z"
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
        sampleTime: "2027-01-02T04:24:34Z"
        stabilized: 20
        target: "100"
        tolerated: 4
        validity: Valid
        value: "20"
      minReplicas: 2
      result: 20
      rule: ScaleDownStabilized
      time: "2027-01-02T04:24:36Z"
    lastScaleDownTime: "2027-01-02T04:24:34Z"
    lastSuccessfulScaleTime: "2027-01-02T04:24:34Z"
    load: 20/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    scaleDownPendingSince: "2027-01-02T04:24:34Z"
    targetReplicas: 20
    targetUID: a9460997-fae1-4932-b0e1-b48baecf20dd
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-70
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      scaleUpMaxStep: 10%
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-70-0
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
    - lastTransitionTime: "2027-01-02T04:24:40Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:09Z"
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
        sampleTime: "2027-01-02T04:24:57Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:25:09Z"
    lastScaleUp:
      from: 3
      time: "2027-01-02T04:25:09Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:25:09Z"
    load: 133/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: a398b401-b9ef-488a-a965-5ebe34d79b6e
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-71
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - name: memory
      resource:
        name: memory
        target:
          averageValue: 512m
          type: AverageValue
    - name: cpu
      resource:
        name: cpu
        target:
          averageValue: 50
          type: AverageValue
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 2
    conditions:
    - lastTransitionTime: "2027-01-02T04:24:40Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: 'metric "memory": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "cpu": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: nothing suggests that more replicas would not help
      observedGeneration: 1
      reason: NoProblemSeen
      status: "True"
      type: ScalingEffective
    desiredReplicas: 2
    lastDecision:
      current: 2
      maxReplicas: 20
      metrics:
      - bounded: 0
        limited: 0
        name: memory
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: "0.512"
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: "50"
        tolerated: 0
        validity: Invalid
      minReplicas: 2
      result: 2
      rule: AllMetricsInvalid
      time: "2027-01-02T04:24:40Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T04:24:38Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-02T04:24:38Z"
    load: <unknown>/0.512,<unknown>/50
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: 94e30bde-6151-4110-8c4e-06a6846b726e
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
      name: load-1
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
      name: load-2
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
      name: load-3
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
      name: load-4
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
      name: load-5
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
      name: load-6
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
      name: load-7
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
      name: load-8
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
      name: load-9
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-72-0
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
    - lastTransitionTime: "2027-01-02T04:24:41Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:39Z"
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
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-2
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-3
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-4
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-5
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-6
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-7
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-8
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-9
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-10
        raw: 4
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:41Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:39Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:39Z"
    load: 100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 15fd85ab-014c-4cc3-b379-b26bc1ba55d0
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: order-service
    namespace: case-73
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
      metricProfileRef: case-73-0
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
    - lastTransitionTime: "2027-01-02T04:24:48Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:48Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:48Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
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
    namespace: case-75
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-75-0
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
    - lastTransitionTime: "2027-01-02T04:24:42Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:39Z"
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
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:42Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:39Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:39Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 423c02f7-a62e-49d9-bff8-4857541704df
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-76
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      toleranceDown: "1"
      toleranceUp: 500m
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-76-0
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
    - lastTransitionTime: "2027-01-02T04:24:40Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:38Z"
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
        sampleTime: "2027-01-02T04:24:38Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:40Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:38Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:38Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: a9f99c32-8026-420c-9f56-613a2e5c039b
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
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:35Z"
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
        sampleTime: "2027-01-02T04:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:35Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 3
      replicas: 4
      targetUID: 88750ef9-26f4-47c8-adb3-a686742a3b3e
      time: "2027-01-02T04:24:35Z"
    targetReplicas: 1
    targetUID: 88750ef9-26f4-47c8-adb3-a686742a3b3e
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
    - lastTransitionTime: "2027-01-02T04:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:34Z"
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
        sampleTime: "2027-01-02T04:24:34Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-02T04:24:36Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T04:24:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:34Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 3f4d3c1a-0ddf-48dd-b33f-6aa5691c5ea0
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
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:33Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:34Z"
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
        sampleTime: "2027-01-02T04:24:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 0
      replicas: 4
      targetUID: 3f4d3c1a-0ddf-48dd-b33f-6aa5691c5ea0
      time: "2027-01-02T04:24:34Z"
    targetReplicas: 4
    targetUID: 3f4d3c1a-0ddf-48dd-b33f-6aa5691c5ea0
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
    - lastTransitionTime: "2027-01-02T04:25:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:25:13Z"
      message: ScaleBinding "busy-pods" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:25:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:14Z"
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
        sampleTime: "2027-01-02T04:25:14Z"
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
      time: "2027-01-02T04:25:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:25:14Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:25:14Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4925afc6-0656-4105-8272-c65129f2013a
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
    - lastTransitionTime: "2027-01-02T04:24:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:54Z"
      message: ScaleBinding "by-cpu" names this AutoScaler; spec.replicas was last
        set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:56Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:56Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:56Z"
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
        sampleTime: "2027-01-02T04:24:56Z"
        stabilized: 4
        target: 60%
        tolerated: 4
        validity: Valid
        value: 60%
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:56Z"
    load: 60%/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4954ff8c-18f2-4751-b178-b8e2ecc42052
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
    - lastTransitionTime: "2027-01-02T04:24:41Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "falling" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:57Z"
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
        sampleTime: "2027-01-02T04:25:57Z"
        stabilized: 8
        target: "100"
        tolerated: 2
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 8
      rule: ScaleDownStabilized
      time: "2027-01-02T04:25:57Z"
    lastScaleUp:
      from: 6
      time: "2027-01-02T04:24:54Z"
      to: 8
    lastSuccessfulScaleTime: "2027-01-02T04:24:54Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2
    scaleDownPendingSince: "2027-01-02T04:24:57Z"
    targetReplicas: 8
    targetUID: 7b10c2f4-7e2c-4701-bbfd-dd0b644f5c6a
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
    - lastTransitionTime: "2027-01-02T04:24:42Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "growing" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:39Z"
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
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:42Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:39Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:39Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 53748818-1e99-4f3c-ab79-1f370207612a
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
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: ScaleBinding "idle" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:59Z"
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
        sampleTime: "2027-01-02T04:25:01Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-02T04:25:06Z"
    lastScaleDownTime: "2027-01-02T04:25:06Z"
    lastSuccessfulScaleTime: "2027-01-02T04:25:06Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 1d6512e6-cf67-4a20-a376-a1f5c7b6370b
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
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: ScaleBinding "idle-paused" names this AutoScaler
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:07Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:58Z"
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
        sampleTime: "2027-01-02T04:25:02Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-02T04:25:07Z"
    lastScaleDownTime: "2027-01-02T04:25:02Z"
    lastSuccessfulScaleTime: "2027-01-02T04:25:02Z"
    load: 0/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 08041460-1557-4f3c-9229-dff58704eea2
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
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: there is no work, so the StatefulSet is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: ScaleBinding "idle-set.statefulset.apps" names this AutoScaler; spec.replicas
        was last set by upgrade.test; if your manifest sets this field, remove it
        as docs/tasks/remove-replicas.md describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:59Z"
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
        sampleTime: "2027-01-02T04:25:02Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-02T04:25:02Z"
    lastScaleDownTime: "2027-01-02T04:25:02Z"
    lastSuccessfulScaleTime: "2027-01-02T04:25:02Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: a083326e-9c32-4891-86f1-f1a0f4fcc607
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
    - lastTransitionTime: "2027-01-02T04:25:09Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:25:07Z"
      message: ScaleBinding "manifest-zero" names this AutoScaler; spec.replicas was
        last set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:25:07Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:25:09Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:09Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:09Z"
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
        sampleTime: "2027-01-02T04:25:13Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-02T04:25:13Z"
    lastScaleDownTime: "2027-01-02T04:25:13Z"
    lastSuccessfulScaleTime: "2027-01-02T04:25:13Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: a1fd8450-8e2d-4138-b7f2-3f8c7b4e6b63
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
    - lastTransitionTime: "2027-01-02T04:25:01Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:57Z"
      message: ScaleBinding "namesake.statefulset.apps" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:57Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:59Z"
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
        sampleTime: "2027-01-02T04:24:59Z"
        stabilized: 6
        target: "100"
        tolerated: 6
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 6
      time: "2027-01-02T04:25:01Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:59Z"
      to: 6
    lastSuccessfulScaleTime: "2027-01-02T04:24:59Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 6
    targetReplicas: 6
    targetUID: b6b28327-dd9a-45c8-831c-f624467903d0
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
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:57Z"
      message: ScaleBinding "new-metric" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:57Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:57Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:24:57Z"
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
        sampleTime: "2027-01-02T04:24:57Z"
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
      time: "2027-01-02T04:24:59Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:57Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:57Z"
    load: 100/100,<unknown>/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e389e1dd-6e14-4a56-9fcd-1c8f2363abad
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
    - lastTransitionTime: "2027-01-02T04:24:58Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:54Z"
      message: ScaleBinding "new-policy" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:56Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:56Z"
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
        sampleTime: "2027-01-02T04:24:56Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:58Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:56Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:56Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 7986da95-a60a-4762-a036-7430785ed9e3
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
    - lastTransitionTime: "2027-01-02T04:24:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:56Z"
      message: ScaleBinding "new-quantity" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:57Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:57Z"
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
        sampleTime: "2027-01-02T04:24:57Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:59Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:57Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:57Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 8b6d785e-b618-420f-bb1d-337815d771bb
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
    - lastTransitionTime: "2027-01-02T04:25:17Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: ScaleBinding "old-higher" names this AutoScaler; spec.replicas was
        last set by deployer; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:25:15Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:15Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:15Z"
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
        sampleTime: "2027-01-02T04:25:15Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:25:17Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:25:15Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:25:15Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e12b53f8-1c2a-4132-b16b-79e13de26a17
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
    - lastTransitionTime: "2027-01-02T04:25:17Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: ScaleBinding "old-lower" names this AutoScaler; spec.replicas was last
        set by deployer; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:25:15Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:15Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:15Z"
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
        sampleTime: "2027-01-02T04:25:15Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:25:17Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:25:15Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:25:15Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2de16500-4725-494c-9c00-4ec48763ac10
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
    - lastTransitionTime: "2027-01-02T04:25:16Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: ScaleBinding "old-paused" names this AutoScaler; spec.replicas was
        last set by deployer
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:17Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:14Z"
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
        sampleTime: "2027-01-02T04:26:18Z"
        stabilized: 12
        target: "100"
        tolerated: 12
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 12
      time: "2027-01-02T04:26:18Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:25:14Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:25:14Z"
    load: 133/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 12
    targetReplicas: 9
    targetUID: 66c9017f-90c2-4a27-9385-77a00f17e2a4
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
    - lastTransitionTime: "2027-01-02T04:25:17Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: ScaleBinding "old-redeployed" names this AutoScaler; spec.replicas
        was last set by deployer; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:25:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:25:15Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:15Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:15Z"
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
        sampleTime: "2027-01-02T04:25:15Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:25:17Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:25:15Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:25:15Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 3644c33d-20ec-4b7a-9366-f8b1e834a52a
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
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "paused" names this AutoScaler; spec.replicas was last
        set by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:39Z"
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
        sampleTime: "2027-01-02T04:24:39Z"
        stabilized: 1
        target: "100"
        tolerated: 1
        validity: Valid
        value: "50"
      minReplicas: 1
      result: 1
      time: "2027-01-02T04:24:39Z"
    load: 50/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 2
    targetUID: 89d8b85c-9bfe-4837-8ccf-f514e58b66b4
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
    - lastTransitionTime: "2027-01-02T04:25:21Z"
      message: 'the rollout of Deployment "raised" is not making progress: its new
        pods cannot start because of their image, configuration or init containers;
        kubectl describe pod shows what to correct. The replica count is not lowered
        until they are Ready, or the rollout is fixed or undone'
      observedGeneration: 3
      reason: RolloutStalled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:25:18Z"
      message: ScaleBinding "raised" names this AutoScaler
      observedGeneration: 3
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:25:18Z"
      message: the Deployment exists
      observedGeneration: 3
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:25:19Z"
      message: every metric has a valid sample
      observedGeneration: 3
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:19Z"
      message: the replica count can be written
      observedGeneration: 3
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:26:23Z"
      message: a rollout's new pods fail, so the replica count is raised until the
        pods of the old revision meet the demand
      observedGeneration: 3
      reason: RolloutCompensated
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T04:26:23Z"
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
        sampleTime: "2027-01-02T04:26:23Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 5
      rule: RolloutCompensated
      time: "2027-01-02T04:26:23Z"
    lastScaleUp:
      from: 4
      time: "2027-01-02T04:26:23Z"
      to: 5
    lastSuccessfulScaleTime: "2027-01-02T04:26:23Z"
    load: 100/100
    observedGeneration: 3
    readyReplicas: 3
    recommendedReplicas: 4
    targetReplicas: 5
    targetUID: 88de523e-32cc-4db8-8ea6-630d8885ba6c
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
    - lastTransitionTime: "2027-01-02T04:25:09Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:25:07Z"
      message: ScaleBinding "single-event" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:25:07Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:25:07Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:25:07Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:25:07Z"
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
        sampleTime: "2027-01-02T04:25:07Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:25:09Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:25:07Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:25:07Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: f3ee6e27-91d5-4d35-824b-de2cf189b1ba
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
    - lastTransitionTime: "2027-01-02T04:24:42Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: ScaleBinding "steady" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:40Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:40Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:40Z"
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
        sampleTime: "2027-01-02T04:24:40Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T04:24:42Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T04:24:40Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T04:24:40Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 76f0ee75-9b58-458c-8fd7-a8295ab2a7d0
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
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T04:24:39Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T04:24:38Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T04:24:39Z"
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
        sampleTime: "2027-01-02T04:24:56Z"
        stabilized: 2
        target: "100"
        tolerated: 1
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 2
      rule: AtMinReplicas
      time: "2027-01-02T04:24:56Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 4
    targetUID: 76f0ee75-9b58-458c-8fd7-a8295ab2a7d0
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-1
  spec:
    claimedAt: "2027-01-02T04:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: be218e66-b5a2-4907-ad0e-6c1681a34597
    targetRef:
      name: web
    targetUID: f209c025-46b4-4065-8e96-48cd4e61878b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-10
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 67b51fde-c0f6-4b96-9cdc-77419bb42b20
    targetRef:
      name: web
    targetUID: c347514a-a285-47e7-b1b0-a64624f5f3ba
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-11
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 0f40e7d4-76d2-4a15-bdae-9361b8e4eb7d
    targetRef:
      name: web
    targetUID: b6bd0454-f7b5-41b2-a5d3-f9128e2fd59a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-12
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2b15b9e3-b3b8-422a-b2f4-3671a01f6d6d
    targetRef:
      name: web
    targetUID: aef971c6-c5dd-4a6b-bb3a-be2c2da5b570
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-13
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 59864a15-9074-4a49-bab4-7e42b611da38
    targetRef:
      name: web
    targetUID: 29506075-9596-4ddc-8707-faa6854b4e23
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-14
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web-vbksg
    ownerUID: c342ceaa-c968-495b-b890-9751a9a27840
    targetRef:
      name: web
    targetUID: e29d8063-6a5e-4406-8666-89bbe1e4e5b8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web-vbksg
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web-vbksg
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-15
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: dev-web
    ownerUID: d5ea825a-87c2-4ea6-b41b-1e84de33a36a
    targetRef:
      name: web
    targetUID: 8f51562e-2c9f-4eb0-b098-912d3c20a533
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: dev-web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: dev-web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-16
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 4babece3-f019-4fd7-9da6-f4d1c532be12
    pause: Warn
    targetRef:
      name: web
    targetUID: d0d0ffb9-c4ce-43f3-af08-f8ef879e6b30
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-19
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: dab60a46-43c8-452c-9534-386194e6f227
    targetRef:
      name: web
    targetUID: 75976bbc-2ee8-47e3-828e-558b5c203831
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-20
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 29710683-7a98-4264-98ef-ff63c230b468
    targetRef:
      name: web
    targetUID: bde2cd46-10c0-4bab-ab2b-bfa50d78bfe5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-3
  spec:
    claimedAt: "2027-01-02T04:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: c411327d-ac18-458b-835e-d971ddae260e
    targetRef:
      name: web
    targetUID: 315eae9f-c55a-4721-961a-519e2d1a56f3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-35
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 8d0d5e90-352b-44c8-9ebe-eec3648491e5
    targetRef:
      name: web
    targetUID: 51b82e4a-5242-46b2-962b-3447a125538d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-36
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2069db6e-fbf8-41a5-ba81-e72337f1aa44
    targetRef:
      name: web
    targetUID: d3e90d86-350c-46fc-a4c6-097db0dd24bd
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-37
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 0c1e6a50-301a-459b-a906-6cb80ff49d23
    targetRef:
      name: web
    targetUID: 717e5af4-9c1d-4a20-be31-1fd9b793c92f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-38
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 8d707cc5-ffe3-4501-b287-766aea36b322
    targetRef:
      name: web
    targetUID: b147cf23-4499-404a-8570-ba69da86121a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-39
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 3f4b0e6f-10b4-4b8c-aa12-be4275356b1d
    targetRef:
      name: web
    targetUID: d6f7ed5d-3160-4ca2-a154-7f82080ab882
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-4
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 2637a1e6-3528-4970-b539-1520b5fb12a3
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
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-40
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 4c800451-0697-48d4-93d8-0f6c65f6fd25
    targetRef:
      name: web
    targetUID: 6caa6daf-6ef8-4b66-b92d-c5e8054191c8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-41
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 490bba51-0fd9-4508-9d02-562a4edb1397
    targetRef:
      name: web
    targetUID: 5fece936-d8dc-4114-bbbe-2bf5b9ec613f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-42
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 1d7b6d61-8c62-48f1-abbb-33f89eecb2a7
    targetRef:
      name: web
    targetUID: baf7b9f1-b2c9-4aff-bcbd-8dc9008e6dad
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-43
  spec:
    claimedAt: "2027-01-02T04:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 5f81abb9-4be6-47b1-a379-87eeee23a8f8
    targetRef:
      name: web
    targetUID: 42041fb8-7a61-4a05-8167-fd4baf4a1e2f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-44
  spec:
    claimedAt: "2027-01-02T04:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: d8ca6dea-2534-4572-8ea0-f3fd749cac61
    targetRef:
      name: web
    targetUID: 307833a0-a40f-4465-8c53-87e08f2999d1
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-45
  spec:
    claimedAt: "2027-01-02T04:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 3585bc84-d76a-43ae-9f47-4076f89bc5b1
    targetRef:
      name: web
    targetUID: 7e0d06a3-47fe-4e64-90d6-aebcccf32fa8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-46
  spec:
    claimedAt: "2027-01-02T04:24:35Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: e5a6a14b-472e-4a5b-a128-95b202794750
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
      time: "2027-01-02T04:24:35Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-47
  spec:
    claimedAt: "2027-01-02T04:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: 5c4448b6-ce75-4071-9b4b-4e85756127e5
    targetRef:
      name: web
    targetUID: 90277fe4-5e89-42d7-ac10-c1ebbd8bc166
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:35Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-49
  spec:
    claimedAt: "2027-01-02T04:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f54e7ece-75ad-4288-b7be-cc8f57950001
    targetRef:
      name: web
    targetUID: 8dc12b9e-8c78-44d8-9d0a-4f0e1f955594
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-5
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 09b7b039-6359-48f3-ac0c-7aa374b34e2c
    targetRef:
      name: web
    targetUID: 6228ff0a-ef4b-403d-91c0-b66fae1761c0
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-50
  spec:
    claimedAt: "2027-01-02T04:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 869bbdd9-8fb9-4755-9d08-279b509784b7
    targetRef:
      name: web
    targetUID: b666c500-84d9-40d6-812e-a4ff320cb34f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-51
  spec:
    claimedAt: "2027-01-02T04:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 3164be34-2f2f-4614-9e17-69831854d2c1
    targetRef:
      name: web
    targetUID: 50611498-72b3-4114-ba40-5e75c4e03221
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-52
  spec:
    claimedAt: "2027-01-02T04:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 21306e11-fe6f-4d15-83e2-7c562513f647
    pause: Warn
    targetRef:
      name: web
    targetUID: 6487c59a-f9bc-4f21-aee1-b1772663dd56
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:36Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-54
  spec:
    claimedAt: "2027-01-02T04:24:36Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 95c779e5-a277-4a7a-8ed1-d234622dff0c
    targetRef:
      name: web
    targetUID: a468d3d0-f0fe-4991-9cce-a71b43071f5c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:36Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-55
  spec:
    claimedAt: "2027-01-02T04:24:36Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: efbb96cd-990f-47fa-b7ca-1e437d5b255e
    targetRef:
      name: web
    targetUID: e73b6445-3802-44ce-ab4b-3527a5c70671
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:36Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
    namespace: case-56
  spec:
    claimedAt: "2027-01-02T04:24:36Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    ownerUID: cd054f25-282c-4430-aec5-6803229c383c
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
      time: "2027-01-02T04:24:36Z"
    - by: admin
      epoch: 1
      owner: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web.v2
    namespace: case-57
  spec:
    claimedAt: "2027-01-02T04:24:36Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web.v2.blue
    ownerUID: 28acc71f-0a32-4bc8-9842-b445138e7ad1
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
      time: "2027-01-02T04:24:36Z"
    - by: admin
      epoch: 1
      owner: web.v2.blue
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-58
  spec:
    claimedAt: "2027-01-02T04:24:36Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 39d62c91-2076-4036-b02d-581cfc94055f
    targetRef:
      name: web
    targetUID: 78e49414-1014-4911-bd3e-f59579dc857b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:36Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-59
  spec:
    claimedAt: "2027-01-02T04:24:36Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: bf72bee8-ebb3-48fd-804d-82980b92ff4d
    targetRef:
      name: web
    targetUID: 6d4dc094-f93b-4819-af88-81cd3f75878b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:36Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-6
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f4b3b304-bc35-44c6-828e-6340f068b728
    targetRef:
      name: web
    targetUID: 4c184561-ddf7-4f16-8441-46a93eca91d9
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-61
  spec:
    claimedAt: "2027-01-02T04:24:36Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 0b20656d-8e7c-4d6c-9f36-f76d3a4754f8
    targetRef:
      name: web
    targetUID: c0e00dbd-e19a-485c-a739-35183011463f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:36Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-62
  spec:
    claimedAt: "2027-01-02T04:24:36Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 28a75716-4963-4e20-9cb5-5487dc80b628
    targetRef:
      name: web
    targetUID: e9353b77-673e-4be3-8f81-3f3aa0b27f8b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:37Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:36Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-63
  spec:
    claimedAt: "2027-01-02T04:24:37Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2cea14dd-e7a8-44fc-b70f-bea58d66f076
    targetRef:
      name: web
    targetUID: 40fff5e0-2006-4060-ae43-da4c5e254ba6
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:37Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:37Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-64
  spec:
    claimedAt: "2027-01-02T04:24:37Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: acf9ec2f-3bea-48b4-a324-d72a62d2ec91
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
      time: "2027-01-02T04:24:37Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:37Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-65
  spec:
    claimedAt: "2027-01-02T04:24:37Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 5a0f54a0-5b76-4d42-a410-8224091cf266
    targetRef:
      name: web
    targetUID: 54afcdce-c498-4a67-83f1-389987c39a37
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:37Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:37Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-66
  spec:
    claimedAt: "2027-01-02T04:24:37Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6a941261-ab92-4fdf-8b3d-1789f905e52b
    targetRef:
      name: web
    targetUID: a7f34ecb-a9ea-4103-8369-15714dcffbf3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:37Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-67
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f92794f4-2ab7-40e4-ba09-8a1f9ae843ef
    targetRef:
      name: web
    targetUID: 12391e03-ba4b-4987-825c-4a0f0a230207
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-68
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: b468ab67-37bb-4417-827d-53ba6faf73a7
    targetRef:
      name: web
    targetUID: 7a36c4cd-2456-40b9-bf05-ab8820137892
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-69
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: fbcd6960-aff0-4e2b-926d-ca6849b19d53
    targetRef:
      name: web
    targetUID: 1bd2c13f-3af0-4d0a-8841-e6af2af80cec
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-7
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: cffee27e-a49f-44a1-9b00-368afe08743b
    targetRef:
      name: web
    targetUID: a9460997-fae1-4932-b0e1-b48baecf20dd
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-70
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 23b33792-82d4-48ed-8f4d-05e17cd18edf
    targetRef:
      name: web
    targetUID: a398b401-b9ef-488a-a965-5ebe34d79b6e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-71
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 16533992-6a7a-4fd0-8ae4-7babd6fb2ff2
    targetRef:
      name: web
    targetUID: 94e30bde-6151-4110-8c4e-06a6846b726e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-72
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: a7c5113c-83d1-46f2-96c2-3499f0731c44
    targetRef:
      name: web
    targetUID: 15fd85ab-014c-4cc3-b379-b26bc1ba55d0
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-75
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 65f4d52e-24dd-469a-a49a-bb80e9c62ba0
    targetRef:
      name: web
    targetUID: 423c02f7-a62e-49d9-bff8-4857541704df
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-76
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: cdea51f4-70f2-4438-8c39-119b98bbff5b
    targetRef:
      name: web
    targetUID: a9f99c32-8026-420c-9f56-613a2e5c039b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-9
  spec:
    claimedAt: "2027-01-02T04:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: 017c5b55-15cb-4483-916e-98c21ced99b6
    targetRef:
      name: web
    targetUID: 3f4d3c1a-0ddf-48dd-b33f-6aa5691c5ea0
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:33Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: busy-pods
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:25:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: busy-pods
    ownerUID: 3415dc85-55a5-4c1c-b317-8474154afdad
    targetRef:
      name: busy-pods
    targetUID: 4925afc6-0656-4105-8272-c65129f2013a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: busy-pods
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:25:13Z"
    - by: admin
      epoch: 1
      owner: busy-pods
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:25:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: by-cpu
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: by-cpu
    ownerUID: da4d04cc-1920-4d74-84f3-13d93a2fa0dc
    targetRef:
      name: by-cpu
    targetUID: 4954ff8c-18f2-4751-b178-b8e2ecc42052
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: by-cpu
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:54Z"
    - by: admin
      epoch: 1
      owner: by-cpu
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: falling
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: falling
    ownerUID: 9438729d-f759-459a-a1b2-2ae21e8748f3
    targetRef:
      name: falling
    targetUID: 7b10c2f4-7e2c-4701-bbfd-dd0b644f5c6a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: falling
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: falling
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: growing
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: growing
    ownerUID: 9ad35b67-7663-44ff-b574-b55136eff592
    targetRef:
      name: growing
    targetUID: 53748818-1e99-4f3c-ab79-1f370207612a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: growing
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:39Z"
    - by: admin
      epoch: 1
      owner: growing
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle
    ownerUID: 98793597-fcc9-4635-95ec-0982b64a1506
    targetRef:
      name: idle
    targetUID: 1d6512e6-cf67-4a20-a376-a1f5c7b6370b
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:58Z"
    - by: admin
      epoch: 1
      owner: idle
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:58Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    idle: true
    ownerRef:
      name: idle-paused
    ownerUID: 894e49e6-b3ab-4ae9-99b9-00a3b916c706
    pause: Warn
    targetRef:
      name: idle-paused
    targetUID: 08041460-1557-4f3c-9229-dff58704eea2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-paused
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:58Z"
    - by: admin
      epoch: 1
      owner: idle-paused
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:58Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-set.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:58Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle-set
    ownerUID: d8c60593-c863-4768-8511-59cfca46d3c4
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: idle-set
    targetUID: a083326e-9c32-4891-86f1-f1a0f4fcc607
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-set
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:58Z"
    - by: admin
      epoch: 1
      owner: idle-set
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:58Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: manifest-zero
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:25:07Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ignoreManifestZero: true
    ownerRef:
      name: manifest-zero
    ownerUID: 6cf77872-42a4-464b-8458-b2847d54576e
    targetRef:
      name: manifest-zero
    targetUID: a1fd8450-8e2d-4138-b7f2-3f8c7b4e6b63
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: manifest-zero
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:25:07Z"
    - by: admin
      epoch: 1
      owner: manifest-zero
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:25:07Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: namesake.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: namesake
    ownerUID: bc17d1b0-8c7f-4e8a-bdec-0c8988620139
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: namesake
    targetUID: b6b28327-dd9a-45c8-831c-f624467903d0
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: namesake
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:57Z"
    - by: admin
      epoch: 1
      owner: namesake
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-metric
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-metric
    ownerUID: 47321e4e-d1b8-42f8-b33d-1763ceb8e114
    targetRef:
      name: new-metric
    targetUID: e389e1dd-6e14-4a56-9fcd-1c8f2363abad
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-metric
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:57Z"
    - by: admin
      epoch: 1
      owner: new-metric
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-policy
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-policy
    ownerUID: 08d8e39c-75d7-485a-9c18-5e18fa542295
    targetRef:
      name: new-policy
    targetUID: 7986da95-a60a-4762-a036-7430785ed9e3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-policy
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:54Z"
    - by: admin
      epoch: 1
      owner: new-policy
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-quantity
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:56Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-quantity
    ownerUID: 3b5107cd-1bb5-4685-8a3f-094840ce1d9c
    targetRef:
      name: new-quantity
    targetUID: 8b6d785e-b618-420f-bb1d-337815d771bb
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-quantity
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:56Z"
    - by: admin
      epoch: 1
      owner: new-quantity
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:56Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-higher
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:25:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-higher
    ownerUID: bbe15d94-bf07-48d4-b481-27e9a1f43d24
    targetRef:
      name: old-higher
    targetUID: e12b53f8-1c2a-4132-b16b-79e13de26a17
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-higher
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:25:14Z"
    - by: admin
      epoch: 1
      owner: old-higher
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:25:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-lower
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:25:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-lower
    ownerUID: ec2ef181-72d4-4f3f-a53e-78f6935382fc
    targetRef:
      name: old-lower
    targetUID: 2de16500-4725-494c-9c00-4ec48763ac10
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-lower
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:25:14Z"
    - by: admin
      epoch: 1
      owner: old-lower
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:25:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:25:14Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: old-paused
    ownerUID: 245998e4-1151-42dc-b9f3-0f8d1214dc22
    pause: KeepCount
    targetRef:
      name: old-paused
    targetUID: 66c9017f-90c2-4a27-9385-77a00f17e2a4
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-paused
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:25:14Z"
    - by: admin
      epoch: 1
      owner: old-paused
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:25:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-redeployed
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:25:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-redeployed
    ownerUID: 3fdeab4f-f800-4b92-8988-2db0130aeb53
    targetRef:
      name: old-redeployed
    targetUID: 3644c33d-20ec-4b7a-9366-f8b1e834a52a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-redeployed
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:25:14Z"
    - by: admin
      epoch: 1
      owner: old-redeployed
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:25:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: paused
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: paused
    ownerUID: a0628727-631c-4e31-9a5e-b7335ddaf41a
    pause: Warn
    targetRef:
      name: paused
    targetUID: 89d8b85c-9bfe-4837-8ccf-f514e58b66b4
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: paused
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:39Z"
    - by: admin
      epoch: 1
      owner: paused
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: raised
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:25:18Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: raised
    ownerUID: b7fbb3e7-74e1-4165-800c-ba0ea5876ffe
    targetRef:
      name: raised
    targetUID: 88de523e-32cc-4db8-8ea6-630d8885ba6c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: raised
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:25:18Z"
    - by: admin
      epoch: 1
      owner: raised
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:25:18Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: single-event
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:25:07Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: single-event
    ownerUID: c8426cef-1b89-4c66-8556-0de81402683e
    targetRef:
      name: single-event
    targetUID: f3ee6e27-91d5-4d35-824b-de2cf189b1ba
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: single-event
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:25:07Z"
    - by: admin
      epoch: 1
      owner: single-event
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:25:07Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: steady
    namespace: shop
  spec:
    claimedAt: "2027-01-02T04:24:38Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: steady
    ownerUID: 58951c50-adc2-45e6-a715-4ce6aa10313f
    targetRef:
      name: steady
    targetUID: 76f0ee75-9b58-458c-8fd7-a8295ab2a7d0
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: steady
      phase: Held
      reason: confirmed
      time: "2027-01-02T04:24:38Z"
    - by: admin
      epoch: 1
      owner: steady
      phase: Pending
      reason: claimed
      time: "2027-01-02T04:24:38Z"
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
    held: /web=web-vbksg/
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
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-52
  spec:
    count: 0
    held: /web@open/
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
    namespace: case-55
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
    namespace: case-59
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
    namespace: case-63
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-64
  spec:
    count: 0
    held: /web@open/web@hpa:web/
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
    namespace: case-70
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-71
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
    namespace: case-75
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-76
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
