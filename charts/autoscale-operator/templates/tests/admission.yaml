{{- include "autoscale-operator.resolveBlanks" . -}}
{{- /* helm test: a dry run of an AutoScaler with an invalid schedule must be
refused, by the webhook. Its account may create AutoScalers, and nothing else. The pod of a
test that failed stays until the next one: with hook-failed, Helm 3 would delete it before
helm test --logs has read its log. */ -}}
{{- $name := include "autoscale-operator.fullname" . }}
{{- $namespace := .Values.watchNamespaces | default (list .Release.Namespace) | sortAlpha | first }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-test
  namespace: {{ $namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
rules:
  - apiGroups: [autoscale.example.com]
    resources: [autoscalers]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-test
  namespace: {{ $namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-test
subjects:
  - kind: ServiceAccount
    name: {{ $name }}-test
    namespace: {{ .Release.Namespace }}
{{- end }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: autoscale-operator-test
    app.kubernetes.io/instance: {{ .Release.Name }}
    {{- with mergeOverwrite (dict) (.Values.commonLabels | default dict) (include "autoscale-operator.optOuts" .Values.podLabels | fromJson) }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- with include "autoscale-operator.optOuts" .Values.podAnnotations | fromJson }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ $name }}-test
  {{- with .Values.imagePullSecrets }}
  imagePullSecrets:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  restartPolicy: Never
  securityContext:
    runAsNonRoot: true
    {{- if not (include "autoscale-operator.openshift" .) }}
    runAsUser: 65532
    runAsGroup: 65532
    {{- end }}
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: admission
      image: {{ include "autoscale-operator.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      args: [try-admission, --namespace={{ $namespace }}]
      resources:
        requests: {cpu: 10m, memory: 32Mi}
        limits: {memory: 128Mi}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      terminationMessagePolicy: FallbackToLogsOnError
  {{- with .Values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
