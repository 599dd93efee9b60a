# semantics Backlog: Q items wait, lambda arrive per second, and the backlog is to be
# worked off in T seconds: the count is ceil((lambda + Q / T) / targetPerReplica).
apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: queue
spec:
  endpoint: main
  query: sum(queue_length{namespace=$namespace, queue=$queue})
  semantics: Backlog
  arrivalRateQuery: sum(rate(queue_arrived_total{namespace=$namespace, queue=$queue}[2m]))
  clearanceSeconds: 300
  allowedNamespaces: [production]
  requireNamespaceMatcher: true
  # What an AutoScaler may ask for.
  parameters:
  - name: queue
    pattern: '[a-z]+(-[a-z]+)*'
  freshness:
    query: max(time() - timestamp(queue_length{namespace=$namespace, queue=$queue}))
    # More than the scrape interval plus the samples' delay.
    maxAgeSeconds: 90
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: invoice-worker
  namespace: production
spec:
  targetRef:
    name: invoice-worker
  minReplicas: 1
  maxReplicas: 40
  dryRun: true
  metrics:
  - name: invoices
    type: Prometheus
    metricProfileRef: queue
    parameters:
      queue: invoices
    # Items that one worker does in a second.
    targetPerReplica: "2.5"
  behavior:
    scaleDownStabilizationSeconds: 600
  schedules:
  # Invoices are made on the first of the month: be ready before.
  - name: month-begins
    start: 30 5 1 * *
    durationSeconds: 14400
    timeZone: Europe/Berlin
    minReplicas: 20
  # The database is moved on Sunday nights.
  - name: maintenance
    start: 0 2 * * 0
    durationSeconds: 3600
    timeZone: Europe/Berlin
    freeze: All
