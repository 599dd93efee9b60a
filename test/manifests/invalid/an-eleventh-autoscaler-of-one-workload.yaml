# given: deployment, profile
# expect: spec.targetRef.name: Forbidden: Deployment "web" already has 10 AutoScalers, the maximum; remove one from your manifests a deploy earlier (kubectl -n production get autoscalers lists them)
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-1, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-2, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-3, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-4, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-5, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-6, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-7, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-8, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-9, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-10, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
---
apiVersion: autoscale.example.com/v1alpha1
kind: AutoScaler
metadata: {name: trial-11, namespace: production}
spec: {targetRef: {name: web}, maxReplicas: 20, dryRun: true, metrics: [{name: load, metricProfileRef: web-total-qps, targetPerReplica: "100"}]}
