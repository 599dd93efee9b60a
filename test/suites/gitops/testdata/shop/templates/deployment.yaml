apiVersion: apps/v1
kind: Deployment
metadata:
  name: order-service
  {{- with .Values.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  # The test replaces the next line with the snippet in docs/tasks/gitops.md.
  REPLICAS
  # A rollout in one step saves requests.
  strategy:
    rollingUpdate: {maxSurge: 100%}
  selector:
    matchLabels: {app: order-service}
  template:
    metadata:
      labels: {app: order-service}
    spec:
      containers:
      - name: main
        image: {{ .Values.image }}
