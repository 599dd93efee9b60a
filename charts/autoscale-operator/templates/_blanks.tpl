{{- /* Helm removes a value that is null or blank instead of using its default, and a missing switch would count as false.
So every template begins with this one. It does its work once, and leaves the result in .Values. */ -}}
{{- define "autoscale-operator.resolveBlanks" -}}
{{- if not (hasKey .Values "blanksLeftOff") }}
{{- include "autoscale-operator.removeNulls" .Values }}
{{- $blanks := list }}
{{- range $name, $default := include "autoscale-operator.defaultsOfBlanks" . | fromYaml }}
{{- $path := splitList "." $name }}
{{- $section := $.Values }}
{{- range initial $path }}{{ $section = get $section . }}{{ end }}
{{- if not (hasKey $section (last $path)) }}
{{- $_ := set $section (last $path) $default }}
{{- $blanks = append $blanks $name }}
{{- end }}
{{- end }}
{{- $leftOff := include "autoscale-operator.blanksLeftOff" (dict "root" . "blanks" $blanks) | fromYaml }}
{{- range $name, $reason := $leftOff }}
{{- $path := splitList "." $name }}
{{- $_ := set (get $.Values (first $path)) (last $path) false }}
{{- end }}
{{- $_ := set .Values "blanksLeftOff" $leftOff }}
{{- end }}
{{- end -}}

{{- /* Helm leaves a null in place if it has no default to remove, as with --reuse-values. global belongs to a parent chart. */ -}}
{{- define "autoscale-operator.removeNulls" -}}
{{- range $key, $value := omit . "global" }}
{{- if kindIs "invalid" $value }}
{{- $_ := unset $ $key }}
{{- else if kindIs "map" $value }}
{{- include "autoscale-operator.removeNulls" $value }}
{{- end }}
{{- end }}
{{- end -}}

{{- /* A template cannot read values.yaml, so this repeats the defaults for which a missing value would not do.
test/suites/chart compares the two. */ -}}
{{- define "autoscale-operator.defaultsOfBlanks" -}}
replicaCount: 2
image.pullPolicy: IfNotPresent
serviceAccount.create: true
rbac.create: true
rbac.aggregate: true
guard.enabled: true
guard.modes.scale: Deny
guard.modes.deployments: Preserve
guard.modes.horizontalPodAutoscalers: Deny
guard.modes.managers: Deny
webhook.port: 9443
webhook.failurePolicy: Fail
webhook.timeoutSeconds: 10
certificates.mode: cert-manager
crds.enabled: true
crds.keep: true
metrics.enabled: true
metrics.port: 8443
metrics.secure: true
metrics.serviceMonitor: {}
metrics.prometheusRule: {}
metrics.dashboard: {}
podDisruptionBudget.enabled: true
podDisruptionBudget.maxUnavailable: 1
logLevel: info
logFormat: json
healthPort: 8081
maxConcurrentReconciles: 16
terminationGracePeriodSeconds: 40
shutdownDelaySeconds: 5
{{- end -}}

{{- /* The blank switches that count as false, each with its reason for the notes. A release may rely on that, and their
default would fail its upgrade or widen tenants' rights. It takes root, and the names of the blanks. */ -}}
{{- define "autoscale-operator.blanksLeftOff" -}}
{{- $values := .root.Values }}
{{- $name := include "autoscale-operator.fullname" .root }}
{{- if has "rbac.aggregate" .blanks }}
rbac.aggregate: true would give the roles view, edit and admin more permissions
{{- end }}
{{- if has "crds.enabled" .blanks }}
{{- /* Without crds.keep, leaving out the release's own CRDs would delete every AutoScaler. */}}
{{- $mayDelete := and .root.Release.IsUpgrade (or (has "crds.keep" .blanks) (not $values.crds.keep)) }}
{{- if not (and $mayDelete (include "autoscale-operator.ownsCRDs (crds.enabled is blank; set it to true or false)" .root)) }}
crds.enabled: the CRDs may belong to another release
{{- end }}
{{- end }}
{{- if and (has "serviceAccount.create" .blanks) $values.serviceAccount.name }}
serviceAccount.create: serviceAccount.name may name an account of your own
{{- end }}
{{- if and (has "metrics.enabled" .blanks) (has (int $values.metrics.port) (list (int $values.webhook.port) (int $values.healthPort))) }}
metrics.enabled: webhook.port or healthPort is the same as metrics.port
{{- end }}
{{- if .root.Release.IsUpgrade }}
{{- if and (has "rbac.create" .blanks) (include "autoscale-operator.hasOtherRoles (rbac.create is blank; set it to true or false)" .root) }}
rbac.create: the operator has roles that are not part of this release
{{- end }}
{{- if has "podDisruptionBudget.enabled" .blanks }}
{{- if include "autoscale-operator.hasOtherBudget (podDisruptionBudget.enabled is blank; set it to true or false)" .root }}
podDisruptionBudget.enabled: the PodDisruptionBudget {{ $name }} is not part of this release
{{- end }}
{{- end }}
{{- end }}
{{- end -}}

{{- /* The next three templates read the cluster. A template cannot catch a lookup that is forbidden, but Helm's error
quotes the template's name, so the name gives the fix. */ -}}

{{- define "autoscale-operator.ownsCRDs (crds.enabled is blank; set it to true or false)" -}}
{{- $crd := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "autoscalers.autoscale.example.com" }}
{{- include "autoscale-operator.isInRelease" (dict "root" . "object" $crd) }}
{{- end -}}

{{- define "autoscale-operator.hasOtherBudget (podDisruptionBudget.enabled is blank; set it to true or false)" -}}
{{- with lookup "policy/v1" "PodDisruptionBudget" .Release.Namespace (include "autoscale-operator.fullname" .) }}
{{- if not (include "autoscale-operator.isInRelease" (dict "root" $ "object" .)) }}true{{ end }}
{{- end }}
{{- end -}}

{{- /* Not empty if the operator gets its permissions from outside the release. Helm cannot take over a role that has
the name of the chart's, and the account that upgrades such a release may not be allowed to create roles. */ -}}
{{- define "autoscale-operator.hasOtherRoles (rbac.create is blank; set it to true or false)" -}}
{{- $name := include "autoscale-operator.fullname" . }}
{{- with lookup "rbac.authorization.k8s.io/v1" "ClusterRole" "" $name }}
{{- if not (include "autoscale-operator.isInRelease" (dict "root" $ "object" .)) }}true{{ end }}
{{- else }}
{{- $account := include "autoscale-operator.serviceAccount" . }}
{{- range (lookup "rbac.authorization.k8s.io/v1" "ClusterRoleBinding" "" "").items }}
{{- range .subjects }}
{{- if and (eq .kind "ServiceAccount") (eq .name $account) (eq .namespace $.Release.Namespace) }}true{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- end -}}

{{- /* Not empty if a stored object belongs to this release. It takes root and object. */ -}}
{{- define "autoscale-operator.isInRelease" -}}
{{- $release := dig "metadata" "annotations" "meta.helm.sh/release-name" "" .object }}
{{- $namespace := dig "metadata" "annotations" "meta.helm.sh/release-namespace" "" .object }}
{{- if and (eq $release .root.Release.Name) (eq $namespace .root.Release.Namespace) }}true{{ end }}
{{- end -}}
