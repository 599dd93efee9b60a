apiVersion: v2
name: autoscale-operator
description: Decides who may set the replica count of a workload, and scales it on CPU, memory and other metrics.
type: application
# The chart and the operator are released together, under one version.
version: 0.8.0
appVersion: v0.8.0
# The oldest version that is tested. To keep a held count and let the
# rest of an update through, the guard needs 1.36.
kubeVersion: ">=1.30.0-0"
keywords: [autoscaling, hpa, prometheus, replicas]
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
