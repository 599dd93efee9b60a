{{- include "autoscale-operator.resolveBlanks" . -}}
{{- if .Values.networkPolicy.enabled }}
{{- /* A rule without ports is for all of them. */}}
{{- if not .Values.networkPolicy.apiServerPorts }}
{{- fail "networkPolicy.apiServerPorts is empty, and the pods could call every port. Name those of the API server, as [443, 6443]" }}
{{- end }}
{{- if not .Values.networkPolicy.dnsPorts }}
{{- fail "networkPolicy.dnsPorts is empty, and the pods could call every port. Name those of the DNS servers, as [53]" }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "autoscale-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "autoscale-operator.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "autoscale-operator.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    # No selector matches the API server. Any client that reaches this port can
    # call the webhooks and make claims, so restrict it with webhookFrom.
    - ports:
        - port: {{ .Values.webhook.port }}
          protocol: TCP
      {{- with .Values.networkPolicy.webhookFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- if .Values.metrics.enabled }}
    - ports:
        - port: {{ .Values.metrics.port }}
          protocol: TCP
      {{- with .Values.networkPolicy.metricsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
  egress:
    - ports:
        {{- range .Values.networkPolicy.dnsPorts }}
        - port: {{ . }}
          protocol: UDP
        - port: {{ . }}
          protocol: TCP
        {{- end }}
      {{- with .Values.networkPolicy.dnsTo }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    # The API server, before and behind its Service.
    - ports:
        {{- range .Values.networkPolicy.apiServerPorts }}
        - port: {{ . }}
          protocol: TCP
        {{- end }}
      {{- with .Values.networkPolicy.apiServerTo }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- with include "autoscale-operator.endpointPorts" . | fromJsonArray }}
    # The endpoints of the configuration, and their proxies.
    - ports:
        {{- range . }}
        - port: {{ . }}
          protocol: TCP
        {{- end }}
      {{- with $.Values.networkPolicy.endpointsTo }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}

{{- /* The ports of all endpoints, of where they get tokens, and of the proxies of both; and
those that a Service in front of them leads to, which only its owner knows. */ -}}
{{- define "autoscale-operator.endpointPorts" -}}
{{- $ports := list }}
{{- range .Values.config.endpoints }}
{{- $oauth2 := .oauth2 | default dict }}
{{- range compact (list .url .proxy_url $oauth2.token_url $oauth2.proxy_url) }}
{{- $url := urlParse . }}
{{- $port := regexFind ":[0-9]+$" $url.host | trimPrefix ":" }}
{{- $ports = append $ports (int ($port | default (ternary 443 80 (eq $url.scheme "https")))) }}
{{- end }}
{{- /* Token services of cloud providers, and the address in the node that knows the pod's identity. */ -}}
{{- if or (hasKey . "sigv4") (hasKey . "azuread") (hasKey . "google_iam") }}{{ $ports = concat $ports (list 443 80) }}{{ end }}
{{- end }}
{{- range .Values.networkPolicy.endpointPorts }}{{ $ports = append $ports (int .) }}{{ end }}
{{- $ports | uniq | toJson }}
{{- end -}}
