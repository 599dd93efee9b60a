# Recorded by TestUpgrade from the operator of 83adcf70. Do not edit or regenerate.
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
      app.kubernetes.io/version: v0.6.3
      helm.sh/chart: autoscale-operator-0.6.3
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
      app.kubernetes.io/version: v0.6.3
      helm.sh/chart: autoscale-operator-0.6.3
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
      app.kubernetes.io/version: v0.6.3
      helm.sh/chart: autoscale-operator-0.6.3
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
      app.kubernetes.io/version: v0.6.3
      helm.sh/chart: autoscale-operator-0.6.3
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
      app.kubernetes.io/version: v0.6.3
      helm.sh/chart: autoscale-operator-0.6.3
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
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:34Z"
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
        sampleTime: "2027-01-03T13:07:34Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:34Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:34Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:34Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 3c8a2d01-f443-4082-b71f-1cd1cc51a496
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
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:52Z"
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
        sampleTime: "2027-01-03T13:06:52Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:55Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:52Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:52Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6ff9edce-aeaf-4c95-aa21-3fce3da1a995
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:54Z"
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
        sampleTime: "2027-01-03T13:06:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:56Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2aa570fa-6e68-4735-8a48-731934b960fa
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:06:52Z"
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
        sampleTime: "2027-01-03T13:08:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:08:33Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6717d356-8210-4a12-8e28-860197377157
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
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:53Z"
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
        sampleTime: "2027-01-03T13:06:55Z"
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
      time: "2027-01-03T13:06:55Z"
    lastScaleUp:
      from: 1
      time: "2027-01-03T13:06:53Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:53Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 9b6864e1-ab7a-4dcc-8009-b54d1eeeb90d
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    generateName: web-
    name: web-zmflm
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:54Z"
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
        sampleTime: "2027-01-03T13:06:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:56Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 98e16f6f-7a89-41e9-8119-2c947aa822d7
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:54Z"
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
        sampleTime: "2027-01-03T13:06:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:56Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 89300e76-3464-4dd3-b345-2c22c4f2dc35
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
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:53Z"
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
        sampleTime: "2027-01-03T13:06:53Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:53Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: a83c9348-b8b5-40b8-91e7-cfca0b0dbfe3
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
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:53Z"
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
      time: "2027-01-03T13:06:53Z"
    lastScaleUp:
      from: 1
      time: "2027-01-03T13:06:53Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-03T13:06:53Z"
    load: <unknown>/100
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: 05dfa6a3-221c-4f2d-952d-abb805f4f30a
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:54Z"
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
        sampleTime: "2027-01-03T13:06:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:56Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 18a47eaa-460d-434e-b66c-576160134a74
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
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:52Z"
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
        sampleTime: "2027-01-03T13:06:52Z"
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
      time: "2027-01-03T13:06:54Z"
    lastScaleUp:
      from: 1
      time: "2027-01-03T13:06:52Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:52Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 182ec369-807f-4032-9f75-8f16ee8cdcc5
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:54Z"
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
        sampleTime: "2027-01-03T13:06:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:56Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e4be4370-e7b1-4361-8d37-25d6e53f0c5f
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:54Z"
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
        sampleTime: "2027-01-03T13:06:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:56Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:54Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: ea95f96b-95bc-4285-ac68-560847770c83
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:04Z"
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
        sampleTime: "2027-01-03T13:07:04Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:04Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:04Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:04Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 01c4d4b8-d53d-4eda-b7da-f96cccc5ce46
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
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:55Z"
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
        sampleTime: "2027-01-03T13:06:57Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:57Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:55Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:55Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 11c17b15-dfb8-480c-9d4c-ab9be717c932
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
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:55Z"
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
        sampleTime: "2027-01-03T13:06:55Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:57Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:55Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:55Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 57158863-f03e-475e-a355-df44df9dd3d2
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
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:51Z"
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
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:56Z"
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
        sampleTime: "2027-01-03T13:06:56Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:58Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:56Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:56Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 1dc59891-8845-4ea3-b147-e0f43a9f59c8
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
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:55Z"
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
        sampleTime: "2027-01-03T13:06:55Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:57Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:55Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:55Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: fb0a4abc-9bd4-4f7e-9994-1f972f32e370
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
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:56Z"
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
        sampleTime: "2027-01-03T13:06:56Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:58Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:56Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:56Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 89718fb8-c032-4a55-b6c6-f5a6b13f8677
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
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:56Z"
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
        sampleTime: "2027-01-03T13:06:58Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:58Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:56Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:56Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 92fb3758-d057-429e-977a-c62ac9e381d1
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
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:55Z"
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
        sampleTime: "2027-01-03T13:07:16Z"
        stabilized: 20
        target: 100m
        tolerated: 4000
        validity: Valid
        value: "33.3"
      minReplicas: 2
      result: 20
      rule: AtMaxReplicas
      time: "2027-01-03T13:07:27Z"
    lastScaleUp:
      from: 12
      time: "2027-01-03T13:07:27Z"
      to: 20
    lastSuccessfulScaleTime: "2027-01-03T13:07:27Z"
    load: 33.3/100m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4000
    targetReplicas: 20
    targetUID: 514af65e-451f-4077-84bc-46248e7b8576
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
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:06:57Z"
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
      time: "2027-01-03T13:06:57Z"
    load: <unknown>/83%
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: f3c69c82-c95c-497b-8f14-4dde0f34485c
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
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:57Z"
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
        sampleTime: "2027-01-03T13:06:57Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:57Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 1a83b326-0f09-4809-b2e8-35b1df30c267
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
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:56Z"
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
        sampleTime: "2027-01-03T13:06:56Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-03T13:06:58Z"
    lastScaleUp:
      from: 1
      time: "2027-01-03T13:06:56Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:56Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 042147fd-0512-4cf5-b685-a50f56ab4b15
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:56Z"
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
        sampleTime: "2027-01-03T13:07:07Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:07Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 042147fd-0512-4cf5-b685-a50f56ab4b15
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
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:57Z"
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
        sampleTime: "2027-01-03T13:06:57Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:59Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:57Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:57Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 41d850e5-5970-479a-9640-2d32e2e00ec1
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
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: a401b914-fc92-4000-a8d6-36e13332f671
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
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:56Z"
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
        sampleTime: "2027-01-03T13:06:56Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:59Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:56Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:56Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e4909548-cee7-40d0-a445-5bb8453769aa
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
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count is above maxReplicas and held there until all metrics
        are valid; to go down to maxReplicas now, if running jobs may be lost, run
        kubectl autoscaler pause web --replicas 20 --for 2m -n case-51
      observedGeneration: 1
      reason: AboveMaxReplicas
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:06:57Z"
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
      time: "2027-01-03T13:06:57Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 30
    targetUID: 3f86e76a-3487-42b2-bb37-0cbb6dc62657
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:58Z"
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
        sampleTime: "2027-01-03T13:06:58Z"
        stabilized: 1
        target: 1e-06m
        tolerated: 2147483647
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 1
      rule: AtMaxReplicas
      time: "2027-01-03T13:06:58Z"
    load: 400/1e-06m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2147483647
    targetReplicas: 1
    targetUID: ccc9ba5f-2b28-4d64-979c-6a2ce12fdb8d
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
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:56Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:58Z"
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
        sampleTime: "2027-01-03T13:06:58Z"
        stabilized: 1000
        target: 1T
        tolerated: 1
        validity: Valid
        value: "400"
      minReplicas: 1000
      result: 1000
      rule: AtMinReplicas
      time: "2027-01-03T13:06:58Z"
    load: 400/1T
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    shadow:
      divergence: 999
      replicas: 1000
      targetUID: 7aebf1f2-7bfc-4c1f-ae11-8e97706c94a1
      time: "2027-01-03T13:06:58Z"
    targetReplicas: 1
    targetUID: 7aebf1f2-7bfc-4c1f-ae11-8e97706c94a1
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
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "proxy": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: 'a forecast needs a metric whose past load is in Prometheus; metric
        "cpu": Kubernetes'' metrics APIs keep no history; use a MetricProfile, such
        as the chart''s cpu; metric "proxy": Kubernetes'' metrics APIs keep no history;
        use a MetricProfile, such as the chart''s cpu'
      observedGeneration: 1
      reason: NoHistory
      status: "False"
      type: ForecastUseful
    - lastTransitionTime: "2027-01-03T13:06:58Z"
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
      time: "2027-01-03T13:06:58Z"
    load: <unknown>/60%,<unknown>/100m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 73d9f295-a0fb-44d3-8e1f-562b1555e632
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
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:58Z"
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
        sampleTime: "2027-01-03T13:06:58Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: backlog
        raw: 4
        sampleTime: "2027-01-03T13:06:58Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:00Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:58Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:58Z"
    load: 100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 7b6b9a92-a1e0-4832-8141-960f27762010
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
    - lastTransitionTime: "2027-01-03T13:07:07Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:07Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:07Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-56"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:57Z"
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
    - lastTransitionTime: "2027-01-03T13:07:07Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:07Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:07Z"
      message: there is no Deployment "web.v2" in namespace "case-57"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:57Z"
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
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:59Z"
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
        sampleTime: "2027-01-03T13:06:59Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:01Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:59Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:59Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 469a6aea-f284-4d06-9c67-18e742103674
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
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:57Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:58Z"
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
        sampleTime: "2027-01-03T13:06:58Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:00Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:58Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:58Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c38d897e-0ed7-40a0-a61b-755c34ca5d1e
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
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:52Z"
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
        sampleTime: "2027-01-03T13:06:52Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:54Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:52Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:52Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 9d051cef-d118-4473-9699-a141b8764114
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
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:06:59Z"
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
      time: "2027-01-03T13:06:59Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: b995fb48-7eb1-4266-a5ec-1b12d56a5441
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
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:07:00Z"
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
      time: "2027-01-03T13:07:00Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: c9225a2a-3795-438e-9efc-587f444305e1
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
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: 'metric "cores": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "memory": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:06:59Z"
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
        sampleTime: "2027-01-03T13:07:00Z"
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
        sampleTime: "2027-01-03T13:07:00Z"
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
        sampleTime: "2027-01-03T13:07:00Z"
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
      time: "2027-01-03T13:07:01Z"
    lastScaleUp:
      from: 1
      time: "2027-01-03T13:06:59Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:59Z"
    load: 100/100,100/1k,100/537M,<unknown>/2,<unknown>/1.5Gi
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 93e81311-1194-46be-ac8b-385b84d606c6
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
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-64 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:59Z"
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
        sampleTime: "2027-01-03T13:06:59Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 0
      result: 4
      time: "2027-01-03T13:06:59Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 0
    targetUID: 7fb28a4d-6666-4032-9bc8-e46db02280c4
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
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:58Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: 14baec3c-98d1-4b3d-a9f7-95c2bf42d63d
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
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:00Z"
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
        sampleTime: "2027-01-03T13:07:00Z"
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
      time: "2027-01-03T13:07:00Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 4547cc82-dbbf-4dfe-ac13-0f48a7e9fa96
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
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:59Z"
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
        sampleTime: "2027-01-03T13:06:59Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:01Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:06:59Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:59Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 57419729-52f4-4270-b692-3d1879c0bb72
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
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:00Z"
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
        sampleTime: "2027-01-03T13:07:00Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:02Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:00Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:00Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 430fca13-bc73-4e35-ab36-54874e2894c5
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
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:59Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:59Z"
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
      time: "2027-01-03T13:06:59Z"
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 1
    targetUID: 9091db50-ed20-49da-98ff-29a16d31e3a5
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
    - lastTransitionTime: "2027-01-03T13:06:54Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:51Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:52Z"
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
        sampleTime: "2027-01-03T13:06:52Z"
        stabilized: 20
        target: "100"
        tolerated: 4
        validity: Valid
        value: "20"
      minReplicas: 2
      result: 20
      rule: ScaleDownStabilized
      time: "2027-01-03T13:06:54Z"
    lastScaleDownTime: "2027-01-03T13:06:52Z"
    lastSuccessfulScaleTime: "2027-01-03T13:06:52Z"
    load: 20/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    scaleDownPendingSince: "2027-01-03T13:06:52Z"
    targetReplicas: 20
    targetUID: e314449b-99c8-4d69-867a-213f30ef9943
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
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:30Z"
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
        sampleTime: "2027-01-03T13:07:26Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:30Z"
    lastScaleUp:
      from: 3
      time: "2027-01-03T13:07:30Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:30Z"
    load: 133/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 01023846-3450-401f-a7d0-d260e9a7d023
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
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: 'metric "memory": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "cpu": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:07:00Z"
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
      time: "2027-01-03T13:07:02Z"
    lastScaleUp:
      from: 1
      time: "2027-01-03T13:07:00Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-03T13:07:00Z"
    load: <unknown>/0.512,<unknown>/50
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: 9e8c4af5-96f0-42ad-85e6-49c70748ada4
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
    - lastTransitionTime: "2027-01-03T13:07:03Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:01Z"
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
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-2
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-3
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-4
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-5
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-6
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-7
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-8
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-9
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-10
        raw: 4
        sampleTime: "2027-01-03T13:07:01Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:03Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:01Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:01Z"
    load: 100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 3ff36277-f105-4533-be7c-c786d969726a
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
    - lastTransitionTime: "2027-01-03T13:07:10Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:10Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:10Z"
      message: there is no Deployment "order-service" in namespace "case-73"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:00Z"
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
    - lastTransitionTime: "2027-01-03T13:07:04Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:00Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:02Z"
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
        sampleTime: "2027-01-03T13:07:02Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:04Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:02Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:02Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: a52dd3f8-d827-44c5-ac13-07b4ebf4eb2b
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
    - lastTransitionTime: "2027-01-03T13:07:04Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:02Z"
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
        sampleTime: "2027-01-03T13:07:02Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:04Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:02Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:02Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 93b6a659-86c4-4d62-b78b-dbb983689238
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
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:53Z"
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
        sampleTime: "2027-01-03T13:06:53Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:06:53Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 3
      replicas: 4
      targetUID: 2f90a6b2-b82e-419d-9b75-da90a84cbbdd
      time: "2027-01-03T13:06:53Z"
    targetReplicas: 1
    targetUID: 2f90a6b2-b82e-419d-9b75-da90a84cbbdd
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
    - lastTransitionTime: "2027-01-03T13:06:55Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:53Z"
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
        sampleTime: "2027-01-03T13:06:53Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-03T13:06:55Z"
    lastScaleUp:
      from: 1
      time: "2027-01-03T13:06:53Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:06:53Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 80d5297e-67da-4c33-9301-d2abbfe1b5dd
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
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:06:53Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:06:52Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:06:53Z"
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
        sampleTime: "2027-01-03T13:07:02Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:02Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 0
      replicas: 4
      targetUID: 80d5297e-67da-4c33-9301-d2abbfe1b5dd
      time: "2027-01-03T13:06:53Z"
    targetReplicas: 4
    targetUID: 80d5297e-67da-4c33-9301-d2abbfe1b5dd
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
    - lastTransitionTime: "2027-01-03T13:07:42Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:39Z"
      message: ScaleBinding "busy-pods" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:39Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:40Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:40Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:40Z"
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
        sampleTime: "2027-01-03T13:07:40Z"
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
      time: "2027-01-03T13:07:42Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:40Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:40Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2c596ef0-0da0-4dfe-b5cd-2df593c5a477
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
    - lastTransitionTime: "2027-01-03T13:07:19Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:17Z"
      message: ScaleBinding "by-cpu" names this AutoScaler; spec.replicas was last
        set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:17Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:19Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:19Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:19Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:07:19Z"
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
        sampleTime: "2027-01-03T13:07:19Z"
        stabilized: 4
        target: 60%
        tolerated: 4
        validity: Valid
        value: 60%
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:19Z"
    load: 60%/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 060cd96b-310c-4993-8495-5ef2f6f4c506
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
    - lastTransitionTime: "2027-01-03T13:07:04Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: ScaleBinding "falling" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:08:17Z"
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
        sampleTime: "2027-01-03T13:08:17Z"
        stabilized: 8
        target: "100"
        tolerated: 2
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 8
      rule: ScaleDownStabilized
      time: "2027-01-03T13:08:17Z"
    lastScaleUp:
      from: 6
      time: "2027-01-03T13:07:17Z"
      to: 8
    lastSuccessfulScaleTime: "2027-01-03T13:07:17Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2
    scaleDownPendingSince: "2027-01-03T13:07:17Z"
    targetReplicas: 8
    targetUID: 521761a7-e41a-42d0-857e-06da9e380fac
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
    - lastTransitionTime: "2027-01-03T13:07:05Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: ScaleBinding "growing" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:02Z"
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
        sampleTime: "2027-01-03T13:07:02Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:05Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:02Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:02Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 74e3d1c6-4f98-44b9-a212-261e6165f429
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
    - lastTransitionTime: "2027-01-03T13:07:23Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: ScaleBinding "idle" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:23Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:23Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:23Z"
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
        sampleTime: "2027-01-03T13:07:27Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-03T13:07:27Z"
    lastScaleDownTime: "2027-01-03T13:07:27Z"
    lastSuccessfulScaleTime: "2027-01-03T13:07:27Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: de53e2f1-16f8-4d27-8074-e6d4fec583a1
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
    - lastTransitionTime: "2027-01-03T13:07:23Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: ScaleBinding "idle-paused" names this AutoScaler
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:23Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:30Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:23Z"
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
        sampleTime: "2027-01-03T13:07:29Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-03T13:07:30Z"
    lastScaleDownTime: "2027-01-03T13:07:29Z"
    lastSuccessfulScaleTime: "2027-01-03T13:07:29Z"
    load: 0/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 5e45a318-641b-482c-a320-f2bff895e6ad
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
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: there is no work, so the StatefulSet is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: ScaleBinding "idle-set.statefulset.apps" names this AutoScaler; spec.replicas
        was last set by upgrade.test; if your manifest sets this field, remove it
        as docs/tasks/remove-replicas.md describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:22Z"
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
        sampleTime: "2027-01-03T13:07:29Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-03T13:07:29Z"
    lastScaleDownTime: "2027-01-03T13:07:29Z"
    lastSuccessfulScaleTime: "2027-01-03T13:07:29Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 23febf2f-1269-4b11-aa3a-85c33c3a3f3f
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
    - lastTransitionTime: "2027-01-03T13:07:32Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:32Z"
      message: ScaleBinding "manifest-zero" names this AutoScaler; spec.replicas was
        last set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:32Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:32Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:32Z"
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
        sampleTime: "2027-01-03T13:07:39Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-03T13:07:39Z"
    lastScaleDownTime: "2027-01-03T13:07:39Z"
    lastSuccessfulScaleTime: "2027-01-03T13:07:39Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: e58e6eff-0be8-4b36-b427-19498ea6c681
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
    - lastTransitionTime: "2027-01-03T13:07:25Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: ScaleBinding "namesake.statefulset.apps" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:23Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:23Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:23Z"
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
        sampleTime: "2027-01-03T13:07:23Z"
        stabilized: 6
        target: "100"
        tolerated: 6
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 6
      time: "2027-01-03T13:07:25Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:23Z"
      to: 6
    lastSuccessfulScaleTime: "2027-01-03T13:07:23Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 6
    targetReplicas: 6
    targetUID: 458cbd86-9aaa-4f3a-917a-81c4f5af66fd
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
    - lastTransitionTime: "2027-01-03T13:07:23Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:20Z"
      message: ScaleBinding "new-metric" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:20Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:21Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:21Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:21Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:07:21Z"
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
        sampleTime: "2027-01-03T13:07:21Z"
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
      time: "2027-01-03T13:07:23Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:21Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:21Z"
    load: 100/100,<unknown>/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: ea7d910c-a0f8-4a55-a14c-45c70c9d9fb3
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
    - lastTransitionTime: "2027-01-03T13:07:21Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:17Z"
      message: ScaleBinding "new-policy" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:17Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:19Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:19Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:19Z"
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
        sampleTime: "2027-01-03T13:07:19Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:21Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:19Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:19Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: faa93721-9e49-4e2b-87e3-a54a4fea7eec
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
    - lastTransitionTime: "2027-01-03T13:07:22Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:19Z"
      message: ScaleBinding "new-quantity" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:19Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:20Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:20Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:20Z"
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
        sampleTime: "2027-01-03T13:07:22Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:22Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:20Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:20Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 47266aac-8b07-4bf6-8214-a7e3e5835363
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
    - lastTransitionTime: "2027-01-03T13:07:43Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:40Z"
      message: ScaleBinding "old-higher" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:40Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:41Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:41Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:41Z"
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
        sampleTime: "2027-01-03T13:07:41Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:43Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:41Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:41Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 4cae4112-57aa-4b77-8df6-0a8c863c359b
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
    - lastTransitionTime: "2027-01-03T13:07:44Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:40Z"
      message: ScaleBinding "old-lower" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:40Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:42Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:42Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:42Z"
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
        sampleTime: "2027-01-03T13:07:42Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:44Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:42Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:42Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 089c765d-fa87-401d-8919-230c91fe228e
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
    - lastTransitionTime: "2027-01-03T13:07:43Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:40Z"
      message: ScaleBinding "old-paused" names this AutoScaler; spec.replicas was
        last set by deployer
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:40Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:42Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:43Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:42Z"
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
        sampleTime: "2027-01-03T13:08:44Z"
        stabilized: 12
        target: "100"
        tolerated: 12
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 12
      time: "2027-01-03T13:08:44Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:42Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:42Z"
    load: 133/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 12
    targetReplicas: 9
    targetUID: 8a46a164-b01d-447c-a8a0-d16c82efd680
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
    - lastTransitionTime: "2027-01-03T13:07:44Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:41Z"
      message: ScaleBinding "old-redeployed" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:41Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:42Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:42Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:42Z"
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
        sampleTime: "2027-01-03T13:07:42Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:44Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:42Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:42Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d5f0c5d3-a59a-44fd-b070-625345cd4030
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
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: ScaleBinding "paused" names this AutoScaler; spec.replicas was last
        set by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:02Z"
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
        sampleTime: "2027-01-03T13:07:02Z"
        stabilized: 1
        target: "100"
        tolerated: 1
        validity: Valid
        value: "50"
      minReplicas: 1
      result: 1
      time: "2027-01-03T13:07:02Z"
    load: 50/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 2
    targetUID: 01c041a5-4cb6-4f41-9f7a-c0d49a6a92d4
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
    - lastTransitionTime: "2027-01-03T13:07:48Z"
      message: 'the rollout of Deployment "raised" is not making progress: its new
        pods cannot start because of their image, configuration or init containers;
        kubectl describe pod shows what to correct. The replica count is not lowered
        until they are Ready, or the rollout is fixed or undone'
      observedGeneration: 3
      reason: RolloutStalled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:45Z"
      message: ScaleBinding "raised" names this AutoScaler
      observedGeneration: 3
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:45Z"
      message: the Deployment exists
      observedGeneration: 3
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:46Z"
      message: every metric has a valid sample
      observedGeneration: 3
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:46Z"
      message: the replica count can be written
      observedGeneration: 3
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:08:51Z"
      message: a rollout's new pods fail, so the replica count is raised until the
        pods of the old revision meet the demand
      observedGeneration: 3
      reason: RolloutCompensated
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-03T13:08:51Z"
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
        sampleTime: "2027-01-03T13:08:51Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 5
      rule: RolloutCompensated
      time: "2027-01-03T13:08:51Z"
    lastScaleUp:
      from: 4
      time: "2027-01-03T13:08:51Z"
      to: 5
    lastSuccessfulScaleTime: "2027-01-03T13:08:51Z"
    load: 100/100
    observedGeneration: 3
    readyReplicas: 3
    recommendedReplicas: 4
    targetReplicas: 5
    targetUID: 631404b4-989e-41a5-a82e-b7cfc629c64c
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
    - lastTransitionTime: "2027-01-03T13:07:34Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:30Z"
      message: ScaleBinding "single-event" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:32Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:32Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:32Z"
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
        sampleTime: "2027-01-03T13:07:32Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:34Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:32Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:32Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 736607ee-3118-49f5-82ae-0cd2de0b1d35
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
    - lastTransitionTime: "2027-01-03T13:07:05Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: ScaleBinding "steady" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:02Z"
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
        sampleTime: "2027-01-03T13:07:02Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-03T13:07:05Z"
    lastScaleUp:
      from: 2
      time: "2027-01-03T13:07:02Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-03T13:07:02Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 5ea715b6-cb48-460e-8a3b-62eac7ca1fc5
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
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-03T13:07:02Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-03T13:07:01Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-03T13:07:02Z"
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
        sampleTime: "2027-01-03T13:07:16Z"
        stabilized: 2
        target: "100"
        tolerated: 1
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 2
      rule: AtMinReplicas
      time: "2027-01-03T13:07:16Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 4
    targetUID: 5ea715b6-cb48-460e-8a3b-62eac7ca1fc5
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-1
  spec:
    claimedAt: "2027-01-03T13:06:51Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: fc1828f1-1f62-49ce-bafb-abb48f76200f
    targetRef:
      name: web
    targetUID: 3c8a2d01-f443-4082-b71f-1cd1cc51a496
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:51Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-10
  spec:
    claimedAt: "2027-01-03T13:06:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: d5f1d684-cb6b-4d8f-890b-8c89e5ae740f
    targetRef:
      name: web
    targetUID: 6ff9edce-aeaf-4c95-aa21-3fce3da1a995
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:52Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-11
  spec:
    claimedAt: "2027-01-03T13:06:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 60e5a385-4afd-49e0-946d-bf61a446ea94
    targetRef:
      name: web
    targetUID: 2aa570fa-6e68-4735-8a48-731934b960fa
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:52Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-12
  spec:
    claimedAt: "2027-01-03T13:06:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 1aa933cb-27bc-41cb-a646-ccee4e56ee00
    targetRef:
      name: web
    targetUID: 6717d356-8210-4a12-8e28-860197377157
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:52Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-13
  spec:
    claimedAt: "2027-01-03T13:06:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: e0366d82-f9bb-4607-bc19-2c123b9053b7
    targetRef:
      name: web
    targetUID: 9b6864e1-ab7a-4dcc-8009-b54d1eeeb90d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:52Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-14
  spec:
    claimedAt: "2027-01-03T13:06:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web-zmflm
    ownerUID: d0e8d2b7-9ef6-405e-9966-f2c545cba2ca
    targetRef:
      name: web
    targetUID: 98e16f6f-7a89-41e9-8119-2c947aa822d7
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web-zmflm
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:53Z"
    - by: admin
      epoch: 1
      owner: web-zmflm
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-15
  spec:
    claimedAt: "2027-01-03T13:06:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: dev-web
    ownerUID: fa354c91-e327-4af0-a46c-d064e58a4876
    targetRef:
      name: web
    targetUID: 89300e76-3464-4dd3-b345-2c22c4f2dc35
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: dev-web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:53Z"
    - by: admin
      epoch: 1
      owner: dev-web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-16
  spec:
    claimedAt: "2027-01-03T13:06:53Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 1e8eece4-4af0-4edd-8d8b-8f99ce888d8c
    pause: Warn
    targetRef:
      name: web
    targetUID: a83c9348-b8b5-40b8-91e7-cfca0b0dbfe3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:53Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:53Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-19
  spec:
    claimedAt: "2027-01-03T13:06:53Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: d1f97c06-0376-4d23-9b1a-ab6e3850ac23
    targetRef:
      name: web
    targetUID: 05dfa6a3-221c-4f2d-952d-abb805f4f30a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:53Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:53Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-20
  spec:
    claimedAt: "2027-01-03T13:06:53Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9b2712a5-6faf-4267-8e4e-ed4e408cd3ac
    targetRef:
      name: web
    targetUID: 18a47eaa-460d-434e-b66c-576160134a74
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:53Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:53Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-3
  spec:
    claimedAt: "2027-01-03T13:06:51Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2084fff9-945d-4c52-932a-4cab012d6975
    targetRef:
      name: web
    targetUID: 182ec369-807f-4032-9f75-8f16ee8cdcc5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:51Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-35
  spec:
    claimedAt: "2027-01-03T13:06:53Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 11a3776a-8b79-4477-b626-3c46b7f77294
    targetRef:
      name: web
    targetUID: e4be4370-e7b1-4361-8d37-25d6e53f0c5f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:53Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:53Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-36
  spec:
    claimedAt: "2027-01-03T13:06:53Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: b8a09d3d-0aa5-4b47-80ed-172bfe891052
    targetRef:
      name: web
    targetUID: ea95f96b-95bc-4285-ac68-560847770c83
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:53Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:53Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-37
  spec:
    claimedAt: "2027-01-03T13:06:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 0c6e4089-ad63-4fcd-a09d-0e47e916fea4
    targetRef:
      name: web
    targetUID: 01c4d4b8-d53d-4eda-b7da-f96cccc5ce46
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:54Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-38
  spec:
    claimedAt: "2027-01-03T13:06:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 85fd371e-8a4c-4b2b-8c57-2bb5681f1dfe
    targetRef:
      name: web
    targetUID: 11c17b15-dfb8-480c-9d4c-ab9be717c932
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:54Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-39
  spec:
    claimedAt: "2027-01-03T13:06:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: b62dbb4d-25ab-4b27-9e0d-0b879d7da18b
    targetRef:
      name: web
    targetUID: 57158863-f03e-475e-a355-df44df9dd3d2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:54Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-4
  spec:
    claimedAt: "2027-01-03T13:06:51Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 5ac126d4-88af-472f-81a0-b95a73e4f167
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
      time: "2027-01-03T13:06:51Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-40
  spec:
    claimedAt: "2027-01-03T13:06:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 16811b28-9c4d-4a0d-a251-b0ab1210951c
    targetRef:
      name: web
    targetUID: 1dc59891-8845-4ea3-b147-e0f43a9f59c8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:54Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-41
  spec:
    claimedAt: "2027-01-03T13:06:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 53141c92-c4da-4a64-b383-abfe8f7c65c9
    targetRef:
      name: web
    targetUID: fb0a4abc-9bd4-4f7e-9994-1f972f32e370
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:54Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-42
  spec:
    claimedAt: "2027-01-03T13:06:54Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: a71eff09-35eb-4a70-814a-51c20aeb5a8a
    targetRef:
      name: web
    targetUID: 89718fb8-c032-4a55-b6c6-f5a6b13f8677
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:55Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:54Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-43
  spec:
    claimedAt: "2027-01-03T13:06:55Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 00361708-5270-43e3-84c7-9da8c34af900
    targetRef:
      name: web
    targetUID: 92fb3758-d057-429e-977a-c62ac9e381d1
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:55Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:55Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-44
  spec:
    claimedAt: "2027-01-03T13:06:55Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: cbb9a139-ee9d-4fb6-abe1-f6e0e4dbec40
    targetRef:
      name: web
    targetUID: 514af65e-451f-4077-84bc-46248e7b8576
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:55Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:55Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-45
  spec:
    claimedAt: "2027-01-03T13:06:55Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: aacb4a3a-3d26-4e28-bcf3-66ed87aad57b
    targetRef:
      name: web
    targetUID: f3c69c82-c95c-497b-8f14-4dde0f34485c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:55Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:55Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-46
  spec:
    claimedAt: "2027-01-03T13:06:55Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 80ce761f-9c7b-4681-a274-e68463d8a0a7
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
      time: "2027-01-03T13:06:55Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:55Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-47
  spec:
    claimedAt: "2027-01-03T13:06:55Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: d7429c11-b733-418c-a82f-ee677b4942c4
    targetRef:
      name: web
    targetUID: 042147fd-0512-4cf5-b685-a50f56ab4b15
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:56Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:55Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-49
  spec:
    claimedAt: "2027-01-03T13:06:56Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 42900ee9-ff35-4fce-9fda-f58338840592
    targetRef:
      name: web
    targetUID: 41d850e5-5970-479a-9640-2d32e2e00ec1
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:56Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:56Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-5
  spec:
    claimedAt: "2027-01-03T13:06:51Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 8ca98429-e118-4d66-a1a4-4dcb555c4773
    targetRef:
      name: web
    targetUID: a401b914-fc92-4000-a8d6-36e13332f671
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:51Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-50
  spec:
    claimedAt: "2027-01-03T13:06:56Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 7e1db1d6-e868-41dd-97a5-ff65096cd5e3
    targetRef:
      name: web
    targetUID: e4909548-cee7-40d0-a445-5bb8453769aa
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:56Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:56Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-51
  spec:
    claimedAt: "2027-01-03T13:06:56Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 47889048-df8a-4171-ae8e-475d2987dd6d
    targetRef:
      name: web
    targetUID: 3f86e76a-3487-42b2-bb37-0cbb6dc62657
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:56Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:56Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-52
  spec:
    claimedAt: "2027-01-03T13:06:56Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 37225f83-0317-4f9c-8341-d5047c7274c8
    pause: Warn
    targetRef:
      name: web
    targetUID: ccc9ba5f-2b28-4d64-979c-6a2ce12fdb8d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:56Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:56Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-54
  spec:
    claimedAt: "2027-01-03T13:06:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: b8a2fe11-6a7d-4040-88cd-e4498a6bcc74
    targetRef:
      name: web
    targetUID: 73d9f295-a0fb-44d3-8e1f-562b1555e632
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:57Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-55
  spec:
    claimedAt: "2027-01-03T13:06:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: c5610b9f-2caf-4bbf-85f2-447fd645798c
    targetRef:
      name: web
    targetUID: 7b6b9a92-a1e0-4832-8141-960f27762010
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:57Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
    namespace: case-56
  spec:
    claimedAt: "2027-01-03T13:06:57Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    ownerUID: 392d52b7-85ad-41e1-9bf8-8a8ebfaaddfb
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
      time: "2027-01-03T13:06:57Z"
    - by: admin
      epoch: 1
      owner: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web.v2
    namespace: case-57
  spec:
    claimedAt: "2027-01-03T13:06:57Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web.v2.blue
    ownerUID: ff292972-0861-4c65-87c9-a6a16e07b037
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
      time: "2027-01-03T13:06:57Z"
    - by: admin
      epoch: 1
      owner: web.v2.blue
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-58
  spec:
    claimedAt: "2027-01-03T13:06:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 04bd0d70-c78f-41b5-8b23-fe1f0dab9dc5
    targetRef:
      name: web
    targetUID: 469a6aea-f284-4d06-9c67-18e742103674
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:57Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-59
  spec:
    claimedAt: "2027-01-03T13:06:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: ec3532b3-688e-424b-b5a3-184fc08d9507
    targetRef:
      name: web
    targetUID: c38d897e-0ed7-40a0-a61b-755c34ca5d1e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:57Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-6
  spec:
    claimedAt: "2027-01-03T13:06:51Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: b05b5f1f-cb47-4298-b5b6-7c23d7c91f50
    targetRef:
      name: web
    targetUID: 9d051cef-d118-4473-9699-a141b8764114
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:51Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-61
  spec:
    claimedAt: "2027-01-03T13:06:57Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: c2b9efa3-d0c3-4022-be8d-15e4603888ed
    targetRef:
      name: web
    targetUID: b995fb48-7eb1-4266-a5ec-1b12d56a5441
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:58Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:57Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-62
  spec:
    claimedAt: "2027-01-03T13:06:58Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9ca502b0-1a3c-42c5-ac87-23ec4c80a840
    targetRef:
      name: web
    targetUID: c9225a2a-3795-438e-9efc-587f444305e1
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:58Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:58Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-63
  spec:
    claimedAt: "2027-01-03T13:06:58Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: a6b0c395-ad82-47df-a2c1-42bc2dfd351a
    targetRef:
      name: web
    targetUID: 93e81311-1194-46be-ac8b-385b84d606c6
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:58Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:58Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-64
  spec:
    claimedAt: "2027-01-03T13:06:58Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: c3a533c8-5dc9-4d09-b182-7474c5dfee92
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
      time: "2027-01-03T13:06:58Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:58Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-65
  spec:
    claimedAt: "2027-01-03T13:06:58Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: affa31d7-0a5c-4cd1-b78f-275b1c41e9b4
    targetRef:
      name: web
    targetUID: 14baec3c-98d1-4b3d-a9f7-95c2bf42d63d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:58Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:58Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-66
  spec:
    claimedAt: "2027-01-03T13:06:58Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 1a890a3c-932c-483d-b3a5-7b2b3bb63697
    targetRef:
      name: web
    targetUID: 4547cc82-dbbf-4dfe-ac13-0f48a7e9fa96
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:59Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:58Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-67
  spec:
    claimedAt: "2027-01-03T13:06:59Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 668adaa2-da33-484a-9cc3-734412d7959a
    targetRef:
      name: web
    targetUID: 57419729-52f4-4270-b692-3d1879c0bb72
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:59Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:59Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-68
  spec:
    claimedAt: "2027-01-03T13:06:59Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 03c9b027-e859-4a53-95b7-bc483b14cb89
    targetRef:
      name: web
    targetUID: 430fca13-bc73-4e35-ab36-54874e2894c5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:59Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:59Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-69
  spec:
    claimedAt: "2027-01-03T13:06:59Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: bb589751-bc9a-4b9c-8b3e-b9e73be3d7f5
    targetRef:
      name: web
    targetUID: 9091db50-ed20-49da-98ff-29a16d31e3a5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:00Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:59Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-7
  spec:
    claimedAt: "2027-01-03T13:06:51Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 89df4031-8668-4007-a160-4b7c4f1c5152
    targetRef:
      name: web
    targetUID: e314449b-99c8-4d69-867a-213f30ef9943
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:52Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:51Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-70
  spec:
    claimedAt: "2027-01-03T13:07:00Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 5bcbfaf5-6af2-414c-9664-4975259d58d2
    targetRef:
      name: web
    targetUID: 01023846-3450-401f-a7d0-d260e9a7d023
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:00Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:00Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-71
  spec:
    claimedAt: "2027-01-03T13:07:00Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 151c9516-2344-4468-b99a-6c78502da130
    targetRef:
      name: web
    targetUID: 9e8c4af5-96f0-42ad-85e6-49c70748ada4
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:00Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:00Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-72
  spec:
    claimedAt: "2027-01-03T13:07:00Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 241485bb-2fcd-4407-bb43-3e78662920a7
    targetRef:
      name: web
    targetUID: 3ff36277-f105-4533-be7c-c786d969726a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:00Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:00Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-75
  spec:
    claimedAt: "2027-01-03T13:07:00Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 4365944a-31d0-4287-be00-1681172003a8
    targetRef:
      name: web
    targetUID: a52dd3f8-d827-44c5-ac13-07b4ebf4eb2b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:00Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:00Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-76
  spec:
    claimedAt: "2027-01-03T13:07:00Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 8c9a4d7c-e0b9-4fec-8d4d-e74050f5dbbe
    targetRef:
      name: web
    targetUID: 93b6a659-86c4-4d62-b78b-dbb983689238
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:01Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:00Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-9
  spec:
    claimedAt: "2027-01-03T13:06:52Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: 7e2a031a-54ca-4346-b530-3f0d13290ce8
    targetRef:
      name: web
    targetUID: 80d5297e-67da-4c33-9301-d2abbfe1b5dd
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:06:52Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:06:52Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: busy-pods
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:39Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: busy-pods
    ownerUID: 306574b5-daaa-4812-9e6e-b4314288298e
    targetRef:
      name: busy-pods
    targetUID: 2c596ef0-0da0-4dfe-b5cd-2df593c5a477
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: busy-pods
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:39Z"
    - by: admin
      epoch: 1
      owner: busy-pods
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:39Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: by-cpu
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:17Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: by-cpu
    ownerUID: bb958488-86d1-4619-8b9e-25984517e8d2
    targetRef:
      name: by-cpu
    targetUID: 060cd96b-310c-4993-8495-5ef2f6f4c506
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: by-cpu
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:17Z"
    - by: admin
      epoch: 1
      owner: by-cpu
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:17Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: falling
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:01Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: falling
    ownerUID: 96469873-2f5c-4c6f-bd85-03053eae2126
    targetRef:
      name: falling
    targetUID: 521761a7-e41a-42d0-857e-06da9e380fac
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: falling
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:01Z"
    - by: admin
      epoch: 1
      owner: falling
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:01Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: growing
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:01Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: growing
    ownerUID: 5a49fedb-a0eb-4f86-8f9e-b9b6901eaa47
    targetRef:
      name: growing
    targetUID: 74e3d1c6-4f98-44b9-a212-261e6165f429
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: growing
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:01Z"
    - by: admin
      epoch: 1
      owner: growing
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:01Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:22Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle
    ownerUID: d51cb44d-9ee7-4a70-b2a7-8d6595ecd574
    targetRef:
      name: idle
    targetUID: de53e2f1-16f8-4d27-8074-e6d4fec583a1
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:22Z"
    - by: admin
      epoch: 1
      owner: idle
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:22Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:22Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    idle: true
    ownerRef:
      name: idle-paused
    ownerUID: 677ab5b9-d73a-4d44-a031-00a8a3164b19
    pause: Warn
    targetRef:
      name: idle-paused
    targetUID: 5e45a318-641b-482c-a320-f2bff895e6ad
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-paused
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:22Z"
    - by: admin
      epoch: 1
      owner: idle-paused
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:22Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-set.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:22Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle-set
    ownerUID: 96930f3e-c9a3-422b-81bc-7ac0a20d0f6e
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: idle-set
    targetUID: 23febf2f-1269-4b11-aa3a-85c33c3a3f3f
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-set
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:22Z"
    - by: admin
      epoch: 1
      owner: idle-set
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:22Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: manifest-zero
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ignoreManifestZero: true
    ownerRef:
      name: manifest-zero
    ownerUID: 346e9753-4b0c-44d5-8dce-8892daecf03b
    targetRef:
      name: manifest-zero
    targetUID: e58e6eff-0be8-4b36-b427-19498ea6c681
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: manifest-zero
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:32Z"
    - by: admin
      epoch: 1
      owner: manifest-zero
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: namesake.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:21Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: namesake
    ownerUID: f2a2ff86-22f5-428e-a661-1b2c89aca8e8
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: namesake
    targetUID: 458cbd86-9aaa-4f3a-917a-81c4f5af66fd
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: namesake
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:22Z"
    - by: admin
      epoch: 1
      owner: namesake
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:21Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-metric
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:20Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-metric
    ownerUID: 321c60de-2333-4510-afa6-e316562009a6
    targetRef:
      name: new-metric
    targetUID: ea7d910c-a0f8-4a55-a14c-45c70c9d9fb3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-metric
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:21Z"
    - by: admin
      epoch: 1
      owner: new-metric
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:20Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-policy
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:17Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-policy
    ownerUID: 360219c8-40b9-4242-a254-0c66a30fdfe3
    targetRef:
      name: new-policy
    targetUID: faa93721-9e49-4e2b-87e3-a54a4fea7eec
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-policy
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:17Z"
    - by: admin
      epoch: 1
      owner: new-policy
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:17Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-quantity
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:19Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-quantity
    ownerUID: 364205c3-fa43-4ffb-8d8c-76f47c67f7a9
    targetRef:
      name: new-quantity
    targetUID: 47266aac-8b07-4bf6-8214-a7e3e5835363
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-quantity
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:20Z"
    - by: admin
      epoch: 1
      owner: new-quantity
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:19Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-higher
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:40Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-higher
    ownerUID: 00552dfd-530a-4fb9-bd62-0f139eefa889
    targetRef:
      name: old-higher
    targetUID: 4cae4112-57aa-4b77-8df6-0a8c863c359b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-higher
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:40Z"
    - by: admin
      epoch: 1
      owner: old-higher
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:40Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-lower
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:40Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-lower
    ownerUID: e07e9a2d-4628-42bf-ba9a-06235675d49d
    targetRef:
      name: old-lower
    targetUID: 089c765d-fa87-401d-8919-230c91fe228e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-lower
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:41Z"
    - by: admin
      epoch: 1
      owner: old-lower
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:40Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:40Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: old-paused
    ownerUID: 4096ec52-8ae2-423e-a804-ed1a7d7c6afa
    pause: KeepCount
    targetRef:
      name: old-paused
    targetUID: 8a46a164-b01d-447c-a8a0-d16c82efd680
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-paused
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:40Z"
    - by: admin
      epoch: 1
      owner: old-paused
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:40Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-redeployed
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:41Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-redeployed
    ownerUID: fcc2fb76-77af-41f8-866e-b46e8ac8a1e6
    targetRef:
      name: old-redeployed
    targetUID: d5f0c5d3-a59a-44fd-b070-625345cd4030
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-redeployed
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:41Z"
    - by: admin
      epoch: 1
      owner: old-redeployed
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:41Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: paused
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:01Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: paused
    ownerUID: 1bb7f078-e899-484c-ab6e-3fc9c992017e
    pause: Warn
    targetRef:
      name: paused
    targetUID: 01c041a5-4cb6-4f41-9f7a-c0d49a6a92d4
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: paused
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:01Z"
    - by: admin
      epoch: 1
      owner: paused
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:01Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: raised
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:45Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: raised
    ownerUID: 6eb39999-80d4-45b6-a9ad-46a8e6dd5416
    targetRef:
      name: raised
    targetUID: 631404b4-989e-41a5-a82e-b7cfc629c64c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: raised
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:45Z"
    - by: admin
      epoch: 1
      owner: raised
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:45Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: single-event
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:30Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: single-event
    ownerUID: 49a9c4f0-5650-4540-857d-0381b091c7c7
    targetRef:
      name: single-event
    targetUID: 736607ee-3118-49f5-82ae-0cd2de0b1d35
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: single-event
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:30Z"
    - by: admin
      epoch: 1
      owner: single-event
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: steady
    namespace: shop
  spec:
    claimedAt: "2027-01-03T13:07:01Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: steady
    ownerUID: 1d6caadf-e9f3-4ab6-838a-6d0487413a41
    targetRef:
      name: steady
    targetUID: 5ea715b6-cb48-460e-8a3b-62eac7ca1fc5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: steady
      phase: Held
      reason: confirmed
      time: "2027-01-03T13:07:01Z"
    - by: admin
      epoch: 1
      owner: steady
      phase: Pending
      reason: claimed
      time: "2027-01-03T13:07:01Z"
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
    held: /web=web-zmflm/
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
