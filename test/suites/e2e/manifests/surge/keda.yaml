# The range is that of the example in KEDA's manual.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web, namespace: production}
spec:
  scaleTargetRef: {name: web}
  minReplicaCount: 2
  maxReplicaCount: 16
  triggers:
    - type: prometheus
      metadata:
        serverAddress: PROMETHEUS
        query: sum(rate(gateway_requests_total{service="web"}[2m]))
        threshold: "6"
