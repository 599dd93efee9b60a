{{- /*
The guard: admission policies, evaluated by the API server itself, that keep the replica
count of a held Deployment for its holder. The policies' parameters are the ScaleGuards of
the request's namespace, which list what is held. docs/guard.md explains the rules.

failurePolicy is Ignore for all kinds but our own: a missing parameter kind or an
expression that fails must not stop a cluster's rollouts. Each rule has one match condition
with the cheap parts first, because the API server evaluates all conditions of a policy.
*/ -}}
{{- if .Values.guard.enabled }}
{{- $guard := printf "%s-guard" (include "autoscale-operator.fullname" .) }}
{{- /* YAML reads Off without quotes as false. */}}
{{- $scale := .Values.guard.modes.scale | default "Off" }}
{{- $deployments := .Values.guard.modes.deployments | default "Off" }}
{{- $horizontalPodAutoscalers := .Values.guard.modes.horizontalPodAutoscalers | default "Off" }}
{{- $managers := .Values.guard.modes.managers | default "Off" }}
{{- /* Without MutatingAdmissionPolicies the update goes through, and the operator restores the count. */}}
{{- $preserve := and (eq $deployments "Preserve") (.Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/MutatingAdmissionPolicy") }}
{{- if eq $deployments "Preserve" }}{{ $deployments = "Warn" }}{{ end }}
{{- $old := "oldObject.?spec.?replicas.orValue(1)" }}
{{- $new := "object.?spec.?replicas.orValue(1)" }}

{{- if ne $scale "Off" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $guard }}-scale
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" . | nindent 2 }}
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [deployments/scale]
    {{- include "autoscale-operator.guard.constraints" . | nindent 4 }}
  matchConditions:
  - name: foreign-change-of-a-held-count
    # A Scale leaves out a count of 0.
    expression: >-
      {{- include "autoscale-operator.guard.changed" (dict "new" "object.?spec.?replicas.orValue(0)" "old" "oldObject.?spec.?replicas.orValue(0)") | nindent 6 }} &&
      {{- include "autoscale-operator.guard.foreign" . | nindent 6 }} &&
      {{- include "autoscale-operator.guard.held" "request.name" | nindent 6 }}
  variables:
  {{- include "autoscale-operator.guard.variables" "request.name" | nindent 2 }}
  validations:
  - expression: "false"
    reason: Forbidden
    messageExpression: >-
      "AutoScaler " + variables.holder + " holds the replica count of Deployment " + request.namespace + "/" +
      request.name + ". To scale by hand, " + variables.wayOut
---
{{ include "autoscale-operator.guard.binding" (dict "name" (printf "%s-scale" $guard) "mode" $scale "root" $) }}
{{- end }}

{{- if ne $deployments "Off" }}
{{- if $preserve }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: {{ $guard }}-preserve
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" . | nindent 2 }}
  # Another mutation may change the count after this one.
  reinvocationPolicy: IfNeeded
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [deployments]
    {{- include "autoscale-operator.guard.constraints" . | nindent 4 }}
  matchConditions:
  - name: foreign-change-of-a-held-count
    expression: >-
      {{- include "autoscale-operator.guard.changed" (dict "new" $new "old" $old) | nindent 6 }} &&
      !has(object.metadata.deletionTimestamp) &&
      {{- include "autoscale-operator.guard.foreign" . | nindent 6 }} &&
      {{- include "autoscale-operator.guard.held" "request.name" | nindent 6 }}
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: "Object{spec: Object.spec{replicas: oldObject.spec.replicas}}"
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: {{ $guard }}-preserve
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  policyName: {{ $guard }}-preserve
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
---
# A release that switches autoscaling on takes replicas out of the Deployment's manifest before
# there is an AutoScaler, and the API server's default is 1. An apply that leaves the count out
# keeps it, for any Deployment. Its traces are that nobody owns the count any more, or what kubectl
# has applied last.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: {{ $guard }}-omitted
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  failurePolicy: Ignore
  reinvocationPolicy: IfNeeded
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [deployments]
    {{- include "autoscale-operator.guard.constraints" . | nindent 4 }}
  matchConditions:
  - name: an-apply-leaves-the-count-out
    expression: >-
      {{ $new }} == 1 && {{ $old }} > 1 && !has(object.metadata.deletionTimestamp) &&
      (oldObject.metadata.?managedFields.orValue([]).exists(m, {{ include "autoscale-operator.guard.owns" "m" }}) &&
      !object.metadata.?managedFields.orValue([]).exists(m, {{ include "autoscale-operator.guard.owns" "m" }}) ||
      {{ include "autoscale-operator.guard.lastApplied" "oldObject" }}.orValue("").contains("\"replicas\":") &&
      !{{ include "autoscale-operator.guard.lastApplied" "object" }}.orValue("\"replicas\":").contains("\"replicas\":"))
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: "Object{spec: Object.spec{replicas: oldObject.spec.replicas}}"
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: {{ $guard }}-omitted
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  policyName: {{ $guard }}-omitted
{{- end }}
---
{{- if $preserve }}
# Warns clients whose count was not applied. The mutation above has replaced the count, so
# this rule looks for its traces: the applied configuration has the field, kubectl's last one
# has another count, or the request made its writer an owner of the field. Other updates by a
# writer that owned the field before get no warning.
{{- end }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $guard }}-deployments
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" . | nindent 2 }}
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [deployments]
    {{- include "autoscale-operator.guard.constraints" . | nindent 4 }}
  matchConditions:
  {{- if $preserve }}
  - name: another-count-was-asked-for
    expression: >-
      !has(object.metadata.deletionTimestamp) &&
      {{- include "autoscale-operator.guard.foreign" . | nindent 6 }} &&
      ({{ $new }} != {{ $old }} ?
      {{- include "autoscale-operator.guard.changed" (dict "new" $new "old" $old) | nindent 6 }} :
      object.metadata.?managedFields.orValue([]).exists(m,
        {{ include "autoscale-operator.guard.owns" "m" }} &&
        (m.operation == "Apply" && m.manager == request.options.?fieldManager.orValue("") ||
        !oldObject.metadata.?managedFields.orValue([]).exists(o,
          o.manager == m.manager && o.operation == m.operation && {{ include "autoscale-operator.guard.owns" "o" }}))) ||
      request.options.?fieldManager.orValue("") == "kubectl-client-side-apply" &&
      {{ include "autoscale-operator.guard.lastApplied" "object" }}.orValue("").contains("\"replicas\":") &&
      !{{ include "autoscale-operator.guard.lastApplied" "object" }}.orValue("").contains("\"replicas\":" + string({{ $new }}) + ",")) &&
      {{- include "autoscale-operator.guard.held" "request.name" | nindent 6 }}
  {{- else }}
  - name: foreign-change-of-a-held-count
    expression: >-
      {{- include "autoscale-operator.guard.changed" (dict "new" $new "old" $old) | nindent 6 }} &&
      !has(object.metadata.deletionTimestamp) &&
      {{- include "autoscale-operator.guard.foreign" . | nindent 6 }} &&
      {{- include "autoscale-operator.guard.held" "request.name" | nindent 6 }}
  {{- end }}
  variables:
  {{- include "autoscale-operator.guard.variables" "request.name" | nindent 2 }}
  validations:
  - expression: "false"
    reason: Forbidden
    messageExpression: >-
      "AutoScaler " + variables.holder + " holds the replica count of Deployment " + request.namespace + "/" + request.name +
      ({{ $new }} == {{ $old }} ? ": it stays at " + string({{ $new }}) + ", and the rest was applied" :
      ", which is " + string({{ $old }}) + " and would become " + string({{ $new }})) +
      ". Leave replicas out of what you apply. To switch autoscaling off, delete the AutoScaler and apply again. To scale by hand, " + variables.wayOut
---
{{ include "autoscale-operator.guard.binding" (dict "name" (printf "%s-deployments" $guard) "mode" $deployments "root" $) }}
{{- end }}

{{- if ne $horizontalPodAutoscalers "Off" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $guard }}-horizontalpodautoscalers
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" . | nindent 2 }}
  matchConstraints:
    resourceRules:
    - apiGroups: [autoscaling]
      apiVersions: [v1, v2]
      operations: [CREATE, UPDATE]
      resources: [horizontalpodautoscalers]
    {{- include "autoscale-operator.guard.constraints" . | nindent 4 }}
  matchConditions:
  - name: new-for-a-held-deployment
    expression: >-
      {{- include "autoscale-operator.guard.deployment" "object.spec.scaleTargetRef" | nindent 6 }} &&
      (request.operation == "CREATE" || !(oldObject.spec.scaleTargetRef.name == object.spec.scaleTargetRef.name &&
      {{- include "autoscale-operator.guard.deployment" "oldObject.spec.scaleTargetRef" | nindent 6 }})) &&
      {{- include "autoscale-operator.guard.foreign" . | nindent 6 }} &&
      {{- include "autoscale-operator.guard.held" "object.spec.scaleTargetRef.name" | nindent 6 }}
  variables:
  {{- include "autoscale-operator.guard.variables" "object.spec.scaleTargetRef.name" | nindent 2 }}
  validations:
  - expression: >-
      {{ include "autoscale-operator.guard.isPredecessor" (dict "deployment" "object.spec.scaleTargetRef.name" "resource" "hpa") }}
    reason: Forbidden
    messageExpression: >-
      "spec.scaleTargetRef: AutoScaler " + variables.holder + " holds the replica count of Deployment " +
      request.namespace + "/" + object.spec.scaleTargetRef.name +
      ". Two autoscalers of one Deployment would work against each other; to hand it over, delete that AutoScaler, or " +
      variables.wayOut
---
{{ include "autoscale-operator.guard.binding" (dict "name" (printf "%s-horizontalpodautoscalers" $guard) "mode" $horizontalPodAutoscalers "root" $) }}
{{- include "autoscale-operator.guard.predecessor" (dict
  "name" (printf "%s-horizontalpodautoscalers" $guard) "mode" $horizontalPodAutoscalers "root" $ "entry" "hpa"
  "group" "autoscaling" "versions" (list "v1" "v2") "resource" "horizontalpodautoscalers" "kind" "HorizontalPodAutoscaler"
  "targets" (printf "[object.spec.scaleTargetRef].filter(t, %s).map(t, t.name)" (include "autoscale-operator.guard.deployment" "t"))) }}
{{- end }}

{{- if ne $managers "Off" }}
{{- range .Values.config.managers }}
{{- $name := printf "%s-%s.%s" $guard .resource .group }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "autoscale-operator.guard.labels" $ | nindent 2 }}
spec:
  {{- include "autoscale-operator.guard.parameter" $ | nindent 2 }}
  matchConstraints:
    resourceRules:
    - apiGroups: [{{ toJson .group }}]
      apiVersions: [{{ toJson .version }}]
      operations: [CREATE, UPDATE]
      resources: [{{ toJson .resource }}]
    {{- include "autoscale-operator.guard.constraints" $ | nindent 4 }}
  matchConditions:
  - name: foreign
    expression: >-
      {{- include "autoscale-operator.guard.foreign" $ | nindent 6 }}
  variables:
  - name: targets
    expression: >-
      {{- include "autoscale-operator.guard.names" .targets | nindent 6 }}
  # The targets of the stored object. The map gives it the name that the expression uses.
  - name: before
    expression: >-
      request.operation == "CREATE" ? [] : [oldObject].map(object,
      {{- include "autoscale-operator.guard.names" .targets | nindent 6 }})[0]
  - name: held
    expression: >-
      variables.targets.filter(name, !(name in variables.before) && {{ include "autoscale-operator.guard.held" "name" }})
  - name: taken
    expression: >-
      variables.held.filter(name, !({{ include "autoscale-operator.guard.isPredecessor" (dict "deployment" "name" "resource" (printf "%s.%s" .resource .group)) }}))
  {{- include "autoscale-operator.guard.variables" "variables.taken[0]" | nindent 2 }}
  validations:
  - expression: variables.taken.size() == 0
    reason: Forbidden
    messageExpression: >-
      "AutoScaler " + variables.holder + " holds the replica count of Deployment " + request.namespace + "/" +
      variables.taken[0] + ", which this " + {{ toJson .kind }} +
      " targets. Two autoscalers of one Deployment would work against each other; to hand it over, delete that AutoScaler, or " +
      variables.wayOut
---
{{ include "autoscale-operator.guard.binding" (dict "name" $name "mode" $managers "root" $) }}
{{- include "autoscale-operator.guard.predecessor" (dict
  "name" $name "mode" $managers "root" $ "entry" (printf "%s.%s" .resource .group)
  "group" .group "versions" (list .version) "resource" .resource "kind" .kind
  "targets" (include "autoscale-operator.guard.names" .targets)) }}
{{- end }}
{{- end }}
---
# Only the operator writes ScaleBindings and ScaleGuards. Anybody with the right may delete
# them, which is the way out while the operator is down, and may change their metadata. These
# are our own kinds, so this policy fails closed.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $guard }}-bindings
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [autoscale.example.com]
      apiVersions: ["*"]
      operations: [CREATE, UPDATE]
      resources: [scalebindings, scalebindings/status, scaleguards]
    matchPolicy: Equivalent
    {{- include "autoscale-operator.namespaceSelector" . | nindent 4 }}
  matchConditions:
  - name: foreign-write
    expression: >-
      {{- include "autoscale-operator.guard.foreign" . | nindent 6 }} &&
      (request.operation == "CREATE" ||
      object.?spec != oldObject.?spec || object.?status != oldObject.?status)
  validations:
  - expression: "false"
    reason: Forbidden
    messageExpression: >-
      "only the operator writes a " + request.kind.kind + ": it follows from the AutoScalers of the namespace. " +
      "To set the count of a Deployment by hand, pause its AutoScaler; to free the Deployment, delete the AutoScaler; should the operator be down, open the guard: " +
      "kubectl -n " + request.namespace + " delete scaleguards.autoscale.example.com --all"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $guard }}-bindings
  {{- include "autoscale-operator.guard.labels" . | nindent 2 }}
spec:
  policyName: {{ $guard }}-bindings
  validationActions: [Deny, Audit]
{{- end }}
