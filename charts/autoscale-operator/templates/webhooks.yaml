{{- include "autoscale-operator.resolveBlanks" . -}}
# The API server evaluates matchConditions itself. So with the operator down, deletions, pauses and
# updates of metadata or status still pass. No label exempts a namespace or an object: anybody
# who may set it could turn admission off.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{ include "autoscale-operator.fullname" . }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
  annotations:
    {{- include "autoscale-operator.webhookAnnotations" . | nindent 4 }}
webhooks:
# It gets every request that the validating webhook gets, so in an outage it fails first. The API server's
# error quotes the path, which therefore has only a hash of the secret.
- name: defaults.autoscalers.autoscale.example.com
  {{- include "autoscale-operator.namespaceSelector" . | nindent 2 }}
  clientConfig:
    {{- with include "autoscale-operator.caBundle" . }}
    caBundle: {{ . }}
    {{- end }}
    service:
      name: {{ include "autoscale-operator.fullname" . }}-webhook
      namespace: {{ .Release.Namespace }}
      port: 443
      path: /{{ include "autoscale-operator.webhookSecret" . | sha256sum | trunc 50 }}/mutate-autoscale-example-com-v1alpha1-autoscaler
  rules:
  - apiGroups: [autoscale.example.com]
    apiVersions: [v1alpha1]
    operations: [CREATE, UPDATE]
    resources: [autoscalers]
  matchConditions:
  {{- include "autoscale-operator.webhook.autoScalerChanges" . | nindent 2 }}
  matchPolicy: Equivalent
  # With Ignore, an AutoScaler could be stored without the platform's defaults.
  failurePolicy: {{ .Values.webhook.failurePolicy }}
  # A later webhook may add fields that need defaults.
  reinvocationPolicy: IfNeeded
  sideEffects: None
  admissionReviewVersions: [v1]
  timeoutSeconds: {{ .Values.webhook.timeoutSeconds }}
# Puts back the stored defaults that an unchanged manifest leaves out, and gets the updates that only pause.
# It fails open, so that kubectl replace and pausing work while the operator is down, and no error quotes its path.
- name: stored-defaults.autoscalers.autoscale.example.com
  {{- include "autoscale-operator.namespaceSelector" . | nindent 2 }}
  clientConfig:
    {{- with include "autoscale-operator.caBundle" . }}
    caBundle: {{ . }}
    {{- end }}
    service:
      name: {{ include "autoscale-operator.fullname" . }}-webhook
      namespace: {{ .Release.Namespace }}
      port: 443
      path: /{{ include "autoscale-operator.webhookSecret" . }}/mutate-autoscale-example-com-v1alpha1-autoscaler
  rules:
  - apiGroups: [autoscale.example.com]
    apiVersions: [v1alpha1]
    operations: [UPDATE]
    resources: [autoscalers]
  matchConditions:
  - name: needs-no-new-defaults
    expression: >-
      {{- include "autoscale-operator.webhook.specChanges" . | nindent 6 }} && (
      {{- include "autoscale-operator.webhook.onlyOmitsDefaults" . | nindent 6 }} ||
      {{- include "autoscale-operator.webhook.onlyPauses" . | nindent 6 }})
  matchPolicy: Equivalent
  failurePolicy: Ignore
  sideEffects: None
  admissionReviewVersions: [v1]
  timeoutSeconds: {{ include "autoscale-operator.webhook.failOpenTimeout" . }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ include "autoscale-operator.fullname" . }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
  annotations:
    {{- include "autoscale-operator.webhookAnnotations" . | nindent 4 }}
webhooks:
- name: autoscalers.autoscale.example.com
  {{- include "autoscale-operator.namespaceSelector" . | nindent 2 }}
  clientConfig:
    {{- with include "autoscale-operator.caBundle" . }}
    caBundle: {{ . }}
    {{- end }}
    service:
      name: {{ include "autoscale-operator.fullname" . }}-webhook
      namespace: {{ .Release.Namespace }}
      port: 443
      path: /{{ include "autoscale-operator.webhookSecret" . }}/validate-autoscale-example-com-v1alpha1-autoscaler
  rules:
  - apiGroups: [autoscale.example.com]
    apiVersions: [v1alpha1]
    operations: [CREATE, UPDATE]
    resources: [autoscalers]
  matchConditions:
  {{- include "autoscale-operator.webhook.autoScalerChanges" . | nindent 2 }}
  matchPolicy: Equivalent
  failurePolicy: {{ .Values.webhook.failurePolicy }}
  # It writes a ScaleBinding, except on a dry run.
  sideEffects: NoneOnDryRun
  admissionReviewVersions: [v1]
  timeoutSeconds: {{ .Values.webhook.timeoutSeconds }}
- name: metricprofiles.autoscale.example.com
  clientConfig:
    {{- with include "autoscale-operator.caBundle" . }}
    caBundle: {{ . }}
    {{- end }}
    service:
      name: {{ include "autoscale-operator.fullname" . }}-webhook
      namespace: {{ .Release.Namespace }}
      port: 443
      path: /{{ include "autoscale-operator.webhookSecret" . }}/validate-autoscale-example-com-v1alpha1-metricprofile
  rules:
  - apiGroups: [autoscale.example.com]
    apiVersions: [v1alpha1]
    operations: [CREATE, UPDATE]
    resources: [metricprofiles]
  matchConditions:
  - name: spec-changes
    expression: >-
      request.operation == 'CREATE' ? !(
      {{- include "autoscale-operator.webhook.restores" . | nindent 6 }}) :
      {{- include "autoscale-operator.webhook.specChanges" . | nindent 6 }}
  {{- include "autoscale-operator.profileMatchCondition" . | nindent 2 }}
  matchPolicy: Equivalent
  failurePolicy: {{ .Values.webhook.failurePolicy }}
  sideEffects: None
  admissionReviewVersions: [v1]
  timeoutSeconds: {{ .Values.webhook.timeoutSeconds }}
# Checks a pause like any other update, but fails open, so that a person can always take over.
# It is the last one, because scripts set the CA bundles of the others by index.
- name: pauses.autoscalers.autoscale.example.com
  {{- include "autoscale-operator.namespaceSelector" . | nindent 2 }}
  clientConfig:
    {{- with include "autoscale-operator.caBundle" . }}
    caBundle: {{ . }}
    {{- end }}
    service:
      name: {{ include "autoscale-operator.fullname" . }}-webhook
      namespace: {{ .Release.Namespace }}
      port: 443
      path: /{{ include "autoscale-operator.webhookSecret" . }}/validate-autoscale-example-com-v1alpha1-autoscaler
  rules:
  - apiGroups: [autoscale.example.com]
    apiVersions: [v1alpha1]
    operations: [UPDATE]
    resources: [autoscalers]
  matchConditions:
  - name: only-pauses
    expression: >-
      {{- include "autoscale-operator.webhook.specChanges" . | nindent 6 }} &&
      {{- include "autoscale-operator.webhook.onlyPauses" . | nindent 6 }}
  matchPolicy: Equivalent
  failurePolicy: Ignore
  sideEffects: NoneOnDryRun
  admissionReviewVersions: [v1]
  timeoutSeconds: {{ include "autoscale-operator.webhook.failOpenTimeout" . }}
