# The query, the interval and the steps of the recipe.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web, namespace: production}
spec:
  scaleTargetRef: {name: web}
  minReplicaCount: 2
  maxReplicaCount: 16
  pollingInterval: 5
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleUp:
          policies: [{type: Pods, value: 16, periodSeconds: 1}]
  triggers:
    - type: prometheus
      metadata:
        serverAddress: PROMETHEUS
        query: sum(irate(gateway_requests_total{service="web"}[3m]) and gateway_requests_total{service="web"})
        threshold: "6"
