# The rules of prometheus-adapter.
rules:
  - seriesQuery: gateway_requests_total{job="fast"}
    resources:
      overrides:
        namespace: {resource: namespace}
        service: {resource: service}
    name: {as: arrivals}
    metricsQuery: sum by (<<.GroupBy>>) (irate(<<.Series>>{<<.LabelMatchers>>}[3m]) and <<.Series>>{<<.LabelMatchers>>})
