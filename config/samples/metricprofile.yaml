apiVersion: autoscale.example.com/v1alpha1
kind: MetricProfile
metadata:
  name: order-service-total-qps
spec:
  endpoint: main
  # perPod drives live scaling, and query provides the history; see docs/tasks/metric-profiles.md#rates.
  query: sum(rate(http_requests_total{namespace=$namespace, deployment=$target}[2m] offset 30s))
  perPod:
    query: |
      sum by (pod) (
        irate(http_requests_total{namespace=$namespace, deployment=$target}[3m])
        and http_requests_total{namespace=$namespace, deployment=$target}
      )
    windowSeconds: 60
  semantics: Total
  allowedNamespaces: [production]
  timeoutSeconds: 5
