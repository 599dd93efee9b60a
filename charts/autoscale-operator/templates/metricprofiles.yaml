{{- include "autoscale-operator.resolveBlanks" . -}}
{{- /* The profiles of files/metricprofiles.yaml (docs/tasks/metric-profiles.md#profiles-of-the-chart).

Hooks write them, because hooks run after the release's CRDs and webhook configurations are in
place. Helm 3 would also never update a custom resource in the upgrade that adopts it. A profile
that exists is listed in the release as well, exactly as it is stored: Helm then checks who owns
it, and a rollback finds it. */ -}}
{{- if (.Values.metricProfiles).enabled }}
{{- $served := .Capabilities.APIVersions.Has "autoscale.example.com/v1alpha1/MetricProfile" }}
{{- range $name, $spec := include "autoscale-operator.metricProfiles" . | fromJson }}
{{- $wanted := dict "root" $ "name" $name "spec" $spec "checksum" (toJson $spec | sha256sum) }}
{{- $hooks := "post-install,post-upgrade,post-rollback" }}
{{- $stored := and $served (lookup "autoscale.example.com/v1alpha1" "MetricProfile" "" $name) }}
{{- if $stored }}
{{- $checksum := dig "metadata" "annotations" "autoscale.example.com/chart-checksum" "" $stored }}
---
{{ include "autoscale-operator.metricProfile" (dict "root" $ "name" $name "spec" $stored.spec "checksum" $checksum) }}
{{- if eq $checksum $wanted.checksum }}
{{- $hooks = "post-rollback" }}
{{- end }}
{{- else if and $.Release.IsUpgrade (not $served) }}
{{- /* helm template --is-upgrade renders plain objects, for other tools to apply. */}}
{{- $hooks = "" }}
{{- end }}
---
{{ include "autoscale-operator.metricProfile" (set $wanted "hooks" $hooks) }}
{{- end }}
{{- end }}
