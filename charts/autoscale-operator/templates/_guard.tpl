{{- /* CEL expressions and other parts that the policies of guard.yaml share. */ -}}

{{- /* The user is neither the operator nor a member of a break-glass group. */ -}}
{{- define "autoscale-operator.guard.foreign" -}}
request.userInfo.username != "system:serviceaccount:{{ .Release.Namespace }}:{{ include "autoscale-operator.serviceAccount" . }}"
{{- with .Values.guard.breakGlassGroups }} &&
!request.userInfo.?groups.orValue([]).exists(g, g in {{ toJson . }})
{{- end }}
{{- end -}}

{{- /* The replica count changes. Anybody may scale to 0, which suspends the Deployment, and from 0. */ -}}
{{- define "autoscale-operator.guard.changed" -}}
{{ .new }} != {{ .old }} && {{ .old }} != 0 && {{ .new }} != 0
{{- end -}}

{{- define "autoscale-operator.guard.held" -}}
params.spec.held.contains("/" + {{ . }} + "=")
{{- end -}}

{{- /* The object is the replica manager from which the holder of the Deployment took over. The cost of
contains grows with the length of both strings, and would exceed the API server's limit. */ -}}
{{- define "autoscale-operator.guard.isPredecessor" -}}
params.spec.held.split("/" + {{ .deployment }} + "<{{ .resource }}:" + object.metadata.name + "/", 2).size() == 2
{{- end -}}

{{- /* The reference is to a Deployment of any version. "extensions" and the empty group are
old names of apps. */ -}}
{{- define "autoscale-operator.guard.deployment" -}}
{{ . }}.kind == "Deployment" && {{ . }}.?apiVersion.orValue("").matches("^((apps|extensions)/.*|[^/]*)$")
{{- end -}}

{{- /* The names of the Deployments in a list of targets. */ -}}
{{- define "autoscale-operator.guard.names" -}}
({{ . }})
.filter(t, t.kind == "Deployment" && t.?group.orValue(
  t.?apiVersion.orValue("").contains("/") ? t.apiVersion.split("/", 2)[0] : "") in ["", "apps", "extensions"])
.map(t, t.name)
{{- end -}}

{{- /* The entry of managedFields owns spec.replicas, and not through /scale. */ -}}
{{- define "autoscale-operator.guard.owns" -}}
!has({{ . }}.subresource) && "f:replicas" in {{ . }}.?fieldsV1[?"f:spec"].orValue({})
{{- end -}}

{{- /* What kubectl apply has applied last, as an optional text. */ -}}
{{- define "autoscale-operator.guard.lastApplied" -}}
{{ . }}.metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"]
{{- end -}}

{{- define "autoscale-operator.guard.labels" -}}
labels:
  {{- include "autoscale-operator.labels" . | nindent 2 }}
  app.kubernetes.io/component: guard
{{- end -}}

{{- define "autoscale-operator.guard.parameter" -}}
paramKind:
  apiVersion: autoscale.example.com/v1alpha1
  kind: ScaleGuard
failurePolicy: Ignore
{{- end -}}

{{- define "autoscale-operator.guard.constraints" -}}
matchPolicy: Equivalent
{{- if or .Values.watchNamespaces .Values.guard.exemptNamespaces }}
namespaceSelector:
  matchExpressions:
  {{- with .Values.watchNamespaces }}
  - key: kubernetes.io/metadata.name
    operator: In
    values: {{ sortAlpha . | toJson }}
  {{- end }}
  {{- with .Values.guard.exemptNamespaces }}
  - key: kubernetes.io/metadata.name
    operator: NotIn
    values: {{ toJson . }}
  {{- end }}
{{- end }}
{{- end -}}

{{- /* The variables holder and wayOut for the Deployment that the expression names. The index
leaves out a holder that has the Deployment's name. */ -}}
{{- define "autoscale-operator.guard.variables" -}}
- name: entry
  expression: params.spec.held.split("/" + {{ . }} + "=", 2)[1].split("/", 2)[0]
- name: holder
  expression: 'variables.entry == "" ? {{ . }} : variables.entry'
- name: wayOut
  expression: >-
    "pause it first: kubectl -n " + request.namespace + " patch autoscalers.autoscale.example.com " +
    variables.holder + " --type=merge -p '{\"spec\":{\"paused\":true,\"pausedUntil\":null}}'. If the operator is down, run: " +
    "kubectl -n " + request.namespace + " delete scaleguards.autoscale.example.com --all"
{{- end -}}

{{- define "autoscale-operator.guard.binding" -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ .name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  policyName: {{ .name }}
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [{{ if ne .mode "Audit" }}{{ .mode }}, {{ end }}Audit]
{{- end -}}

{{- /* A policy that warns when a predecessor is created again. The policy that rejects other replica
managers of its kind cannot, because an action applies to all validations of a policy. */ -}}
{{- define "autoscale-operator.guard.predecessor" -}}
{{- if ne .mode "Audit" }}
{{- $name := printf "%s-predecessor" .name }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" .root | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" .root | nindent 2 }}
  matchConstraints:
    resourceRules:
    - apiGroups: [{{ toJson .group }}]
      apiVersions: {{ toJson .versions }}
      operations: [CREATE]
      resources: [{{ toJson .resource }}]
    {{- include "autoscale-operator.guard.constraints" .root | nindent 4 }}
  matchConditions:
  - name: foreign
    expression: >-
      {{- include "autoscale-operator.guard.foreign" .root | nindent 6 }}
  variables:
  - name: targets
    expression: >-
      {{- .targets | nindent 6 }}
  - name: returned
    expression: >-
      variables.targets.filter(name, {{ include "autoscale-operator.guard.isPredecessor" (dict "deployment" "name" "resource" .entry) }})
  {{- include "autoscale-operator.guard.variables" "variables.returned[0]" | nindent 2 }}
  validations:
  - expression: variables.returned.size() == 0
    messageExpression: >-
      "AutoScaler " + variables.holder + " took over Deployment " + request.namespace + "/" + variables.returned[0] +
      " from this " + {{ toJson .kind }} + ", and stops scaling it now. Delete one of the two"
---
{{ include "autoscale-operator.guard.binding" (dict "name" $name "mode" "Warn" "root" .root) }}
{{- end }}
{{- end -}}
