# Recorded by TestUpgrade from the operator of ee21fea5. Do not edit or regenerate.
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
      app.kubernetes.io/version: v0.6.2
      helm.sh/chart: autoscale-operator-0.6.2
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
      app.kubernetes.io/version: v0.6.2
      helm.sh/chart: autoscale-operator-0.6.2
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
      app.kubernetes.io/version: v0.6.2
      helm.sh/chart: autoscale-operator-0.6.2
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
      app.kubernetes.io/version: v0.6.2
      helm.sh/chart: autoscale-operator-0.6.2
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
      app.kubernetes.io/version: v0.6.2
      helm.sh/chart: autoscale-operator-0.6.2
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
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:26Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:26Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:26Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:09Z"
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
        sampleTime: "2027-01-02T21:25:09Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:25:09Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:25:09Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:25:09Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 966d3156-6a33-47ee-a4c5-cf9ead2aa479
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
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:29Z"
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
        sampleTime: "2027-01-02T21:24:29Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:31Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:29Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:29Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 0e758369-371c-454c-82c8-d49b57113f80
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
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:28Z"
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
        sampleTime: "2027-01-02T21:24:28Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:30Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:28Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:28Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4218f01e-053e-49f1-97d3-9e19c10cd061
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
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:27Z"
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
        sampleTime: "2027-01-02T21:25:24Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:25:32Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:28Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:28Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 35079cd3-ac69-44ec-beb2-663c3c21d6fb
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
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:28Z"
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
        sampleTime: "2027-01-02T21:24:29Z"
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
      time: "2027-01-02T21:24:30Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T21:24:28Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:28Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 53357f87-fe98-4034-88f7-02a2c6c3a6ae
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    generateName: web-
    name: web-95f4f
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
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:29Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:31Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:29Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:29Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 7a3746cf-8ca5-4f69-bda1-489d3fbb6fdd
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
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:29Z"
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
        sampleTime: "2027-01-02T21:24:29Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:31Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:29Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:29Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e227a66f-d9b3-49c5-b8cb-59266c009d11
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
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:29Z"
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
        sampleTime: "2027-01-02T21:24:29Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:29Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 6468d044-7e0f-4dbb-99cf-1905bcdf6896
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
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:28Z"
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
      time: "2027-01-02T21:24:28Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T21:24:28Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-02T21:24:28Z"
    load: <unknown>/100
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: 541c2b9b-2de4-48fe-9127-976ce4504cda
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
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:30Z"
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
        sampleTime: "2027-01-02T21:24:30Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:32Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:30Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:30Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d99cb0e4-a38c-416b-ad69-28e85c4af0cb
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
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:26Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:26Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:27Z"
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
        sampleTime: "2027-01-02T21:24:27Z"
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
      time: "2027-01-02T21:24:29Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T21:24:27Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:27Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 3655e423-e589-4945-993d-2804c33aba08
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
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:30Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:32Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:30Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:30Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c37046b3-109c-4793-8ce5-3971fbe7fb26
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:33Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 52bbb711-154d-48d5-8786-a846efba838d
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
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:45Z"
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
        sampleTime: "2027-01-02T21:24:45Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:45Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:45Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:45Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 1b7f8acb-244a-4b2f-8326-37e65d6c7ad2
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:33Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 9e74eddd-5f31-4ccb-bac4-f90f71f0de60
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:33Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 84ae8a51-6a06-4ef2-9a8a-c58d09496cb1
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
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:27Z"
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:33Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d6ae60f9-04b4-41b3-bd82-6bf85177514f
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:33Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2274a417-829e-47b9-95ee-99310bb51ab2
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
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:30Z"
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
        sampleTime: "2027-01-02T21:24:30Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:32Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:30Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:30Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 20617524-0661-4759-b8f7-1cfea8f64c04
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
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:32Z"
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
        sampleTime: "2027-01-02T21:24:32Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:34Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:32Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:32Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: a65742d1-b4cd-46c6-b4e3-b6515d923dc2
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:30Z"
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
        sampleTime: "2027-01-02T21:24:51Z"
        stabilized: 20
        target: 100m
        tolerated: 4000
        validity: Valid
        value: "33.3"
      minReplicas: 2
      result: 20
      rule: AtMaxReplicas
      time: "2027-01-02T21:25:01Z"
    lastScaleUp:
      from: 12
      time: "2027-01-02T21:25:01Z"
      to: 20
    lastSuccessfulScaleTime: "2027-01-02T21:25:01Z"
    load: 33.3/100m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4000
    targetReplicas: 20
    targetUID: 4c32fc1c-71d1-42bb-8d0c-63569e5034a4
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
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:30Z"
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
      time: "2027-01-02T21:24:30Z"
    load: <unknown>/83%
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: f3e743c3-2db7-47cc-a4e4-02e4ee3f4521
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
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:32Z"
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
        sampleTime: "2027-01-02T21:24:32Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:32Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 3def0545-5266-43bf-b63b-afc517ffe7ce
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-02T21:24:33Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T21:24:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 97ecd2c3-03fe-45fe-9a10-ec76cee7cdf8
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
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
        sampleTime: "2027-01-02T21:24:44Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:44Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 97ecd2c3-03fe-45fe-9a10-ec76cee7cdf8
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
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
        sampleTime: "2027-01-02T21:24:33Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:35Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:33Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:33Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 72063a06-244c-4fcc-8031-db7d9b7d5f14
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
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: dec4804b-13be-4d46-82dd-850b8610ce60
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
        sampleTime: "2027-01-02T21:24:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:33Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 5ccf4a84-9c3a-4cc4-a0a5-6ee8d11e75d5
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
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count is above maxReplicas and held there until all metrics
        are valid; to go down to maxReplicas now, run kubectl autoscaler pause web
        --replicas 20 --for 2m -n case-51
      observedGeneration: 1
      reason: AboveMaxReplicas
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:31Z"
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
      time: "2027-01-02T21:24:31Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 30
    targetUID: 315a6d97-a077-44dd-8872-0b64655e2278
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
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
        sampleTime: "2027-01-02T21:24:33Z"
        stabilized: 1
        target: 1e-06m
        tolerated: 2147483647
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 1
      rule: AtMaxReplicas
      time: "2027-01-02T21:24:33Z"
    load: 400/1e-06m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2147483647
    targetReplicas: 1
    targetUID: f085ed37-b58d-4393-8501-c5fde91b2175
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
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
        sampleTime: "2027-01-02T21:24:33Z"
        stabilized: 1000
        target: 1T
        tolerated: 1
        validity: Valid
        value: "400"
      minReplicas: 1000
      result: 1000
      rule: AtMinReplicas
      time: "2027-01-02T21:24:33Z"
    load: 400/1T
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    shadow:
      divergence: 999
      replicas: 1000
      targetUID: b81c5344-640b-47cb-af40-4bdfa251fb94
      time: "2027-01-02T21:24:33Z"
    targetReplicas: 1
    targetUID: b81c5344-640b-47cb-af40-4bdfa251fb94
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "proxy": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: 'a forecast needs a metric whose past load is in Prometheus; metric
        "cpu": Kubernetes'' metrics APIs keep no history; use a MetricProfile, such
        as the chart''s cpu; metric "proxy": Kubernetes'' metrics APIs keep no history;
        use a MetricProfile, such as the chart''s cpu'
      observedGeneration: 1
      reason: NoHistory
      status: "False"
      type: ForecastUseful
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
      time: "2027-01-02T21:24:33Z"
    load: <unknown>/60%,<unknown>/100m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 2a93682f-404e-464f-a9e9-0d80821a7e5f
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
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:32Z"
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
        sampleTime: "2027-01-02T21:24:32Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: backlog
        raw: 4
        sampleTime: "2027-01-02T21:24:32Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:34Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:32Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:32Z"
    load: 100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4f79c864-3050-4455-a4cf-66f409b3b28b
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
    - lastTransitionTime: "2027-01-02T21:24:42Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:42Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:42Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:32Z"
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
    - lastTransitionTime: "2027-01-02T21:24:42Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:42Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:42Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:32Z"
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
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:32Z"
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
        sampleTime: "2027-01-02T21:24:32Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:34Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:32Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:32Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 1a3762a7-fdde-4bcd-83ef-82f3a8a3e5c8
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
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
        sampleTime: "2027-01-02T21:24:33Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:35Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:33Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:33Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 78dd0a1d-b966-4e0b-8980-29d4912dd6b2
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
    - lastTransitionTime: "2027-01-02T21:24:31Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:29Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:29Z"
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
        sampleTime: "2027-01-02T21:24:29Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:31Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:29Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:29Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 18a8f492-da8c-4376-9b8e-33766c218e3c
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
      time: "2027-01-02T21:24:33Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: d6d2d01f-89ed-415b-b042-8ab47910ca23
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
      time: "2027-01-02T21:24:33Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: bc10adb3-1331-4465-8ff8-4d8295e78ae8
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
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: 'metric "cores": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "memory": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:34Z"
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
        sampleTime: "2027-01-02T21:24:36Z"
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
        sampleTime: "2027-01-02T21:24:36Z"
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
        sampleTime: "2027-01-02T21:24:36Z"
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
      time: "2027-01-02T21:24:36Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T21:24:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:34Z"
    load: 100/100,100/1k,100/537M,<unknown>/2,<unknown>/1.5Gi
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: ff524c69-ac9f-4e19-b573-3014a5355729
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
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
        sampleTime: "2027-01-02T21:24:33Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 0
      result: 4
      time: "2027-01-02T21:24:33Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 0
    targetUID: 97f1a38a-2528-4ea5-8e00-b7f1b6e1c4b2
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
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: 25ace875-79d5-4ab0-a623-af4ee997e704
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
        sampleTime: "2027-01-02T21:24:33Z"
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
      time: "2027-01-02T21:24:33Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 316cbfc4-06c2-4fde-8c2c-c2a7ff11c88c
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
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
        sampleTime: "2027-01-02T21:24:33Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:35Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:33Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:33Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 29592c19-67d7-43c8-af2f-ffdfb031ab9b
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
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
        sampleTime: "2027-01-02T21:24:33Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:35Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:33Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:33Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4dcd5f69-a810-48dd-8646-4b885b7bcc86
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
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:33Z"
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
      time: "2027-01-02T21:24:33Z"
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 1
    targetUID: 10ccc054-b3c7-413f-a411-8064cbc57c69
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
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:28Z"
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
        sampleTime: "2027-01-02T21:24:28Z"
        stabilized: 20
        target: "100"
        tolerated: 4
        validity: Valid
        value: "20"
      minReplicas: 2
      result: 20
      rule: ScaleDownStabilized
      time: "2027-01-02T21:24:30Z"
    lastScaleDownTime: "2027-01-02T21:24:28Z"
    lastSuccessfulScaleTime: "2027-01-02T21:24:28Z"
    load: 20/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    scaleDownPendingSince: "2027-01-02T21:24:28Z"
    targetReplicas: 20
    targetUID: 1390b270-17c7-4365-a875-d61c8ab612c3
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
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:04Z"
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
        sampleTime: "2027-01-02T21:25:00Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:25:04Z"
    lastScaleUp:
      from: 3
      time: "2027-01-02T21:25:04Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:25:04Z"
    load: 133/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 367345f2-6b77-4fca-aff2-b4fa9cfd7c13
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
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: 'metric "memory": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "cpu": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:34Z"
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
      time: "2027-01-02T21:24:36Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T21:24:34Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-02T21:24:34Z"
    load: <unknown>/0.512,<unknown>/50
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: f8ec2bc8-456e-4ab4-9676-c22a19704515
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
    - lastTransitionTime: "2027-01-02T21:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:35Z"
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
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-2
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-3
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-4
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-5
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-6
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-7
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-8
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-9
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-10
        raw: 4
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:35Z"
    load: 100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 0e00b68f-fb80-4e38-9769-1566d9eaaa23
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
    - lastTransitionTime: "2027-01-02T21:24:44Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:44Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:44Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:34Z"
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
    - lastTransitionTime: "2027-01-02T21:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:36Z"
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
        sampleTime: "2027-01-02T21:24:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 5bcbf8cc-ed3a-4187-80aa-3723a5c4f722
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
    - lastTransitionTime: "2027-01-02T21:24:37Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:35Z"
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
        sampleTime: "2027-01-02T21:24:35Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:37Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:35Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:35Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 049d5d8a-6b3f-4898-876c-21a459015100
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
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:28Z"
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
        sampleTime: "2027-01-02T21:24:28Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:28Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 3
      replicas: 4
      targetUID: 3018d125-4961-458c-bb94-b7e55e71641d
      time: "2027-01-02T21:24:28Z"
    targetReplicas: 1
    targetUID: 3018d125-4961-458c-bb94-b7e55e71641d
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
    - lastTransitionTime: "2027-01-02T21:24:30Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:28Z"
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
        sampleTime: "2027-01-02T21:24:28Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-02T21:24:30Z"
    lastScaleUp:
      from: 1
      time: "2027-01-02T21:24:28Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:28Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: cef35aa0-b9eb-4858-84de-72712bb36db7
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
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:28Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:27Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:28Z"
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
        sampleTime: "2027-01-02T21:24:42Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:42Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 0
      replicas: 4
      targetUID: cef35aa0-b9eb-4858-84de-72712bb36db7
      time: "2027-01-02T21:24:28Z"
    targetReplicas: 4
    targetUID: cef35aa0-b9eb-4858-84de-72712bb36db7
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
    - lastTransitionTime: "2027-01-02T21:25:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:25:11Z"
      message: ScaleBinding "busy-pods" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:25:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:25:13Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:13Z"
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
        sampleTime: "2027-01-02T21:25:13Z"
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
      time: "2027-01-02T21:25:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:25:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:25:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 69a55463-3dda-4bb5-8dd0-4ddac58d2906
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
    - lastTransitionTime: "2027-01-02T21:24:54Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:52Z"
      message: ScaleBinding "by-cpu" names this AutoScaler; spec.replicas was last
        set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:54Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:54Z"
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
        sampleTime: "2027-01-02T21:24:54Z"
        stabilized: 4
        target: 60%
        tolerated: 4
        validity: Valid
        value: 60%
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:54Z"
    load: 60%/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 5c515d15-ace4-4c04-ad2a-1b14e182af52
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
    - lastTransitionTime: "2027-01-02T21:24:39Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: ScaleBinding "falling" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:37Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:37Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:54Z"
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
        sampleTime: "2027-01-02T21:25:54Z"
        stabilized: 8
        target: "100"
        tolerated: 2
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 8
      rule: ScaleDownStabilized
      time: "2027-01-02T21:25:54Z"
    lastScaleUp:
      from: 6
      time: "2027-01-02T21:24:52Z"
      to: 8
    lastSuccessfulScaleTime: "2027-01-02T21:24:52Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2
    scaleDownPendingSince: "2027-01-02T21:24:54Z"
    targetReplicas: 8
    targetUID: d96643bc-8d20-45d7-8106-5f2a7568ad6b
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
    - lastTransitionTime: "2027-01-02T21:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: ScaleBinding "growing" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:36Z"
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
        sampleTime: "2027-01-02T21:24:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 8fbf3ccf-515e-4d78-b741-ef9ca63dae48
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
    - lastTransitionTime: "2027-01-02T21:24:58Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:56Z"
      message: ScaleBinding "idle" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:58Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:58Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:58Z"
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
        sampleTime: "2027-01-02T21:25:04Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-02T21:25:04Z"
    lastScaleDownTime: "2027-01-02T21:25:04Z"
    lastSuccessfulScaleTime: "2027-01-02T21:25:04Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 0c69ca48-d07c-443f-af21-a369a4f3f9c5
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
    - lastTransitionTime: "2027-01-02T21:24:58Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:57Z"
      message: ScaleBinding "idle-paused" names this AutoScaler
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:57Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:58Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:06Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:58Z"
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
        sampleTime: "2027-01-02T21:25:06Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-02T21:25:06Z"
    lastScaleDownTime: "2027-01-02T21:25:01Z"
    lastSuccessfulScaleTime: "2027-01-02T21:25:01Z"
    load: 0/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 2c20758b-cd94-4543-b2fd-a05891bae6f4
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
    - lastTransitionTime: "2027-01-02T21:24:59Z"
      message: there is no work, so the StatefulSet is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:57Z"
      message: ScaleBinding "idle-set.statefulset.apps" names this AutoScaler; spec.replicas
        was last set by upgrade.test; if your manifest sets this field, remove it
        as docs/tasks/remove-replicas.md describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:57Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:59Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:59Z"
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
        sampleTime: "2027-01-02T21:25:05Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-02T21:25:05Z"
    lastScaleDownTime: "2027-01-02T21:25:05Z"
    lastSuccessfulScaleTime: "2027-01-02T21:25:05Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: b962b9cf-7fce-40fc-a19c-8fdc42e8edcd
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
    - lastTransitionTime: "2027-01-02T21:25:08Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:25:08Z"
      message: ScaleBinding "manifest-zero" names this AutoScaler; spec.replicas was
        last set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:25:08Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:25:08Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:08Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:08Z"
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
        sampleTime: "2027-01-02T21:25:11Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-02T21:25:11Z"
    lastScaleDownTime: "2027-01-02T21:25:11Z"
    lastSuccessfulScaleTime: "2027-01-02T21:25:11Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 0da5da0c-30f1-483f-ae22-cc2ba21f2f40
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
    - lastTransitionTime: "2027-01-02T21:24:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:56Z"
      message: ScaleBinding "namesake.statefulset.apps" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:56Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:57Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:57Z"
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
        sampleTime: "2027-01-02T21:24:57Z"
        stabilized: 6
        target: "100"
        tolerated: 6
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 6
      time: "2027-01-02T21:24:59Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:57Z"
      to: 6
    lastSuccessfulScaleTime: "2027-01-02T21:24:57Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 6
    targetReplicas: 6
    targetUID: 4128039e-ca68-4e8f-a998-6781c5d81145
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
    - lastTransitionTime: "2027-01-02T21:24:55Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:52Z"
      message: ScaleBinding "new-metric" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:54Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:53Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:24:53Z"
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
        sampleTime: "2027-01-02T21:24:53Z"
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
      time: "2027-01-02T21:24:55Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:53Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:53Z"
    load: 100/100,<unknown>/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 5835016e-4605-42d8-8449-bc656cda3ab3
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
    - lastTransitionTime: "2027-01-02T21:24:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:53Z"
      message: ScaleBinding "new-policy" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:54Z"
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
        sampleTime: "2027-01-02T21:24:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:56Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: bef2f5b5-be63-4a4f-9681-4d2f93055ca9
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
    - lastTransitionTime: "2027-01-02T21:24:58Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:55Z"
      message: ScaleBinding "new-quantity" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:55Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:56Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:56Z"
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
        sampleTime: "2027-01-02T21:24:56Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:58Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:56Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:56Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 3d465f65-49d5-441c-beed-b08c380fc6e6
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
    - lastTransitionTime: "2027-01-02T21:25:18Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:25:14Z"
      message: ScaleBinding "old-higher" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:25:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:25:16Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:16Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:16Z"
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
        sampleTime: "2027-01-02T21:25:16Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:25:18Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:25:16Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:25:16Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d90dcb93-831f-427b-bbb9-29fa3c911975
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
    - lastTransitionTime: "2027-01-02T21:25:17Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:25:14Z"
      message: ScaleBinding "old-lower" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:25:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:25:15Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:15Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:15Z"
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
        sampleTime: "2027-01-02T21:25:15Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:25:17Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:25:15Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:25:15Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 19fcc89f-b755-4fbc-b319-5a3f668aaebc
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
    - lastTransitionTime: "2027-01-02T21:25:17Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:25:14Z"
      message: ScaleBinding "old-paused" names this AutoScaler; spec.replicas was
        last set by deployer
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:25:14Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:25:15Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:19Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:15Z"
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
        sampleTime: "2027-01-02T21:26:22Z"
        stabilized: 12
        target: "100"
        tolerated: 12
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 12
      time: "2027-01-02T21:26:22Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:25:15Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:25:15Z"
    load: 133/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 12
    targetReplicas: 9
    targetUID: 34bf20c8-59a1-4d5b-9cb6-8b729e758ddd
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
    - lastTransitionTime: "2027-01-02T21:25:19Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:25:15Z"
      message: ScaleBinding "old-redeployed" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:25:15Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:25:17Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:17Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:17Z"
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
        sampleTime: "2027-01-02T21:25:18Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:25:19Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:25:17Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:25:17Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 9b367740-f4b0-45e2-9df8-0a2442e50de7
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
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: ScaleBinding "paused" names this AutoScaler; spec.replicas was last
        set by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:36Z"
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
        sampleTime: "2027-01-02T21:24:36Z"
        stabilized: 1
        target: "100"
        tolerated: 1
        validity: Valid
        value: "50"
      minReplicas: 1
      result: 1
      time: "2027-01-02T21:24:36Z"
    load: 50/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 2
    targetUID: 94485126-8a3a-4228-8f95-9a58a693951f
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
    - lastTransitionTime: "2027-01-02T21:25:23Z"
      message: 'the rollout of Deployment "raised" is not making progress: its new
        pods cannot start because of their image, configuration or init containers;
        kubectl describe pod shows what to correct. The replica count is not lowered
        until they are Ready, or the rollout is fixed or undone'
      observedGeneration: 3
      reason: RolloutStalled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:25:20Z"
      message: ScaleBinding "raised" names this AutoScaler
      observedGeneration: 3
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:25:20Z"
      message: the Deployment exists
      observedGeneration: 3
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:25:21Z"
      message: every metric has a valid sample
      observedGeneration: 3
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:21Z"
      message: the replica count can be written
      observedGeneration: 3
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:26:26Z"
      message: a rollout's new pods fail, so the replica count is raised until the
        pods of the old revision meet the demand
      observedGeneration: 3
      reason: RolloutCompensated
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-02T21:26:26Z"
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
        sampleTime: "2027-01-02T21:26:26Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 5
      rule: RolloutCompensated
      time: "2027-01-02T21:26:26Z"
    lastScaleUp:
      from: 4
      time: "2027-01-02T21:26:26Z"
      to: 5
    lastSuccessfulScaleTime: "2027-01-02T21:26:26Z"
    load: 100/100
    observedGeneration: 3
    readyReplicas: 3
    recommendedReplicas: 4
    targetReplicas: 5
    targetUID: 0ec40cfc-2509-4e5e-8cc4-8c93c24f7a00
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
    - lastTransitionTime: "2027-01-02T21:25:10Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:25:07Z"
      message: ScaleBinding "single-event" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:25:07Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:25:08Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:25:08Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:25:08Z"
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
        sampleTime: "2027-01-02T21:25:08Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:25:10Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:25:08Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:25:08Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 7d41cf19-8192-4ebe-959b-1438a1f3f2c9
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
    - lastTransitionTime: "2027-01-02T21:24:38Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: ScaleBinding "steady" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:36Z"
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
        sampleTime: "2027-01-02T21:24:36Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-02T21:24:38Z"
    lastScaleUp:
      from: 2
      time: "2027-01-02T21:24:36Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-02T21:24:36Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 7a6ee61c-8ddb-4eee-bf39-0a2dccb74cc3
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
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-02T21:24:36Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-02T21:24:35Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-02T21:24:36Z"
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
        sampleTime: "2027-01-02T21:24:53Z"
        stabilized: 2
        target: "100"
        tolerated: 1
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 2
      rule: AtMinReplicas
      time: "2027-01-02T21:24:53Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 4
    targetUID: 7a6ee61c-8ddb-4eee-bf39-0a2dccb74cc3
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-1
  spec:
    claimedAt: "2027-01-02T21:24:26Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 13620e81-2537-407f-93b9-aff132533c0b
    targetRef:
      name: web
    targetUID: 966d3156-6a33-47ee-a4c5-cf9ead2aa479
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:26Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:26Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-10
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: aecc5702-599d-44a2-9253-f9223c22337d
    targetRef:
      name: web
    targetUID: 0e758369-371c-454c-82c8-d49b57113f80
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:27Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-11
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: e31e9849-bc44-4dfb-9b3e-68947c832a93
    targetRef:
      name: web
    targetUID: 4218f01e-053e-49f1-97d3-9e19c10cd061
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:27Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-12
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 79e18a8e-11fd-4b1f-832d-75791a2088b5
    targetRef:
      name: web
    targetUID: 35079cd3-ac69-44ec-beb2-663c3c21d6fb
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:27Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-13
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 259b71b1-3f41-499b-8fc5-e590675038cf
    targetRef:
      name: web
    targetUID: 53357f87-fe98-4034-88f7-02a2c6c3a6ae
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:28Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-14
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web-95f4f
    ownerUID: 1d9d3de9-77f3-42f0-b786-92c3893864ed
    targetRef:
      name: web
    targetUID: 7a3746cf-8ca5-4f69-bda1-489d3fbb6fdd
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web-95f4f
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:28Z"
    - by: admin
      epoch: 1
      owner: web-95f4f
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-15
  spec:
    claimedAt: "2027-01-02T21:24:28Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: dev-web
    ownerUID: 6e4188be-b811-48ed-ad59-9dba45cbe297
    targetRef:
      name: web
    targetUID: e227a66f-d9b3-49c5-b8cb-59266c009d11
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: dev-web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:28Z"
    - by: admin
      epoch: 1
      owner: dev-web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:28Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-16
  spec:
    claimedAt: "2027-01-02T21:24:28Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 2ebef2b9-6ea8-4abc-823d-a3d7e283ee86
    pause: Warn
    targetRef:
      name: web
    targetUID: 6468d044-7e0f-4dbb-99cf-1905bcdf6896
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:28Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:28Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-19
  spec:
    claimedAt: "2027-01-02T21:24:28Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2c2eff8d-4a96-48a4-8c70-664d47066e67
    targetRef:
      name: web
    targetUID: 541c2b9b-2de4-48fe-9127-976ce4504cda
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:28Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:28Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-20
  spec:
    claimedAt: "2027-01-02T21:24:28Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 05a6f99d-ec04-4c4b-91b6-7ae05864db60
    targetRef:
      name: web
    targetUID: d99cb0e4-a38c-416b-ad69-28e85c4af0cb
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:28Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:28Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-3
  spec:
    claimedAt: "2027-01-02T21:24:26Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: ca6a1a61-5424-47fc-9cda-bd770b8a9186
    targetRef:
      name: web
    targetUID: 3655e423-e589-4945-993d-2804c33aba08
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:26Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:26Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-35
  spec:
    claimedAt: "2027-01-02T21:24:29Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 5cef6a1e-bce9-432d-86cb-dec3806b27d1
    targetRef:
      name: web
    targetUID: c37046b3-109c-4793-8ce5-3971fbe7fb26
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:29Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:29Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-36
  spec:
    claimedAt: "2027-01-02T21:24:29Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 71334a70-e4ed-459c-8f3a-1e32bf62a31c
    targetRef:
      name: web
    targetUID: 52bbb711-154d-48d5-8786-a846efba838d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:29Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:29Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-37
  spec:
    claimedAt: "2027-01-02T21:24:29Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: d02c5468-94fe-483e-868c-ad05efd729de
    targetRef:
      name: web
    targetUID: 1b7f8acb-244a-4b2f-8326-37e65d6c7ad2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:29Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:29Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-38
  spec:
    claimedAt: "2027-01-02T21:24:29Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: ecb90675-5aec-4b2c-9ce6-2a2874207c91
    targetRef:
      name: web
    targetUID: 9e74eddd-5f31-4ccb-bac4-f90f71f0de60
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:29Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:29Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-39
  spec:
    claimedAt: "2027-01-02T21:24:29Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 45c512c1-864f-4cef-9964-d80ad868eeb8
    targetRef:
      name: web
    targetUID: 84ae8a51-6a06-4ef2-9a8a-c58d09496cb1
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:29Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:29Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-4
  spec:
    claimedAt: "2027-01-02T21:24:26Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 21e092d3-7043-4e56-814f-281a157e3959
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
      time: "2027-01-02T21:24:27Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:26Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-40
  spec:
    claimedAt: "2027-01-02T21:24:29Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f603a158-d80a-4a38-b5da-dbdb44a65bad
    targetRef:
      name: web
    targetUID: d6ae60f9-04b4-41b3-bd82-6bf85177514f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:29Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:29Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-41
  spec:
    claimedAt: "2027-01-02T21:24:29Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f589183b-f5ef-4efd-9621-78b018c5d579
    targetRef:
      name: web
    targetUID: 2274a417-829e-47b9-95ee-99310bb51ab2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:30Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:29Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-42
  spec:
    claimedAt: "2027-01-02T21:24:30Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9daad865-b1bc-4fa9-ba20-51cbe7724978
    targetRef:
      name: web
    targetUID: 20617524-0661-4759-b8f7-1cfea8f64c04
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:30Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-43
  spec:
    claimedAt: "2027-01-02T21:24:30Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 96811115-6053-40d0-83dc-54689c2e4f6f
    targetRef:
      name: web
    targetUID: a65742d1-b4cd-46c6-b4e3-b6515d923dc2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:30Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-44
  spec:
    claimedAt: "2027-01-02T21:24:30Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: d3f0622a-6480-4c29-8c56-f594fc14f772
    targetRef:
      name: web
    targetUID: 4c32fc1c-71d1-42bb-8d0c-63569e5034a4
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:30Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-45
  spec:
    claimedAt: "2027-01-02T21:24:30Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 14c65c45-91c3-4ceb-bc30-8f5bd5bbd55d
    targetRef:
      name: web
    targetUID: f3e743c3-2db7-47cc-a4e4-02e4ee3f4521
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:30Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-46
  spec:
    claimedAt: "2027-01-02T21:24:30Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: d96d0cfe-5000-4ba6-b741-06dd9b4012cb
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
      time: "2027-01-02T21:24:30Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-47
  spec:
    claimedAt: "2027-01-02T21:24:30Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: a85b8656-a1de-4225-ab45-57e5f132e8b6
    targetRef:
      name: web
    targetUID: 97ecd2c3-03fe-45fe-9a10-ec76cee7cdf8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:30Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-49
  spec:
    claimedAt: "2027-01-02T21:24:31Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 62dc39ba-7748-4820-abd9-617f7bf7dbc0
    targetRef:
      name: web
    targetUID: 72063a06-244c-4fcc-8031-db7d9b7d5f14
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:31Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:31Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-5
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 112e9b60-55e0-4d51-8095-1094128e4970
    targetRef:
      name: web
    targetUID: dec4804b-13be-4d46-82dd-850b8610ce60
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:27Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-50
  spec:
    claimedAt: "2027-01-02T21:24:31Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 98321310-72bf-4cc3-8eff-7f916b2cff42
    targetRef:
      name: web
    targetUID: 5ccf4a84-9c3a-4cc4-a0a5-6ee8d11e75d5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:31Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:31Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-51
  spec:
    claimedAt: "2027-01-02T21:24:31Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6a0b38ff-0c82-4bbb-95d4-1d1cf1d55bce
    targetRef:
      name: web
    targetUID: 315a6d97-a077-44dd-8872-0b64655e2278
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:31Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:31Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-52
  spec:
    claimedAt: "2027-01-02T21:24:31Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 7d97b054-9dea-4b90-813a-9d4e19a6f161
    pause: Warn
    targetRef:
      name: web
    targetUID: f085ed37-b58d-4393-8501-c5fde91b2175
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:31Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:31Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-54
  spec:
    claimedAt: "2027-01-02T21:24:31Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 1019ba6f-04ca-40b6-ac93-3eee5c978b3c
    targetRef:
      name: web
    targetUID: 2a93682f-404e-464f-a9e9-0d80821a7e5f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:31Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-55
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: a1ec83c0-da83-4292-a94a-2ce041a596cb
    targetRef:
      name: web
    targetUID: 4f79c864-3050-4455-a4cf-66f409b3b28b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
    namespace: case-56
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    ownerUID: 001f3e81-944f-440a-87a9-351a493d55bf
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
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web.v2
    namespace: case-57
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web.v2.blue
    ownerUID: d504b70b-a6cc-44e7-88ef-3cab097607eb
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
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web.v2.blue
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-58
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 00018341-e7f6-4bf8-bd16-1f4fd60f88b4
    targetRef:
      name: web
    targetUID: 1a3762a7-fdde-4bcd-83ef-82f3a8a3e5c8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-59
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 06635acd-5b93-44a5-8b8d-96aa76c55e9e
    targetRef:
      name: web
    targetUID: 78dd0a1d-b966-4e0b-8980-29d4912dd6b2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-6
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 98b9933e-c419-4672-ab17-3a47736b7e5f
    targetRef:
      name: web
    targetUID: 18a8f492-da8c-4376-9b8e-33766c218e3c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:27Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-61
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f34f3249-af97-445d-ab3a-4069ab4ff8fa
    targetRef:
      name: web
    targetUID: d6d2d01f-89ed-415b-b042-8ab47910ca23
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-62
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9018a4da-4666-48b2-bb44-527f316d59d4
    targetRef:
      name: web
    targetUID: bc10adb3-1331-4465-8ff8-4d8295e78ae8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-63
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 5a19c25b-7b24-466e-8a84-260cea94457c
    targetRef:
      name: web
    targetUID: ff524c69-ac9f-4e19-b573-3014a5355729
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-64
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 00c31ea8-9261-4878-9050-94f2b3661c57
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
      time: "2027-01-02T21:24:32Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-65
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 60c87147-74f3-4ce9-a7f7-fc3b2e5656eb
    targetRef:
      name: web
    targetUID: 25ace875-79d5-4ab0-a623-af4ee997e704
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:32Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-66
  spec:
    claimedAt: "2027-01-02T21:24:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 626a1167-ec82-405e-94dd-90ff9cd4ef43
    targetRef:
      name: web
    targetUID: 316cbfc4-06c2-4fde-8c2c-c2a7ff11c88c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-67
  spec:
    claimedAt: "2027-01-02T21:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: a03bebd3-7ba1-4910-a961-05d46284de64
    targetRef:
      name: web
    targetUID: 29592c19-67d7-43c8-af2f-ffdfb031ab9b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-68
  spec:
    claimedAt: "2027-01-02T21:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6bd57680-72d6-423a-ac49-b8f54d75fe0f
    targetRef:
      name: web
    targetUID: 4dcd5f69-a810-48dd-8646-4b885b7bcc86
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-69
  spec:
    claimedAt: "2027-01-02T21:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: a8a599f5-4d90-4231-97f9-c18b28c4e45f
    targetRef:
      name: web
    targetUID: 10ccc054-b3c7-413f-a411-8064cbc57c69
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:33Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-7
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6fdb62aa-5c16-422f-b1c3-7f1343c1114b
    targetRef:
      name: web
    targetUID: 1390b270-17c7-4365-a875-d61c8ab612c3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:27Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-70
  spec:
    claimedAt: "2027-01-02T21:24:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 363a2e4b-80f1-4f40-a779-61a601fc0e9f
    targetRef:
      name: web
    targetUID: 367345f2-6b77-4fca-aff2-b4fa9cfd7c13
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-71
  spec:
    claimedAt: "2027-01-02T21:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 44a63053-3d78-4a87-8b14-3732154de658
    targetRef:
      name: web
    targetUID: f8ec2bc8-456e-4ab4-9676-c22a19704515
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-72
  spec:
    claimedAt: "2027-01-02T21:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: dedbbe55-140f-42f2-acb9-a6c578d37445
    targetRef:
      name: web
    targetUID: 0e00b68f-fb80-4e38-9769-1566d9eaaa23
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:34Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-75
  spec:
    claimedAt: "2027-01-02T21:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 5a7b17d7-825e-458a-b89a-cf6627061347
    targetRef:
      name: web
    targetUID: 5bcbf8cc-ed3a-4187-80aa-3723a5c4f722
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-76
  spec:
    claimedAt: "2027-01-02T21:24:34Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 71ce406d-d42b-439e-9cc5-2230860573d8
    targetRef:
      name: web
    targetUID: 049d5d8a-6b3f-4898-876c-21a459015100
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:35Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:34Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-9
  spec:
    claimedAt: "2027-01-02T21:24:27Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: 73cd3b27-f800-4e58-81b3-52cb92ef6c3e
    targetRef:
      name: web
    targetUID: cef35aa0-b9eb-4858-84de-72712bb36db7
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:27Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:27Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: busy-pods
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:25:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: busy-pods
    ownerUID: 53d73c9b-d104-46ca-aac6-ada1c2ba7fbe
    targetRef:
      name: busy-pods
    targetUID: 69a55463-3dda-4bb5-8dd0-4ddac58d2906
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: busy-pods
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:25:11Z"
    - by: admin
      epoch: 1
      owner: busy-pods
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:25:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: by-cpu
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: by-cpu
    ownerUID: 7e78a045-12ec-4b7e-a092-87e421177b0e
    targetRef:
      name: by-cpu
    targetUID: 5c515d15-ace4-4c04-ad2a-1b14e182af52
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: by-cpu
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:52Z"
    - by: admin
      epoch: 1
      owner: by-cpu
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: falling
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: falling
    ownerUID: 81d371ba-c0b2-4477-ad03-1fdea0cf4f43
    targetRef:
      name: falling
    targetUID: d96643bc-8d20-45d7-8106-5f2a7568ad6b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: falling
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:35Z"
    - by: admin
      epoch: 1
      owner: falling
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: growing
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: growing
    ownerUID: 2d4cc263-e7a5-412b-a64c-2c60a0b4ad77
    targetRef:
      name: growing
    targetUID: 8fbf3ccf-515e-4d78-b741-ef9ca63dae48
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: growing
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:35Z"
    - by: admin
      epoch: 1
      owner: growing
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:56Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle
    ownerUID: b1f5b3fb-3289-4847-a4a6-8d91b6e10256
    targetRef:
      name: idle
    targetUID: 0c69ca48-d07c-443f-af21-a369a4f3f9c5
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:57Z"
    - by: admin
      epoch: 1
      owner: idle
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:56Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:57Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    idle: true
    ownerRef:
      name: idle-paused
    ownerUID: ec011c63-0610-4780-895a-997c1a394673
    pause: Warn
    targetRef:
      name: idle-paused
    targetUID: 2c20758b-cd94-4543-b2fd-a05891bae6f4
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-paused
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:57Z"
    - by: admin
      epoch: 1
      owner: idle-paused
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-set.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle-set
    ownerUID: cee2ec44-a784-44dc-ae53-49d32c62f32a
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: idle-set
    targetUID: b962b9cf-7fce-40fc-a19c-8fdc42e8edcd
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-set
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:57Z"
    - by: admin
      epoch: 1
      owner: idle-set
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: manifest-zero
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:25:08Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ignoreManifestZero: true
    ownerRef:
      name: manifest-zero
    ownerUID: bc8549ae-95f1-44d1-841b-88a64dc09dad
    targetRef:
      name: manifest-zero
    targetUID: 0da5da0c-30f1-483f-ae22-cc2ba21f2f40
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: manifest-zero
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:25:08Z"
    - by: admin
      epoch: 1
      owner: manifest-zero
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:25:08Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: namesake.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:56Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: namesake
    ownerUID: 78c2c5c4-30f6-43b5-8ec4-72444e0bae8f
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: namesake
    targetUID: 4128039e-ca68-4e8f-a998-6781c5d81145
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: namesake
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:56Z"
    - by: admin
      epoch: 1
      owner: namesake
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:56Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-metric
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-metric
    ownerUID: c918806c-d032-4f86-8038-3a8e48bff8d9
    targetRef:
      name: new-metric
    targetUID: 5835016e-4605-42d8-8449-bc656cda3ab3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-metric
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:52Z"
    - by: admin
      epoch: 1
      owner: new-metric
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-policy
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:53Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-policy
    ownerUID: d88a8085-fede-4217-a67d-d26314a1ae27
    targetRef:
      name: new-policy
    targetUID: bef2f5b5-be63-4a4f-9681-4d2f93055ca9
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-policy
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:53Z"
    - by: admin
      epoch: 1
      owner: new-policy
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:53Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-quantity
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:55Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-quantity
    ownerUID: 8ac92369-4710-4b28-849f-38a505b04418
    targetRef:
      name: new-quantity
    targetUID: 3d465f65-49d5-441c-beed-b08c380fc6e6
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-quantity
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:55Z"
    - by: admin
      epoch: 1
      owner: new-quantity
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:55Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-higher
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:25:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-higher
    ownerUID: 59a60bf4-e490-413b-94d4-202eeaafcc2a
    targetRef:
      name: old-higher
    targetUID: d90dcb93-831f-427b-bbb9-29fa3c911975
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-higher
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:25:14Z"
    - by: admin
      epoch: 1
      owner: old-higher
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:25:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-lower
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:25:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-lower
    ownerUID: cb0cb9e7-f56a-4379-866a-b1b25c9938b4
    targetRef:
      name: old-lower
    targetUID: 19fcc89f-b755-4fbc-b319-5a3f668aaebc
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-lower
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:25:14Z"
    - by: admin
      epoch: 1
      owner: old-lower
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:25:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:25:14Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: old-paused
    ownerUID: 49657153-e8a5-4abd-81fb-954b76384ac2
    pause: KeepCount
    targetRef:
      name: old-paused
    targetUID: 34bf20c8-59a1-4d5b-9cb6-8b729e758ddd
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-paused
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:25:14Z"
    - by: admin
      epoch: 1
      owner: old-paused
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:25:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-redeployed
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:25:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-redeployed
    ownerUID: d19f5110-fbfe-49cd-9945-b7e723756089
    targetRef:
      name: old-redeployed
    targetUID: 9b367740-f4b0-45e2-9df8-0a2442e50de7
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-redeployed
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:25:15Z"
    - by: admin
      epoch: 1
      owner: old-redeployed
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:25:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: paused
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: paused
    ownerUID: 0ba9505a-510f-44dc-ad89-8cacad2add80
    pause: Warn
    targetRef:
      name: paused
    targetUID: 94485126-8a3a-4228-8f95-9a58a693951f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: paused
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:35Z"
    - by: admin
      epoch: 1
      owner: paused
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:35Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: raised
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:25:20Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: raised
    ownerUID: bc776a92-4420-47f9-9857-aa4e23146db0
    targetRef:
      name: raised
    targetUID: 0ec40cfc-2509-4e5e-8cc4-8c93c24f7a00
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: raised
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:25:20Z"
    - by: admin
      epoch: 1
      owner: raised
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:25:20Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: single-event
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:25:06Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: single-event
    ownerUID: d1e4b6ff-78ab-493e-ba08-34a22d86ab22
    targetRef:
      name: single-event
    targetUID: 7d41cf19-8192-4ebe-959b-1438a1f3f2c9
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: single-event
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:25:07Z"
    - by: admin
      epoch: 1
      owner: single-event
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:25:06Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: steady
    namespace: shop
  spec:
    claimedAt: "2027-01-02T21:24:35Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: steady
    ownerUID: 88ae69ec-0daf-4696-aa69-b41fce17c188
    targetRef:
      name: steady
    targetUID: 7a6ee61c-8ddb-4eee-bf39-0a2dccb74cc3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: steady
      phase: Held
      reason: confirmed
      time: "2027-01-02T21:24:35Z"
    - by: admin
      epoch: 1
      owner: steady
      phase: Pending
      reason: claimed
      time: "2027-01-02T21:24:35Z"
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
    held: /web=web-95f4f/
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
