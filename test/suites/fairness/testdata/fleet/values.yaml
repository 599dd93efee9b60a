services: 1
# AutoScaler or HorizontalPodAutoscaler.
kind: AutoScaler
dryRun: false
