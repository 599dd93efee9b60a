{{- /* The terms in which the policies for workloads are written. Each is a CEL expression for one kind. They are not CEL
variables, because a match condition cannot use those. A block may use the terms of the blocks above it. */ -}}

{{- /* Adds all terms to an element of autoscale-operator.targetKinds. */ -}}
{{- define "autoscale-operator.guard.addTerms" -}}
{{- range list "values" "states" "requests" "rules" }}
{{- $terms := include (printf "autoscale-operator.guard.terms.%s" .) $ | fromYaml }}
{{- with $terms.Error }}{{ fail . }}{{ end }}
{{- $_ := merge $ $terms }}
{{- end }}
{{- end -}}

{{- define "autoscale-operator.guard.terms.values" -}}
{{- $count := printf "%s.orValue(%s)" (include "autoscale-operator.guard.select" .path) (ternary "1" "-1" .builtin) -}}
# The workload's key in a ScaleGuard.
key: >-
  {{ if .suffix }}"{{ printf "%s.%s" .kind .group | trimSuffix "." }}:" + {{ end }}request.name
# The count before and after the request, or -1 if a custom resource has none.
old: oldObject{{ $count }}
new: object{{ $count }}
# The count's name as it appears in JSON.
field: >-
  "\"{{ last .path }}\":"
fieldManager: request.options.?fieldManager.orValue("")
oldWriters: oldObject.metadata.?managedFields.orValue([])
newWriters: object.metadata.?managedFields.orValue([])
# The writer m owns the count, other than through /scale. The API server makes a writer the owner of what it
# changes before any policy runs, so that writer owns the count even if the guard puts the old one back.
ownsCount: >-
  !has(m.subresource) && "f:{{ last .path }}" in m.?fieldsV1{{ range initial .path }}[?"f:{{ . }}"]{{ end }}.orValue({})
# The manifest of a client-side apply, as an optional string.
oldManifest: oldObject.metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"]
newManifest: object.metadata.?annotations[?"kubectl.kubernetes.io/last-applied-configuration"]
# The record's count, and its stamp: the time of the update and the resourceVersion that it changed. Both may be empty.
oldRecord: oldObject.metadata.?annotations[?"autoscale.example.com/suppressed-replicas"].orValue("")
newRecord: object.metadata.?annotations[?"autoscale.example.com/suppressed-replicas"].orValue("")
oldStamp: oldObject.metadata.?annotations[?"autoscale.example.com/suppressed-update"].orValue("")
newStamp: object.metadata.?annotations[?"autoscale.example.com/suppressed-update"].orValue("")
# Parts of messages. The command lacks its count.
scaleCommand: >-
  "kubectl -n " + request.namespace + " scale {{ .name }}/" + request.name + " --replicas="
workload: >-
  "{{ .kind }} " + request.namespace + "/" + request.name
leaveOut: >-
  "Leave {{ rest .path | join "." }} out of what you apply. "
# Where the guard does not keep the count, simply deleting the field would drop it to 1.
leaveOutSafely: >-
  "Leave {{ rest .path | join "." }} out of what you apply, as docs/tasks/remove-replicas.md describes. "
{{- end -}}

{{- /* What the ScaleGuard says about the workload. controller/guardindex writes these entries, and api/v1alpha1 defines their tags. */ -}}
{{- define "autoscale-operator.guard.terms.states" -}}
{{- range $state, $entry := dict
  "isHeld" `"="`
  "isHeldAndNotStopped" (printf `(%s == 0 ? "@idle/" : "=")` .old)
  "isIdle" `"@idle/"`
  "hasJustWoken" `"@woken/"`
  "ignoresManifestZero" `"@ignoreZero/"`
  "isWaiting" `"@open/"`
  "isPaused" `"@keep/"`
  "hasHPA" `"@hpa:"` }}
{{ $state }}: {{ include "autoscale-operator.guard.hasEntry" (printf `"/" + %s + %s` $.key $entry) | toJson }}
{{- end }}
{{- end -}}

{{- define "autoscale-operator.guard.terms.requests" -}}
isForeignUpdate: >-
  !has(object.metadata.deletionTimestamp) &&
  {{- include "autoscale-operator.guard.foreign" .root | nindent 2 }}
changes: {{ .new }} != {{ .old }}
lowers: {{ .new }} < {{ .old }}
raises: {{ .new }} > {{ .old }}
stops: {{ .new }} == 0 && {{ .old }} > 0
# The request comes from a writer that owns the count, or did so until now.
isFromOwner: >-
  ({{ .oldWriters }} + {{ .newWriters }}).exists(m, m.manager == {{ .fieldManager }} && {{ .ownsCount }})
# A client-side apply has taken the count out of its manifest.
dropsField: >-
  ({{ .oldManifest }}.orValue("").contains({{ .field }}) && !{{ .newManifest }}.orValue({{ .field }}).contains({{ .field }}))
isJustRecorded: {{ .newStamp }}.endsWith(" " + oldObject.metadata.resourceVersion)
# A running workload that is listed as idle has woken a moment ago.
zeroIsNoStop: ({{ .ignoresManifestZero }} || {{ .hasJustWoken }} || {{ .isIdle }})
{{- end -}}

{{- define "autoscale-operator.guard.terms.rules" -}}
# Anybody may stop a held workload, start a stopped one, and set a count that is missing.
changesHeldCount: >-
  {{ .changes }} && {{ .new }} != 0 && {{ if not .builtin }}{{ .old }} >= 0 && {{ end }}{{ .isHeldAndNotStopped }}
# A warning is decided after the count was put back, so it has to go by traces: the record, a new owner of the count, or
# an owner that sends it again. An owner without a manifest, such as Helm 3, is assumed to do so unless the count may be the default.
sentCount: >-
  ({{ .isJustRecorded }} ||
  {{ .newWriters }}.filter(m, {{ .ownsCount }}).exists(owner,
  owner.manager == {{ .fieldManager }} && (owner.operation == "Apply" ||
  {{ .newManifest }}.optMap(manifest, manifest.contains({{ .field }}) &&
  ![",", "}"].exists(end, manifest.contains({{ .field }} + string({{ .old }}) + end))).orValue({{ .old }} > 1)) ||
  !{{ .oldWriters }}.exists(m, m.manager == owner.manager && m.operation == owner.operation && {{ .ownsCount }}) && !{{ .dropsField }}))
# The JSON patch that puts the stored count back. A custom resource may have lost the count's parents too.
keepCount: >-
  {{- $parent := list }}
  {{- range ternary list (initial .path) .builtin }}
  {{- $parent = append $parent . }}
  (object{{ include "autoscale-operator.guard.select" $parent }}.hasValue() ? [] : [JSONPatch{op: "add", path: "/{{ join "/" $parent }}", value: {}}]) +
  {{- end }}
  [JSONPatch{op: "add", path: "/{{ join "/" .path }}", value: {{ .old }}}]
# The JSON patch that removes the record.
removeRecord: >-
  ["replicas", "update"].filter(name, object.metadata.?annotations[?("autoscale.example.com/suppressed-" + name)].hasValue())
  .map(name, JSONPatch{op: "remove", path: "/metadata/annotations/autoscale.example.com~1suppressed-" + name})
{{- end -}}

{{- /* Selects a path of optional fields. A name that is not a CEL identifier needs the index form. */ -}}
{{- define "autoscale-operator.guard.select" -}}
{{- $reserved := splitList " " "as break const continue else false for function if import in let loop namespace null package return true var void while" }}
{{- range . }}
{{- if or (contains "-" .) (has . $reserved) }}[?"{{ . }}"]{{ else }}.?{{ . }}{{ end }}
{{- end }}
{{- end -}}
