{{- range $i := until (int .Values.services) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: service-{{ $i }}
spec:
  selector:
    matchLabels: {app: service-{{ $i }}}
  template:
    metadata:
      labels: {app: service-{{ $i }}}
    spec:
      containers:
      - name: web
        image: example.com/web:1
        resources:
          requests: {cpu: 100m}
---
{{- if eq $.Values.kind "AutoScaler" }}
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata:
  name: service-{{ $i }}
spec:
  targetRef: {name: service-{{ $i }}}
  minReplicas: 1
  maxReplicas: 10
  dryRun: {{ $.Values.dryRun }}
  metrics:
  {{- if eq (mod $i 2) 0 }}
  - {name: load, metricProfileRef: total, targetPerReplica: "100"}
  {{- else }}
  # For a utilization, admission sends a further request after the claim.
  - name: cpu
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 60}
  {{- end }}
{{- else }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: service-{{ $i }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: service-{{ $i }}}
  maxReplicas: 10
{{- end }}
{{- end }}
