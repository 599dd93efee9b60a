# The query and the steps of the recipe, through prometheus-adapter.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: production}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 2
  maxReplicas: 16
  metrics:
    - type: Object
      object:
        describedObject: {apiVersion: v1, kind: Service, name: web}
        metric: {name: arrivals}
        target: {type: AverageValue, averageValue: "6"}
  behavior:
    scaleUp:
      policies: [{type: Pods, value: 16, periodSeconds: 1}]
