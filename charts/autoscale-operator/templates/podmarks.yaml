{{- include "autoscale-operator.resolveBlanks" . -}}
{{- /*
RBAC cannot limit patch on pods to a field, and the right would let the operator change an image. This
policy leaves it two annotations. It applies only to the operator's own requests, so it can fail closed,
and it does not depend on guard.enabled or watchNamespaces.
*/ -}}
{{- if .Values.config.markPods }}
{{- $name := printf "%s-pod-marks" (include "autoscale-operator.fullname" .) }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [pods]
  matchConditions:
  - name: operator
    expression: >-
      request.userInfo.username == "system:serviceaccount:{{ .Release.Namespace }}:{{ include "autoscale-operator.serviceAccount" . }}"
  variables:
  - name: marks
    expression: >-
      ["controller.kubernetes.io/pod-deletion-cost", "autoscale.example.com/previous-deletion-cost"]
  - name: before
    expression: oldObject.metadata.?annotations.orValue({})
  - name: after
    expression: object.metadata.?annotations.orValue({})
  validations:
  - expression: >-
      object.spec == oldObject.spec &&
      object.metadata.?labels == oldObject.metadata.?labels &&
      object.metadata.?finalizers == oldObject.metadata.?finalizers &&
      object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences &&
      object.metadata.?generateName == oldObject.metadata.?generateName &&
      variables.before.all(key, key in variables.marks || key in variables.after) &&
      variables.after.all(key, key in variables.marks || key in variables.before && variables.before[key] == variables.after[key])
    reason: Forbidden
    message: >-
      the operator may change only a pod's deletion cost; if a mutating webhook changes pods on update, exempt the operator's requests from it
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny, Audit]
{{- end }}
