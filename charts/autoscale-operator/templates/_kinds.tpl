{{- /* The kinds of workloads as a JSON list: Deployment, then config.targetKinds with their defaults.
path has the fields of replicasPath, and name is the resource with its group, as kubectl accepts it.
builtin is true for Kubernetes' own kinds, whose count defaults to 1. */ -}}
{{- define "autoscale-operator.targetKinds" -}}
{{- $kinds := list }}
{{- $listed := dict }}
{{- range prepend (.Values.config.targetKinds | default list) (dict "apiVersion" "apps/v1" "kind" "Deployment") }}
{{- $kind := include "autoscale-operator.targetKind" . | fromJson }}
{{- if not (hasKey $listed $kind.name) }}
{{- $_ := set $listed $kind.name true }}
{{- $kinds = append $kinds $kind }}
{{- end }}
{{- end }}
{{- toJson $kinds }}
{{- end -}}

{{- define "autoscale-operator.targetKind" -}}
{{- $group := regexFind "^.*/" .apiVersion | trimSuffix "/" }}
{{- $resource := .resource | default (printf "%ss" (lower .kind)) }}
{{- toJson (dict
  "group" $group
  "version" (splitList "/" .apiVersion | last)
  "kind" .kind
  "resource" $resource
  "name" (printf "%s.%s" $resource $group | trimSuffix ".")
  "path" (.replicasPath | default ".spec.replicas" | trimPrefix "." | splitList ".")
  "builtin" (has $group (list "" "apps"))) }}
{{- end -}}
