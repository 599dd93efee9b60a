{{- include "autoscale-operator.resolveBlanks" . -}}
{{- if eq .Values.certificates.mode "cert-manager" }}
{{- /* The lookup finds nothing in helm template, which knows no cluster. With --dry-run=server it works, but Helm 3's template
still has the default capabilities, which name no kinds. A parent chart may bring cert-manager along. */}}
{{- if and .Chart.IsRoot (include "autoscale-operator.knowsKinds" .) (not (.Capabilities.APIVersions.Has "cert-manager.io/v1")) (lookup "v1" "Namespace" "" "default") }}
{{- fail "certificates.mode is cert-manager, but the cluster does not have cert-manager. Install it first, or set certificates.mode to generated or provided (docs/reference/configuration.md#certificates)" }}
{{- end }}
{{- $name := include "autoscale-operator.fullname" . }}
{{- $own := not (.Values.certificates.issuerRef).name }}
{{- if $own }}
# A CA of long life, whose key stays when it is renewed: what it has issued stays valid,
# and so does the bundle that the API server holds.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-selfsigned
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-ca
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
spec:
  isCA: true
  commonName: {{ printf "%s-ca" $name }}
  secretName: {{ $name }}-ca
  {{- with .Values.certificates.caDuration }}
  duration: {{ . }}
  {{- end }}
  {{- with .Values.certificates.caRenewBefore }}
  renewBefore: {{ . }}
  {{- end }}
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Never
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: {{ $name }}-selfsigned
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-ca
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
spec:
  ca:
    secretName: {{ $name }}-ca
---
{{- end }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-serving
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
spec:
  secretName: {{ include "autoscale-operator.certSecret" . }}
  {{- with .Values.certificates.duration }}
  duration: {{ . }}
  {{- end }}
  {{- /* Without renewBefore, cert-manager renews a third before the real end. With it, a certificate whose life
  the issuer has shortened can be due at once, and is then renewed in a loop. So a third is left out, which is also
  what --reuse-values brings from an earlier chart. */}}
  {{- $life := include "autoscale-operator.lifeSeconds" .Values.certificates.duration | int64 }}
  {{- $isThird := eq (include "autoscale-operator.seconds" .Values.certificates.renewBefore | mul 3) $life }}
  {{- if and .Values.certificates.renewBefore (not $isThird) }}
  renewBefore: {{ .Values.certificates.renewBefore }}
  {{- end }}
  {{- with .Values.certificates.commonName }}
  commonName: {{ quote . }}
  {{- end }}
  dnsNames:
    {{- include "autoscale-operator.dnsNames" . | nindent 4 }}
  usages: [digital signature, key encipherment, server auth]
  privateKey:
    {{- .Values.certificates.privateKey | default (dict "algorithm" "ECDSA" "size" 256) | toYaml | nindent 4 }}
    rotationPolicy: Always
  issuerRef:
    {{- if $own }}
    group: cert-manager.io
    kind: Issuer
    name: {{ $name }}-ca
    {{- else }}
    {{- toYaml .Values.certificates.issuerRef | nindent 4 }}
    {{- end }}
{{- end }}
{{- if eq .Values.certificates.mode "generated" }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "autoscale-operator.certSecret" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
type: kubernetes.io/tls
data:
  {{- include "autoscale-operator.generatedCertificate" . | nindent 2 }}
{{- end }}
