# The triggers cover every hour, also when the clocks go back.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: web, namespace: shop}
spec:
  scaleTargetRef: {name: web}
  maxReplicaCount: 20
  triggers:
    - type: cron
      metadata: {timezone: Europe/Berlin, start: 0 7 * * *, end: 0 21 * * *, desiredReplicas: "8"}
    - type: cron
      metadata: {timezone: Europe/Berlin, start: 0 21 * * *, end: 0 7 * * *, desiredReplicas: "3"}
