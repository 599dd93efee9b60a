{{- include "autoscale-operator.resolveBlanks" . -}}
{{- $name := include "autoscale-operator.fullname" . }}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "autoscale-operator.serviceAccount" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
{{- if .Values.rbac.create }}
{{- $subjects := printf "- kind: ServiceAccount\n  name: %s\n  namespace: %s" (include "autoscale-operator.serviceAccount" .) .Release.Namespace }}
{{- $secureMetrics := and .Values.metrics.enabled .Values.metrics.secure }}
---
# Cluster-scoped objects and, without watchNamespaces, the objects of all namespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
rules:
  - apiGroups: [autoscale.example.com]
    resources: [metricprofiles]
    verbs: [get, list, watch]
  # The platform's rules may read labels and annotations of a namespace.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # Whether the CRDs have all fields that this version writes.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames: [autoscalers.autoscale.example.com, metricprofiles.autoscale.example.com, scalebindings.autoscale.example.com, scaleguards.autoscale.example.com]
    verbs: [get]
  # Whether another install watches the same namespaces.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    verbs: [list]
  # By which path the API server calls the webhooks: no other is answered.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations]
    resourceNames: [{{ $name }}]
    verbs: [get, list, watch]
  {{- if $secureMetrics }}
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  {{- end }}
  {{- if or $secureMetrics (.Values.config.claims).requirePermission }}
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
  {{- end }}
  {{- if not .Values.watchNamespaces }}
  {{- include "autoscale-operator.namespacedRules" . | nindent 2 }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
  {{- $subjects | nindent 2 }}
---
# Leader election and the certificate, in the operator's own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create, get, update]
  # The serving certificate and, while there is none, the reason.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ include "autoscale-operator.certSecret" . }}]
    verbs: [get]
  {{- if eq .Values.certificates.mode "cert-manager" }}
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    resourceNames: [{{ $name }}-serving]
    verbs: [get]
  - apiGroups: [cert-manager.io]
    resources: [certificaterequests]
    verbs: [get]
  {{- end }}
  - apiGroups: ["", events.k8s.io]
    resources: [events]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
  {{- $subjects | nindent 2 }}
{{- $probed := .Values.watchNamespaces | default (list .Release.Namespace) | sortAlpha | first }}
---
# A server-side dry run in one namespace shows whether the API server can call the webhooks.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-probe
  namespace: {{ quote $probed }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
rules:
  - apiGroups: [autoscale.example.com]
    resources: [autoscalers]
    resourceNames: [autoscale-webhook-probe]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-probe
  namespace: {{ quote $probed }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-probe
subjects:
  {{- $subjects | nindent 2 }}
{{- if .Values.watchNamespaces }}
---
# Objects of the watched namespaces. It is bound in each of them, and nowhere else.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-namespaced
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
rules:
  {{- include "autoscale-operator.namespacedRules" . | nindent 2 }}
{{- end }}
{{- range .Values.watchNamespaces | default list | sortAlpha }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-namespaced
  namespace: {{ . }}
  labels:
    {{- include "autoscale-operator.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}-namespaced
subjects:
  {{- $subjects | nindent 2 }}
{{- end }}
{{- $readers := .Values.metrics.readers | default list }}
{{- with include "autoscale-operator.scraper" . }}
{{- $readers = append $readers (dict "name" . "namespace" $.Release.Namespace) }}
{{- end }}
{{- if and $secureMetrics $readers }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-scraper
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
rules:
  - nonResourceURLs: [/metrics]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}-scraper
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}-scraper
subjects:
  {{- range $readers }}
  - kind: ServiceAccount
    name: {{ .name }}
    namespace: {{ .namespace }}
  {{- end }}
{{- end }}
{{- end }}
{{- if .Values.rbac.aggregate }}
---
# Part of the cluster's role view: who owns a replica count, and why it is what it is.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-view
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [autoscale.example.com]
    resources: [autoscalers, scalebindings, scaleguards, metricprofiles]
    verbs: [get, list, watch]
---
# Part of the cluster's role edit: scaling with an AutoScaler, and opening the guard while the
# operator is down. Only the operator writes ownership, and only administrators write profiles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-edit
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups: [autoscale.example.com]
    resources: [autoscalers]
    verbs: [create, update, patch, delete, deletecollection]
  - apiGroups: [autoscale.example.com]
    resources: [scaleguards]
    verbs: [delete, deletecollection]
{{- end }}
{{- with .Values.rbac.metricProfileReaderGroups }}
---
# MetricProfiles are cluster-scoped, so a RoleBinding to view or edit does not cover them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-profiles
  labels:
    {{- include "autoscale-operator.labels" $ | nindent 4 }}
rules:
  - apiGroups: [autoscale.example.com]
    resources: [metricprofiles]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}-profiles
  labels:
    {{- include "autoscale-operator.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}-profiles
subjects:
  {{- range . }}
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: {{ quote . }}
  {{- end }}
{{- end }}

{{- define "autoscale-operator.namespacedRules" -}}
- apiGroups: [autoscale.example.com]
  resources: [autoscalers]
  verbs: [get, list, watch]
- apiGroups: [autoscale.example.com]
  resources: [autoscalers/status]
  verbs: [patch]
- apiGroups: [autoscale.example.com]
  resources: [scalebindings, scaleguards]
  verbs: [create, delete, get, list, update, watch]
- apiGroups: [autoscale.example.com]
  resources: [scalebindings/status]
  verbs: [update]
{{- range include "autoscale-operator.targetKinds" . | fromJsonArray }}
- apiGroups: [{{ toJson .group }}]
  resources: [{{ toJson .resource }}]
  verbs: [get, list, watch]
- apiGroups: [{{ toJson .group }}]
  resources: [{{ .resource }}/scale]
  verbs: [get, update]
{{- end }}
# Which pods are ready and what they request. A namespace is watched only while an AutoScaler needs it.
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
# Which revision of a Deployment is the newest, while its rollout waits for pods.
- apiGroups: [apps]
  resources: [replicasets]
  verbs: [list]
{{- if .Values.config.markPods }}
# The deletion cost of the pods that a scale-down should remove. An admission policy rejects any other change.
- apiGroups: [""]
  resources: [pods]
  verbs: [patch]
{{- end }}
- apiGroups: [metrics.k8s.io]
  resources: [pods]
  verbs: [list]
{{- /* In these two groups, the name of a metric is part of the resource. */}}
{{- if (.Values.config.metricsAPIs).custom }}
- apiGroups: [custom.metrics.k8s.io]
  resources: ["*"]
  verbs: [get]
{{- end }}
{{- if (.Values.config.metricsAPIs).external }}
- apiGroups: [external.metrics.k8s.io]
  resources: ["*"]
  verbs: [list]
{{- end }}
- apiGroups: ["", events.k8s.io]
  resources: [events]
  verbs: [create, patch]
# Admission warns if one of these changes a request that a target is relative to.
- apiGroups: [autoscaling.k8s.io]
  resources: [verticalpodautoscalers]
  verbs: [list]
# Other writers of replica counts.
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [get, list, watch]
{{- range .Values.config.managers }}
- apiGroups: [{{ .group }}]
  resources: [{{ .resource }}]
  verbs: [get, list, watch]
{{- end }}
{{- end -}}
