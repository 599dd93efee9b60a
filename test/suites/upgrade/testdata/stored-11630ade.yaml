# Recorded by TestUpgrade from the operator of 11630ade. Do not edit or regenerate.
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
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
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
    query: avg(cpu_busy{namespace=$namespace, deployment=$target})
    semantics: PerReplicaAverage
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
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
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
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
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
    name: case-61-0
  spec:
    allowedNamespaces:
    - case-61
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
    name: case-62-0
  spec:
    allowedNamespaces:
    - case-62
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
    name: case-77-0
  spec:
    allowedNamespaces:
    - case-77
    endpoint: main
    maxRangeSeconds: 3600
    query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[1m]))
    semantics: Total
    timeoutSeconds: 5
- apiVersion: autoscale.example.com/v1alpha1
  kind: MetricProfile
  metadata:
    name: case-78-0
  spec:
    allowedNamespaces:
    - case-78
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
      app.kubernetes.io/version: v0.7.0
      helm.sh/chart: autoscale-operator-0.7.0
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
      app.kubernetes.io/version: v0.7.0
      helm.sh/chart: autoscale-operator-0.7.0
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
      app.kubernetes.io/version: v0.7.0
      helm.sh/chart: autoscale-operator-0.7.0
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
      app.kubernetes.io/version: v0.7.0
      helm.sh/chart: autoscale-operator-0.7.0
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
      app.kubernetes.io/version: v0.7.0
      helm.sh/chart: autoscale-operator-0.7.0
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
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:54Z"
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
        sampleTime: "2027-01-04T14:59:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:54Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:54Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:54Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: fe24d4ac-3abb-4b03-b6d0-744277d0db3e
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
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:11Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:13Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:11Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:11Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: fe22d350-18aa-4095-96b2-385f3006e663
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:14Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:12Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:12Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 0f1221cf-f610-4019-9a62-3ee49737543c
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:11Z"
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
        sampleTime: "2027-01-04T15:00:42Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T15:00:54Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:12Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:12Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 309b1d20-fdbd-488e-a555-27902f93d4ec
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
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
      time: "2027-01-04T14:59:14Z"
    lastScaleUp:
      from: 1
      time: "2027-01-04T14:59:12Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:12Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: f3a3ecc2-4fb7-4815-a738-98d9182cff5e
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    generateName: web-
    name: web-zn745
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:14Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:12Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:12Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: a0f67f49-a177-4968-b342-70c02331cf71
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2acd7d9f-7153-4df9-a915-54a6b0fd3ba0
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
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: 'spec.paused is set until 2099-01-01T04:00:00Z: the claim is kept,
        and nothing is written (Load test, ask Ada)'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:12Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 011e756b-6037-496e-8ba1-4b0ebd4dea22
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
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: 'metric "load": there is no MetricProfile "nobody-made-this" (ProfileNotFound)'
      observedGeneration: 1
      reason: ProfileNotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:11Z"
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
      time: "2027-01-04T14:59:11Z"
    lastScaleUp:
      from: 1
      time: "2027-01-04T14:59:11Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-04T14:59:11Z"
    load: <unknown>/100
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: 329dfe78-7d80-4b32-b43d-f64b9fac410b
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 0143d961-d0bf-4920-813e-ed18b1bd0fe3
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
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:11Z"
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
        sampleTime: "2027-01-04T14:59:11Z"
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
      time: "2027-01-04T14:59:13Z"
    lastScaleUp:
      from: 1
      time: "2027-01-04T14:59:11Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:11Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 15fe6a5f-1028-48a3-9c11-8dd88f803af1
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 5e7109d3-3675-46b5-a87e-9172ad046d80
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:14Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:12Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:12Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: b9fec32c-f9c4-438c-b7e3-b1b316f37f36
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:28Z"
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
        sampleTime: "2027-01-04T14:59:28Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "200"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:28Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:28Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:28Z"
    load: 200/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 367484e9-6053-4935-b741-db44b7b52a03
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c2d1188a-a323-429c-85d4-a1a7b81a8c58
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:14Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:12Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:12Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 1b44661b-af12-4e5f-91ed-648ddcef4b26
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
    - lastTransitionTime: "2027-01-04T14:59:21Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:21Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:21Z"
      message: there is no Deployment "web" in namespace "case-4"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:11Z"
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: d80ec519-967b-48a7-89f4-f0ef01828258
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: f6f67e70-8d12-4177-9cb5-32b16157c6bc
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:14Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:12Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:12Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: aad9e953-6008-4a84-aa09-d1db6c2c0ef5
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: b860f814-db29-4d50-92f9-6a188b4d6eed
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:36Z"
        stabilized: 20
        target: 100m
        tolerated: 4000
        validity: Valid
        value: "33.3"
      minReplicas: 2
      result: 20
      rule: AtMaxReplicas
      time: "2027-01-04T14:59:42Z"
    lastScaleUp:
      from: 12
      time: "2027-01-04T14:59:42Z"
      to: 20
    lastSuccessfulScaleTime: "2027-01-04T14:59:42Z"
    load: 33.3/100m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4000
    targetReplicas: 20
    targetUID: de800d1b-69c3-40a5-8072-08f0ed63ec0f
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
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
      time: "2027-01-04T14:59:13Z"
    load: <unknown>/83%
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 6aa691b5-ed41-43a6-94fb-ea3b1dac10d2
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
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-46 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:13Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 39cf9a54-9da9-4966-83ec-f7708d9182d0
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 1
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 77cd05eb-7686-4d6d-ac03-c9a2ddcc83d8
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
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:21Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:21Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 77cd05eb-7686-4d6d-ac03-c9a2ddcc83d8
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: holder
    namespace: case-48
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-48-0
      name: load
      targetPerReplica: "100"
    minReplicas: 1
    paused: true
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 4
      time: "2027-01-04T14:59:14Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 4f4c0da5-a3eb-4c18-88b2-4afce3df5743
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-48
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Wait
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-48-0
      name: load
      targetPerReplica: "100"
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'waiting for the replica count: AutoScaler "holder" already scales
        Deployment "web"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 4
      time: "2027-01-04T14:59:14Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: 4f4c0da5-a3eb-4c18-88b2-4afce3df5743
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
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: 12f3aac5-5248-4a3a-b7d0-758f8f825953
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
    paused: true
    pausedUntil: "2020-01-01T06:00:00Z"
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    appliedReplicas: 4
    conditions:
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6992c2c3-c6fc-45b3-bd82-0f1856829dd0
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
    - metricProfileRef: case-51-0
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: fe2d6d3c-49c0-45fd-b612-a32753a461b3
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-52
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
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count is above maxReplicas and held there until all metrics
        are valid; to go down to maxReplicas now, if running jobs may be lost, run
        kubectl autoscaler pause web --replicas 20 --for 2m -n case-52
      observedGeneration: 1
      reason: AboveMaxReplicas
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
      time: "2027-01-04T14:59:13Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 30
    targetUID: f366e50c-a243-4fd3-8931-8c2418f51b46
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-53
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - busyThreshold: 200m
      name: cpu-percent
      resource:
        name: cpu
        target:
          averageUtilization: 60
          type: Utilization
    - busyThreshold: 200Mi
      name: memory-percent
      resource:
        name: memory
        target:
          averageUtilization: 60
          type: Utilization
    - busyThreshold: 20
      name: cpu
      resource:
        name: cpu
        target:
          averageValue: 500m
          type: AverageValue
    - busyThreshold: 20
      name: memory
      resource:
        name: memory
        target:
          averageValue: 512Mi
          type: AverageValue
    minReplicas: 1
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    busy:
      count: 0
    conditions:
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'metric "cpu-percent": metrics.k8s.io: the cluster does not serve this
        API; install metrics-server (MetricsAPINotFound); metric "memory-percent":
        metrics.k8s.io: the cluster does not serve this API; install metrics-server
        (MetricsAPINotFound); metric "cpu": metrics.k8s.io: the cluster does not serve
        this API; install metrics-server (MetricsAPINotFound); metric "memory": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        name: cpu-percent
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 60%
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: memory-percent
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 60%
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: cpu
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 500m
        tolerated: 0
        validity: Invalid
      - bounded: 0
        limited: 0
        name: memory
        raw: 0
        reason: MetricsAPINotFound
        stabilized: 0
        target: 512Mi
        tolerated: 0
        validity: Invalid
      minReplicas: 1
      result: 1
      rule: AllMetricsInvalid
      time: "2027-01-04T14:59:13Z"
    load: <unknown>/60%,<unknown>/60%,<unknown>/500m,<unknown>/512Mi
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 32e96bf6-2383-4a21-957e-fc1230a65890
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-54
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
      metricProfileRef: case-54-0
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
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 1
        target: 1e-06m
        tolerated: 2147483647
        validity: Valid
        value: "400"
      minReplicas: 1
      result: 1
      rule: AtMaxReplicas
      time: "2027-01-04T14:59:14Z"
    load: 400/1e-06m
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2147483647
    targetReplicas: 1
    targetUID: 0cf71877-8fd3-4574-87cf-5e7e39509156
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-55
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
      metricProfileRef: case-55-0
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
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 1000
        target: 1T
        tolerated: 1
        validity: Valid
        value: "400"
      minReplicas: 1000
      result: 1000
      rule: AtMinReplicas
      time: "2027-01-04T14:59:14Z"
    load: 400/1T
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    shadow:
      divergence: 999
      replicas: 1000
      targetUID: e2ca8b11-8d56-4c57-b45d-db92a82d85fe
      time: "2027-01-04T14:59:14Z"
    targetReplicas: 1
    targetUID: e2ca8b11-8d56-4c57-b45d-db92a82d85fe
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-56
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "proxy": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'a forecast needs a metric whose past load is in Prometheus; metric
        "cpu": Kubernetes'' metrics APIs keep no history; use a MetricProfile, such
        as the chart''s cpu; metric "proxy": Kubernetes'' metrics APIs keep no history;
        use a MetricProfile, such as the chart''s cpu'
      observedGeneration: 1
      reason: NoHistory
      status: "False"
      type: ForecastUseful
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
      time: "2027-01-04T14:59:14Z"
    load: <unknown>/60%,<unknown>/100m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 1e0d94d6-bb68-48fb-ba72-52dc19c395c5
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-57
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      scaleUpMaxStep: 4
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-57-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    - behavior:
        scaleDownStabilizationSeconds: 600
      metricProfileRef: case-57-0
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: backlog
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c643ba5e-8648-4109-9aea-c1db3f8731bf
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    namespace: case-58
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-58-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T14:59:22Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-58"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:22Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-58"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:22Z"
      message: there is no Deployment "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
        in namespace "case-58"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
    namespace: case-59
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-59-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 2
    pollIntervalSeconds: 15
    targetRef:
      name: web.v2
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T14:59:22Z"
      message: there is no Deployment "web.v2" in namespace "case-59"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:22Z"
      message: there is no Deployment "web.v2" in namespace "case-59"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:22Z"
      message: there is no Deployment "web.v2" in namespace "case-59"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 7148ac2b-6d0f-47c9-baf7-aaa97f58702a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-60
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-60-0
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
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:14Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:14Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: cd3ed2aa-c602-41fc-958d-6f8416afa37d
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-61
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-61-0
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
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c40b554d-06d9-448b-a45d-4baef7210ec3
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-63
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
      time: "2027-01-04T14:59:14Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 5d904dcc-b6cb-4c2d-a357-ce13a3b5a22a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-64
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
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
      time: "2027-01-04T14:59:13Z"
    load: <unknown>/500m
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 1
    targetUID: 3010924a-dbb4-4100-b751-ac202ef1e951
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
      name: whole
      targetPerReplica: 100
    - metricProfileRef: case-65-0
      name: thousands
      targetPerReplica: 1k
    - metricProfileRef: case-65-0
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
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'metric "cores": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "memory": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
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
      time: "2027-01-04T14:59:16Z"
    lastScaleUp:
      from: 1
      time: "2027-01-04T14:59:13Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 100/100,100/1k,100/537M,<unknown>/2,<unknown>/1.5Gi
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: ff7957e0-13d6-4c3b-81b7-e053ed8b1662
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-66
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Wait
    maxReplicas: 20
    metrics:
    - activationThreshold: 0
      metricProfileRef: case-66-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-66 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-66 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'waiting for the replica count: HorizontalPodAutoscaler "web" already
        scales Deployment "web"; delete it first (kubectl -n case-66 delete hpa web),
        or set dryRun to compare both'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 0
      result: 4
      time: "2027-01-04T14:59:13Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 0
    targetUID: e2bed2c0-add7-41bb-94f5-2d5ce2775dbc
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
    - activationThreshold: 0
      metricProfileRef: case-67-0
      name: load
      targetPerReplica: "100"
      type: Prometheus
    minReplicas: 0
    pollIntervalSeconds: 15
    targetRef:
      name: web
  status:
    conditions:
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: 'the Deployment is stopped: upgrade.test scaled it to 0; it is left
        alone until it is scaled to 1 or more'
      observedGeneration: 1
      reason: TargetAtZero
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: ScalingLimited
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 0
    targetUID: 97e216fa-8fca-4f10-8d8c-0c2013cc04bb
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler; spec.replicas was last set
        by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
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
      time: "2027-01-04T14:59:14Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 1
    targetUID: d1dc17d9-e55b-4981-8ed3-cc1aba5fd2c3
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
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:14Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:14Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 0f217d68-99f8-4e8f-be72-041f587a0e32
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
        sampleTime: "2027-01-04T14:59:13Z"
        stabilized: 20
        target: "100"
        tolerated: 4
        validity: Valid
        value: "20"
      minReplicas: 2
      result: 20
      rule: ScaleDownStabilized
      time: "2027-01-04T14:59:15Z"
    lastScaleDownTime: "2027-01-04T14:59:13Z"
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: 20/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    scaleDownPendingSince: "2027-01-04T14:59:13Z"
    targetReplicas: 20
    targetUID: 11cf29cd-7c31-4d3d-b449-f70b0b4055ea
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-70
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-70-0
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
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:14Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:14Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: ce4deca2-2ba2-4529-9073-44069ff8d07b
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 1
      time: "2027-01-04T14:59:13Z"
      to: 5
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 5
    targetReplicas: 5
    targetUID: c2d23ab1-48f9-4015-8f99-2b5441e0c3fa
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-72
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      scaleUpMaxStep: 10%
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:43Z"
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
        sampleTime: "2027-01-04T14:59:37Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:43Z"
    lastScaleUp:
      from: 3
      time: "2027-01-04T14:59:43Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:43Z"
    load: 133/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: ebeccddf-912a-47a1-b5ae-124adc4b166b
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-73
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
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'metric "memory": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound); metric "cpu": metrics.k8s.io:
        the cluster does not serve this API; install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: no metric is usable; the replica count is held
      observedGeneration: 1
      reason: AllMetricsInvalid
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
      time: "2027-01-04T14:59:15Z"
    lastScaleUp:
      from: 1
      time: "2027-01-04T14:59:13Z"
      to: 2
    lastSuccessfulScaleTime: "2027-01-04T14:59:13Z"
    load: <unknown>/0.512,<unknown>/50
    observedGeneration: 1
    readyReplicas: 0
    targetReplicas: 2
    targetUID: 8e9e7374-9737-440c-98c4-eb684bd1cbf6
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-74
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-74-0
      name: load-1
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
      name: load-2
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
      name: load-3
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
      name: load-4
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
      name: load-5
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
      name: load-6
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
      name: load-7
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
      name: load-8
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
      name: load-9
      targetPerReplica: "100"
      type: Prometheus
    - metricProfileRef: case-74-0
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
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-2
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-3
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-4
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-5
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-6
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-7
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-8
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-9
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      - bounded: 4
        limited: 4
        name: load-10
        raw: 4
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:14Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:14Z"
    load: 100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100,100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: dc4145be-9e97-40d4-9824-0cbec6f6833a
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: order-service
    namespace: case-75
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
      metricProfileRef: case-75-0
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
    - lastTransitionTime: "2027-01-04T14:59:23Z"
      message: there is no Deployment "order-service" in namespace "case-75"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:23Z"
      message: there is no Deployment "order-service" in namespace "case-75"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:13Z"
      message: not evaluated; see the Ready condition
      observedGeneration: 1
      reason: NotEvaluated
      status: Unknown
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:23Z"
      message: there is no Deployment "order-service" in namespace "case-75"
      observedGeneration: 1
      reason: TargetNotFound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:13Z"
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
    namespace: case-77
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-77-0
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
    - lastTransitionTime: "2027-01-04T14:59:17Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:15Z"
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
        sampleTime: "2027-01-04T14:59:15Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:17Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:15Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:15Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: cdac9dd0-835c-4f90-9354-fb2528152003
- apiVersion: autoscale.example.com/v1alpha1
  kind: AutoScaler
  metadata:
    name: web
    namespace: case-78
  spec:
    behavior:
      scaleDownStabilizationSeconds: 300
      toleranceDown: "1"
      toleranceUp: 500m
    claimPolicy: Reject
    maxReplicas: 20
    metrics:
    - metricProfileRef: case-78-0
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
    - lastTransitionTime: "2027-01-04T14:59:18Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:16Z"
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
        sampleTime: "2027-01-04T14:59:16Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:18Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:16Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:16Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: bffe90a9-5bcd-4320-94ee-8dafa22c3d03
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
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:11Z"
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
        sampleTime: "2027-01-04T14:59:11Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "400"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:11Z"
    load: 400/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 3
      replicas: 4
      targetUID: 9a2d0c3f-032c-4e26-89f7-8f57e2bca156
      time: "2027-01-04T14:59:11Z"
    targetReplicas: 1
    targetUID: 9a2d0c3f-032c-4e26-89f7-8f57e2bca156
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: ScaleBinding "web" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:12Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 1
      result: 4
      time: "2027-01-04T14:59:14Z"
    lastScaleUp:
      from: 1
      time: "2027-01-04T14:59:12Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:12Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2f30db0e-ad82-4653-b38a-5ba742065b35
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
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: a dry run does not claim the replica count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:12Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:11Z"
      message: spec.dryRun is set, so nothing is written; status.shadow shows the
        simulated count
      observedGeneration: 1
      reason: DryRun
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:12Z"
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
        sampleTime: "2027-01-04T14:59:20Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:20Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    shadow:
      divergence: 0
      replicas: 4
      targetUID: 2f30db0e-ad82-4653-b38a-5ba742065b35
      time: "2027-01-04T14:59:12Z"
    targetReplicas: 4
    targetUID: 2f30db0e-ad82-4653-b38a-5ba742065b35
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
    - lastTransitionTime: "2027-01-04T14:59:49Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:46Z"
      message: ScaleBinding "busy-pods" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:46Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:47Z"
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
        sampleTime: "2027-01-04T14:59:48Z"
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
      time: "2027-01-04T14:59:49Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:47Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:47Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 6d529ed1-acc9-4803-8ffd-d11c374222eb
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
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:30Z"
      message: ScaleBinding "by-cpu" names this AutoScaler; spec.replicas was last
        set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:31Z"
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
        sampleTime: "2027-01-04T14:59:31Z"
        stabilized: 4
        target: 60%
        tolerated: 4
        validity: Valid
        value: 60%
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:31Z"
    load: 60%/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2c5d7581-0da8-4aab-9e9b-1cf373cc67ce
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
    - lastTransitionTime: "2027-01-04T14:59:17Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: ScaleBinding "falling" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T15:00:30Z"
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
        sampleTime: "2027-01-04T15:00:30Z"
        stabilized: 8
        target: "100"
        tolerated: 2
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 8
      rule: ScaleDownStabilized
      time: "2027-01-04T15:00:30Z"
    lastScaleUp:
      from: 6
      time: "2027-01-04T14:59:30Z"
      to: 8
    lastSuccessfulScaleTime: "2027-01-04T14:59:30Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 2
    scaleDownPendingSince: "2027-01-04T14:59:30Z"
    targetReplicas: 8
    targetUID: c704468b-0d69-4242-bcdb-839e884216ec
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
    - lastTransitionTime: "2027-01-04T14:59:18Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: ScaleBinding "growing" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:16Z"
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
        sampleTime: "2027-01-04T14:59:16Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:18Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:16Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:16Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: a2ce223b-9b32-4ccd-b48a-ea31d55d544d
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
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: ScaleBinding "idle" names this AutoScaler; spec.replicas was last set
        by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:34Z"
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
        sampleTime: "2027-01-04T14:59:39Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-04T14:59:39Z"
    lastScaleDownTime: "2027-01-04T14:59:39Z"
    lastSuccessfulScaleTime: "2027-01-04T14:59:39Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 7916f8a5-250a-47ac-9c06-2a7db7fae232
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
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: ScaleBinding "idle-paused" names this AutoScaler
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:40Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:34Z"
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
        sampleTime: "2027-01-04T14:59:38Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-04T14:59:40Z"
    lastScaleDownTime: "2027-01-04T14:59:38Z"
    lastSuccessfulScaleTime: "2027-01-04T14:59:38Z"
    load: 0/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 741039a7-297a-447c-a510-16491faefe21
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
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: there is no work, so the StatefulSet is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: ScaleBinding "idle-set.statefulset.apps" names this AutoScaler; spec.replicas
        was last set by upgrade.test; if your manifest sets this field, remove it
        as docs/tasks/remove-replicas.md describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:34Z"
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
        sampleTime: "2027-01-04T14:59:40Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-04T14:59:40Z"
    lastScaleDownTime: "2027-01-04T14:59:40Z"
    lastSuccessfulScaleTime: "2027-01-04T14:59:40Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: cdee4c64-239c-46b0-9422-571f24bfa53d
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
    - lastTransitionTime: "2027-01-04T14:59:43Z"
      message: there is no work, so the Deployment is scaled to 0; it is woken when
        there is
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:42Z"
      message: ScaleBinding "manifest-zero" names this AutoScaler; spec.replicas was
        last set by upgrade.test; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:42Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:43Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:43Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:43Z"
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
        sampleTime: "2027-01-04T14:59:46Z"
        stabilized: 2
        target: "100"
        tolerated: 0
        validity: Valid
        value: "0"
      minReplicas: 0
      result: 0
      rule: Idle
      time: "2027-01-04T14:59:46Z"
    lastScaleDownTime: "2027-01-04T14:59:46Z"
    lastSuccessfulScaleTime: "2027-01-04T14:59:46Z"
    load: 0/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 0
    targetReplicas: 0
    targetUID: 0bf7957e-8f4e-4fef-8d55-c8bd8199f824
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
    - lastTransitionTime: "2027-01-04T14:59:35Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: ScaleBinding "namesake.statefulset.apps" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: the StatefulSet exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:33Z"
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
        sampleTime: "2027-01-04T14:59:33Z"
        stabilized: 6
        target: "100"
        tolerated: 6
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 6
      time: "2027-01-04T14:59:35Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:33Z"
      to: 6
    lastSuccessfulScaleTime: "2027-01-04T14:59:33Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 6
    targetReplicas: 6
    targetUID: a52c09a7-6ae9-444f-8f1b-ae6136180809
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
    - lastTransitionTime: "2027-01-04T14:59:35Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:32Z"
      message: ScaleBinding "new-metric" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:32Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: 'metric "cpu": metrics.k8s.io: the cluster does not serve this API;
        install metrics-server (MetricsAPINotFound)'
      observedGeneration: 1
      reason: MetricsAPINotFound
      status: "False"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:32Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:32Z"
      message: the replica count follows the recommendation
      observedGeneration: 1
      reason: NotLimited
      status: "False"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T14:59:32Z"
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
        sampleTime: "2027-01-04T14:59:32Z"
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
      time: "2027-01-04T14:59:35Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:32Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:32Z"
    load: 100/100,<unknown>/60%
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: c3682661-9356-46fb-9fbb-310d11064d79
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
    - lastTransitionTime: "2027-01-04T14:59:33Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:30Z"
      message: ScaleBinding "new-policy" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:30Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:31Z"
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
        sampleTime: "2027-01-04T14:59:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:33Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 69d4984f-e5e4-4447-b697-54700220577c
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
    - lastTransitionTime: "2027-01-04T14:59:34Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: ScaleBinding "new-quantity" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:31Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:31Z"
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
        sampleTime: "2027-01-04T14:59:31Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:34Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:31Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:31Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 8bcf2a12-1231-4171-b4ba-dd5e0e9ce363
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
    - lastTransitionTime: "2027-01-04T14:59:49Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: ScaleBinding "old-higher" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:47Z"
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
        sampleTime: "2027-01-04T14:59:47Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:49Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:47Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:47Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: b2c6c568-5b7b-4003-89ad-9d73ef3f8474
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
    - lastTransitionTime: "2027-01-04T14:59:50Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: ScaleBinding "old-lower" names this AutoScaler; spec.replicas was last
        set by deployer; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:48Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:48Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:48Z"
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
        sampleTime: "2027-01-04T14:59:48Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:50Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:48Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:48Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 2c96240f-a4bb-4199-9d27-286a8bf6a7c7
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
    - lastTransitionTime: "2027-01-04T14:59:49Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: ScaleBinding "old-paused" names this AutoScaler; spec.replicas was
        last set by deployer
      observedGeneration: 2
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: the Deployment exists
      observedGeneration: 2
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:48Z"
      message: every metric has a valid sample
      observedGeneration: 2
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:49Z"
      message: 'spec.paused is set until 2099-01-01T00:00:00Z: the claim is kept,
        and nothing is written (incident)'
      observedGeneration: 2
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:48Z"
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
        sampleTime: "2027-01-04T15:00:53Z"
        stabilized: 12
        target: "100"
        tolerated: 12
        validity: Valid
        value: "133"
      minReplicas: 2
      result: 12
      time: "2027-01-04T15:00:53Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:48Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:48Z"
    load: 133/100
    observedGeneration: 2
    readyReplicas: 0
    recommendedReplicas: 12
    targetReplicas: 9
    targetUID: 289da372-cb74-442d-b85b-2553acb86abf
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
    - lastTransitionTime: "2027-01-04T14:59:51Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: ScaleBinding "old-redeployed" names this AutoScaler; spec.replicas
        was last set by deployer; if your manifest sets this field, remove it as docs/tasks/remove-replicas.md
        describes
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:49Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:49Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:49Z"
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
        sampleTime: "2027-01-04T14:59:49Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:51Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:49Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:49Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: a3c7662d-6243-440e-a8f4-9bf8723b0a7a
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: ScaleBinding "paused" names this AutoScaler; spec.replicas was last
        set by upgrade.test
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'spec.paused is set: the claim is kept, and nothing is written'
      observedGeneration: 1
      reason: Paused
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:15Z"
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
        sampleTime: "2027-01-04T14:59:15Z"
        stabilized: 1
        target: "100"
        tolerated: 1
        validity: Valid
        value: "50"
      minReplicas: 1
      result: 1
      time: "2027-01-04T14:59:15Z"
    load: 50/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 2
    targetUID: 259e2744-9090-4153-845b-3fe50aaf8777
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
    - lastTransitionTime: "2027-01-04T14:59:54Z"
      message: 'the rollout of Deployment "raised" is not making progress: its new
        pods cannot start because of their image, configuration or init containers;
        kubectl describe pod shows what to correct. The replica count is not lowered
        until they are Ready, or the rollout is fixed or undone'
      observedGeneration: 3
      reason: RolloutStalled
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:50Z"
      message: ScaleBinding "raised" names this AutoScaler
      observedGeneration: 3
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:50Z"
      message: the Deployment exists
      observedGeneration: 3
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:52Z"
      message: every metric has a valid sample
      observedGeneration: 3
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:52Z"
      message: the replica count can be written
      observedGeneration: 3
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T15:00:54Z"
      message: a rollout's new pods fail, so the replica count is raised until the
        pods of the old revision meet the demand
      observedGeneration: 3
      reason: RolloutCompensated
      status: "True"
      type: ScalingLimited
    - lastTransitionTime: "2027-01-04T15:00:54Z"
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
        sampleTime: "2027-01-04T15:00:54Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 5
      rule: RolloutCompensated
      time: "2027-01-04T15:00:54Z"
    lastScaleUp:
      from: 4
      time: "2027-01-04T15:00:54Z"
      to: 5
    lastSuccessfulScaleTime: "2027-01-04T15:00:54Z"
    load: 100/100
    observedGeneration: 3
    readyReplicas: 3
    recommendedReplicas: 4
    targetReplicas: 5
    targetUID: b1754aa4-2e35-4fb1-bb55-48bd21e8412f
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
    - lastTransitionTime: "2027-01-04T14:59:44Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:41Z"
      message: ScaleBinding "single-event" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:41Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:42Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:42Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:42Z"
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
        sampleTime: "2027-01-04T14:59:43Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:44Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:42Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:42Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: 9ea2f224-520c-490d-80e8-faa7baf659f6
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
    - lastTransitionTime: "2027-01-04T14:59:16Z"
      message: the replica count follows the metrics
      observedGeneration: 1
      reason: Managing
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: ScaleBinding "steady" names this AutoScaler
      observedGeneration: 1
      reason: ClaimHeld
      status: "True"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the replica count can be written
      observedGeneration: 1
      reason: ScaleReady
      status: "True"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:14Z"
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
        sampleTime: "2027-01-04T14:59:14Z"
        stabilized: 4
        target: "100"
        tolerated: 4
        validity: Valid
        value: "100"
      minReplicas: 2
      result: 4
      time: "2027-01-04T14:59:16Z"
    lastScaleUp:
      from: 2
      time: "2027-01-04T14:59:14Z"
      to: 4
    lastSuccessfulScaleTime: "2027-01-04T14:59:14Z"
    load: 100/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 4
    targetReplicas: 4
    targetUID: e42fd0dd-1646-41be-9b0c-8dc6c049b9f6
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
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: WaitingForRelease
      status: "False"
      type: Bound
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: the Deployment exists
      observedGeneration: 1
      reason: TargetFound
      status: "True"
      type: TargetAvailable
    - lastTransitionTime: "2027-01-04T14:59:15Z"
      message: every metric has a valid sample
      observedGeneration: 1
      reason: SamplesValid
      status: "True"
      type: MetricsAvailable
    - lastTransitionTime: "2027-01-04T14:59:14Z"
      message: 'waiting for the replica count: AutoScaler "steady" already scales
        Deployment "steady"'
      observedGeneration: 1
      reason: NotBound
      status: "False"
      type: AbleToScale
    - lastTransitionTime: "2027-01-04T14:59:15Z"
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
        sampleTime: "2027-01-04T14:59:15Z"
        stabilized: 2
        target: "100"
        tolerated: 1
        validity: Valid
        value: "25"
      minReplicas: 2
      result: 2
      rule: AtMinReplicas
      time: "2027-01-04T14:59:15Z"
    load: 25/100
    observedGeneration: 1
    readyReplicas: 0
    recommendedReplicas: 1
    targetReplicas: 4
    targetUID: e42fd0dd-1646-41be-9b0c-8dc6c049b9f6
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-1
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f759b73d-1596-4b0f-b80c-422204ed7eea
    targetRef:
      name: web
    targetUID: fe24d4ac-3abb-4b03-b6d0-744277d0db3e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-10
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2db330f5-8216-4b3e-9e2b-63a5f575aa5a
    targetRef:
      name: web
    targetUID: fe22d350-18aa-4095-96b2-385f3006e663
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-11
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 680462a3-0337-4b48-9c02-49cd1a9f8ebb
    targetRef:
      name: web
    targetUID: 0f1221cf-f610-4019-9a62-3ee49737543c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-12
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 562e13b2-2043-431f-a39e-3f6cb12c5ef7
    targetRef:
      name: web
    targetUID: 309b1d20-fdbd-488e-a555-27902f93d4ec
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-13
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: d1264b08-ed2c-4962-99ec-a0d50d09d214
    targetRef:
      name: web
    targetUID: f3a3ecc2-4fb7-4815-a738-98d9182cff5e
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-14
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web-zn745
    ownerUID: eb52ca6d-51fc-4435-adb2-e3eb5b978622
    targetRef:
      name: web
    targetUID: a0f67f49-a177-4968-b342-70c02331cf71
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web-zn745
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web-zn745
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-15
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: dev-web
    ownerUID: e96b51be-d9ab-46a3-ac75-fe4015597823
    targetRef:
      name: web
    targetUID: 2acd7d9f-7153-4df9-a915-54a6b0fd3ba0
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: dev-web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: dev-web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-16
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 81b8c136-0d95-40d7-ac2b-7abf2e6a3a76
    pause: Warn
    targetRef:
      name: web
    targetUID: 011e756b-6037-496e-8ba1-4b0ebd4dea22
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-19
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 61e59cf5-05e2-455d-84d1-49cd110d0acb
    targetRef:
      name: web
    targetUID: 329dfe78-7d80-4b32-b43d-f64b9fac410b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-20
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9095ead1-76fc-4d7f-9a43-ee8269597ca8
    targetRef:
      name: web
    targetUID: 0143d961-d0bf-4920-813e-ed18b1bd0fe3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-3
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 4561dd94-b609-464f-b073-0df0e32c6d86
    targetRef:
      name: web
    targetUID: 15fe6a5f-1028-48a3-9c11-8dd88f803af1
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-35
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: ff9a0f69-12a7-4f13-b30e-99e9327a658c
    targetRef:
      name: web
    targetUID: 5e7109d3-3675-46b5-a87e-9172ad046d80
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-36
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6ff3a084-78e6-4a97-940e-fb7b8c4d9be0
    targetRef:
      name: web
    targetUID: b9fec32c-f9c4-438c-b7e3-b1b316f37f36
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-37
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 791b9aea-5f82-4792-9cec-5209a80d8562
    targetRef:
      name: web
    targetUID: 367484e9-6053-4935-b741-db44b7b52a03
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-38
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 24d926f5-f8d0-4cfc-807f-8d0ab60e06a9
    targetRef:
      name: web
    targetUID: c2d1188a-a323-429c-85d4-a1a7b81a8c58
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-39
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 69c5cac4-27de-4e31-b9f0-8e51b2365064
    targetRef:
      name: web
    targetUID: 1b44661b-af12-4e5f-91ed-648ddcef4b26
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-4
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: b373c7a6-2d66-4f7b-9412-7f339ed4f7ba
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
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-40
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: e916ae4b-6b92-403d-8cc1-fb1fb18879b6
    targetRef:
      name: web
    targetUID: d80ec519-967b-48a7-89f4-f0ef01828258
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-41
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 69db9fbb-c6ff-41c2-9ab6-a9e6ebbd8612
    targetRef:
      name: web
    targetUID: f6f67e70-8d12-4177-9cb5-32b16157c6bc
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-42
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: c41f45eb-85d1-459f-a2e0-776ac37f2af7
    targetRef:
      name: web
    targetUID: aad9e953-6008-4a84-aa09-d1db6c2c0ef5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-43
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: b0bc0cb3-66ca-4f90-8bd1-261427aa8ff0
    targetRef:
      name: web
    targetUID: b860f814-db29-4d50-92f9-6a188b4d6eed
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-44
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: f2e3fdc0-94ca-4adf-abaf-5a8c985d5847
    targetRef:
      name: web
    targetUID: de800d1b-69c3-40a5-8072-08f0ed63ec0f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-45
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 6e7ba033-811d-4396-8420-61ce19f14b79
    targetRef:
      name: web
    targetUID: 6aa691b5-ed41-43a6-94fb-ea3b1dac10d2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-46
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: d2afa7e9-d840-493f-98df-542ffc337dcd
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
      time: "2027-01-04T14:59:12Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-47
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: 55d73efd-f9ba-4d93-a1c1-516714a7d2db
    targetRef:
      name: web
    targetUID: 77cd05eb-7686-4d6d-ac03-c9a2ddcc83d8
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-48
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: holder
    ownerUID: 90afa0e2-7fbe-4bd7-a2b2-26f646c0acc6
    pause: Warn
    targetRef:
      name: web
    targetUID: 4f4c0da5-a3eb-4c18-88b2-4afce3df5743
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-5
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 218d5c02-9678-484d-b34c-50128df0cce1
    targetRef:
      name: web
    targetUID: 12f3aac5-5248-4a3a-b7d0-758f8f825953
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-50
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 49e4623d-1540-4037-a4cb-7a5fdcd0b637
    targetRef:
      name: web
    targetUID: 6992c2c3-c6fc-45b3-bd82-0f1856829dd0
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-51
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 87ba6ecb-415f-4e52-a923-b366d315d268
    targetRef:
      name: web
    targetUID: fe2d6d3c-49c0-45fd-b612-a32753a461b3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-52
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 9df57e3f-8161-416f-af15-4c1f6325f348
    targetRef:
      name: web
    targetUID: f366e50c-a243-4fd3-8931-8c2418f51b46
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-53
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 23c5db33-c464-485f-bd0b-0e5c0127e8d7
    targetRef:
      name: web
    targetUID: 32e96bf6-2383-4a21-957e-fc1230a65890
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-54
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 788218ed-a4f3-4505-bda4-423c23bc778d
    pause: Warn
    targetRef:
      name: web
    targetUID: 0cf71877-8fd3-4574-87cf-5e7e39509156
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-56
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: a6c1501e-7b1d-43f7-bc8f-81944a798d24
    targetRef:
      name: web
    targetUID: 1e0d94d6-bb68-48fb-ba72-52dc19c395c5
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-57
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: ce7fe64d-8238-43f9-9d9d-a203bebf18ee
    targetRef:
      name: web
    targetUID: c643ba5e-8648-4109-9aea-c1db3f8731bf
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
    namespace: case-58
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    ownerUID: 5debaab9-b0c7-473a-beff-4c5cbb58dfe9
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
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web.v2
    namespace: case-59
  spec:
    claimedAt: "2027-01-04T14:59:12Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web.v2.blue
    ownerUID: 193ba2b8-668e-4669-80cc-cd2734d36187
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
      time: "2027-01-04T14:59:12Z"
    - by: admin
      epoch: 1
      owner: web.v2.blue
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:12Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-6
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2b7e5ecb-b239-45b1-adfd-7d355551daa7
    targetRef:
      name: web
    targetUID: 7148ac2b-6d0f-47c9-baf7-aaa97f58702a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-60
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 3573b46a-0d4d-40ce-960d-2df5d7739fce
    targetRef:
      name: web
    targetUID: cd3ed2aa-c602-41fc-958d-6f8416afa37d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-61
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 4b5b9b16-b507-40cb-bbfa-bc676fccd1d0
    targetRef:
      name: web
    targetUID: c40b554d-06d9-448b-a45d-4baef7210ec3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-63
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: c6304885-ebac-4657-85e2-00348cda9910
    targetRef:
      name: web
    targetUID: 5d904dcc-b6cb-4c2d-a357-ce13a3b5a22a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-64
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: bfae2207-a4ae-42d0-9d33-9f6b3c2d0c35
    targetRef:
      name: web
    targetUID: 3010924a-dbb4-4100-b751-ac202ef1e951
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-65
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 387258ec-e437-4ea5-ae89-f73a704fa255
    targetRef:
      name: web
    targetUID: ff7957e0-13d6-4c3b-81b7-e053ed8b1662
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-66
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: autoscale-operator
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: d220ecdd-d855-4ea0-a871-c6006d6f4c35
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
      time: "2027-01-04T14:59:13Z"
    - by: autoscale-operator
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-67
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: web
    ownerUID: 9f4c4259-bf24-4b61-a359-687269958ef8
    targetRef:
      name: web
    targetUID: 97e216fa-8fca-4f10-8d8c-0c2013cc04bb
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-68
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: bda37ebb-2db6-4678-b0a1-0d08c709b6b3
    targetRef:
      name: web
    targetUID: d1dc17d9-e55b-4981-8ed3-cc1aba5fd2c3
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-69
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 3e732c5a-53a5-4b9a-84ae-baba812ee57f
    targetRef:
      name: web
    targetUID: 0f217d68-99f8-4e8f-be72-041f587a0e32
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-7
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 227bef23-b6e5-44d7-8adf-b08fc187cb0d
    targetRef:
      name: web
    targetUID: 11cf29cd-7c31-4d3d-b449-f70b0b4055ea
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-70
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: a81b9e8b-a5f2-4a5d-a5f1-c58cc1ffce8e
    targetRef:
      name: web
    targetUID: ce4deca2-2ba2-4529-9073-44069ff8d07b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-71
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 2fd527fb-3914-46e1-b81d-e726e3fbfa51
    targetRef:
      name: web
    targetUID: c2d23ab1-48f9-4015-8f99-2b5441e0c3fa
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-72
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 75631390-1f5c-49d4-b701-6e85583f98d1
    targetRef:
      name: web
    targetUID: ebeccddf-912a-47a1-b5ae-124adc4b166b
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-73
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 435c2df5-bc8f-46ae-80e2-e3bad8a09585
    targetRef:
      name: web
    targetUID: 8e9e7374-9737-440c-98c4-eb684bd1cbf6
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-74
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 25400caa-2c93-40bc-a560-6b7ce7a12088
    targetRef:
      name: web
    targetUID: dc4145be-9e97-40d4-9824-0cbec6f6833a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:13Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-77
  spec:
    claimedAt: "2027-01-04T14:59:13Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: eb773f68-68bb-486d-9662-c9dc22b40d5f
    targetRef:
      name: web
    targetUID: cdac9dd0-835c-4f90-9354-fb2528152003
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:14Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:13Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-78
  spec:
    claimedAt: "2027-01-04T14:59:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: web
    ownerUID: 7467d1dd-ef33-4f63-a20c-44e342326a30
    targetRef:
      name: web
    targetUID: bffe90a9-5bcd-4320-94ee-8dafa22c3d03
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: web
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:14Z"
    - by: admin
      epoch: 1
      owner: web
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: web
    namespace: case-9
  spec:
    claimedAt: "2027-01-04T14:59:11Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: holder
    ownerUID: d2f8afc9-679c-48af-aaff-ac281993df9e
    targetRef:
      name: web
    targetUID: 2f30db0e-ad82-4653-b38a-5ba742065b35
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: holder
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:11Z"
    - by: admin
      epoch: 1
      owner: holder
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:11Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: busy-pods
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:46Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: busy-pods
    ownerUID: 5af1ea0a-ae33-4afb-9d19-c3d7901e5225
    targetRef:
      name: busy-pods
    targetUID: 6d529ed1-acc9-4803-8ffd-d11c374222eb
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: busy-pods
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:46Z"
    - by: admin
      epoch: 1
      owner: busy-pods
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:46Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: by-cpu
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:30Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: by-cpu
    ownerUID: 658fbff4-9380-4b2a-b355-8732abbd3607
    targetRef:
      name: by-cpu
    targetUID: 2c5d7581-0da8-4aab-9e9b-1cf373cc67ce
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: by-cpu
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:30Z"
    - by: admin
      epoch: 1
      owner: by-cpu
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: falling
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: falling
    ownerUID: e223bd61-75a5-42bb-873a-5747d524db70
    targetRef:
      name: falling
    targetUID: c704468b-0d69-4242-bcdb-839e884216ec
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: falling
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:14Z"
    - by: admin
      epoch: 1
      owner: falling
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: growing
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: growing
    ownerUID: 9a6519a5-59ec-48bf-9369-c46711b1e024
    targetRef:
      name: growing
    targetUID: a2ce223b-9b32-4ccd-b48a-ea31d55d544d
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: growing
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:14Z"
    - by: admin
      epoch: 1
      owner: growing
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle
    ownerUID: c8d803ec-5bda-4a78-b377-025603ce04c0
    targetRef:
      name: idle
    targetUID: 7916f8a5-250a-47ac-9c06-2a7db7fae232
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:33Z"
    - by: admin
      epoch: 1
      owner: idle
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:33Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    idle: true
    ownerRef:
      name: idle-paused
    ownerUID: f0786e63-a697-4c02-81bb-72db5203ceee
    pause: Warn
    targetRef:
      name: idle-paused
    targetUID: 741039a7-297a-447c-a510-16491faefe21
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-paused
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:33Z"
    - by: admin
      epoch: 1
      owner: idle-paused
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: idle-set.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ownerRef:
      name: idle-set
    ownerUID: ed10f9f1-f0d3-4f00-bb8c-1f86702d2306
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: idle-set
    targetUID: cdee4c64-239c-46b0-9422-571f24bfa53d
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: idle-set
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:33Z"
    - by: admin
      epoch: 1
      owner: idle-set
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: manifest-zero
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:42Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    idle: true
    ignoreManifestZero: true
    ownerRef:
      name: manifest-zero
    ownerUID: 982e3b26-66dc-434b-af2a-3817f15647fc
    targetRef:
      name: manifest-zero
    targetUID: 0bf7957e-8f4e-4fef-8d55-c8bd8199f824
    wakeReplicas: 2
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: manifest-zero
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:42Z"
    - by: admin
      epoch: 1
      owner: manifest-zero
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:42Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: namesake.statefulset.apps
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:33Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: namesake
    ownerUID: 19b976ce-68d5-4fe1-8b76-392283fda93d
    targetRef:
      apiVersion: apps/v1
      kind: StatefulSet
      name: namesake
    targetUID: a52c09a7-6ae9-444f-8f1b-ae6136180809
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: namesake
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:33Z"
    - by: admin
      epoch: 1
      owner: namesake
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:33Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-metric
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:32Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-metric
    ownerUID: 76585943-ad6a-42f4-80ee-9487038d2b23
    targetRef:
      name: new-metric
    targetUID: c3682661-9356-46fb-9fbb-310d11064d79
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-metric
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:32Z"
    - by: admin
      epoch: 1
      owner: new-metric
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:32Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-policy
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:30Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-policy
    ownerUID: 04fb7e57-deaf-4ffd-9335-057211a1f473
    targetRef:
      name: new-policy
    targetUID: 69d4984f-e5e4-4447-b697-54700220577c
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-policy
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:30Z"
    - by: admin
      epoch: 1
      owner: new-policy
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:30Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: new-quantity
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:31Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: new-quantity
    ownerUID: 81c39a4c-6ccf-4077-9a46-5d591aec4828
    targetRef:
      name: new-quantity
    targetUID: 8bcf2a12-1231-4171-b4ba-dd5e0e9ce363
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: new-quantity
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:31Z"
    - by: admin
      epoch: 1
      owner: new-quantity
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:31Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-higher
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:47Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-higher
    ownerUID: e42f9075-7b4c-43f7-9a5e-bfbd020f67b8
    targetRef:
      name: old-higher
    targetUID: b2c6c568-5b7b-4003-89ad-9d73ef3f8474
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-higher
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:47Z"
    - by: admin
      epoch: 1
      owner: old-higher
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:47Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-lower
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:47Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-lower
    ownerUID: e202007f-e9e5-40a0-942f-7021c9ae064e
    targetRef:
      name: old-lower
    targetUID: 2c96240f-a4bb-4199-9d27-286a8bf6a7c7
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-lower
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:47Z"
    - by: admin
      epoch: 1
      owner: old-lower
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:47Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-paused
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:47Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: old-paused
    ownerUID: ed49a020-f9b4-408d-98c5-c0801210c0b6
    pause: KeepCount
    targetRef:
      name: old-paused
    targetUID: 289da372-cb74-442d-b85b-2553acb86abf
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-paused
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:47Z"
    - by: admin
      epoch: 1
      owner: old-paused
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:47Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: old-redeployed
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:47Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: old-redeployed
    ownerUID: ffd91861-bae3-40f1-90ff-fb61598d9c20
    targetRef:
      name: old-redeployed
    targetUID: a3c7662d-6243-440e-a8f4-9bf8723b0a7a
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: old-redeployed
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:47Z"
    - by: admin
      epoch: 1
      owner: old-redeployed
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:47Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: paused
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:14Z"
    claimedBy: admin
    epoch: 1
    guard: Open
    ownerRef:
      name: paused
    ownerUID: adb6c3f8-a7ca-4d6b-977f-90e5934609aa
    pause: Warn
    targetRef:
      name: paused
    targetUID: 259e2744-9090-4153-845b-3fe50aaf8777
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: paused
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:14Z"
    - by: admin
      epoch: 1
      owner: paused
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:14Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: raised
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:50Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: raised
    ownerUID: dfdc6114-a389-4456-bc30-b7b0222a6a73
    targetRef:
      name: raised
    targetUID: b1754aa4-2e35-4fb1-bb55-48bd21e8412f
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: raised
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:50Z"
    - by: admin
      epoch: 1
      owner: raised
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:50Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: single-event
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:41Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: single-event
    ownerUID: 8ee0072f-24ee-4337-9b9a-968ee5d2b0ce
    targetRef:
      name: single-event
    targetUID: 9ea2f224-520c-490d-80e8-faa7baf659f6
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: single-event
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:41Z"
    - by: admin
      epoch: 1
      owner: single-event
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:41Z"
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleBinding
  metadata:
    name: steady
    namespace: shop
  spec:
    claimedAt: "2027-01-04T14:59:14Z"
    claimedBy: admin
    epoch: 1
    guard: Closed
    ownerRef:
      name: steady
    ownerUID: daa18a51-e482-4dce-9676-a45319a5a817
    targetRef:
      name: steady
    targetUID: e42fd0dd-1646-41be-9b0c-8dc6c049b9f6
  status:
    epoch: 1
    phase: Held
    transitions:
    - epoch: 1
      owner: steady
      phase: Held
      reason: confirmed
      time: "2027-01-04T14:59:14Z"
    - by: admin
      epoch: 1
      owner: steady
      phase: Pending
      reason: claimed
      time: "2027-01-04T14:59:14Z"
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
    held: /web=web-zn745/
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
    namespace: case-48
  spec:
    count: 0
    held: /web@open/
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
    count: 1
    held: /web=/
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
    count: 0
    held: /web@open/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-56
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
    count: 0
    held: /web@open/web@hpa:web/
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
    namespace: case-73
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-74
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-77
  spec:
    count: 1
    held: /web=/
- apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
  metadata:
    name: guard
    namespace: case-78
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
