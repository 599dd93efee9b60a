# Number of pods. All serve admission; one of them, the leader, scales.
replicaCount: 2

image:
  # Image repository.
  repository: registry.example.com/platform/autoscale-operator
  # Tag of the image; empty: the chart's appVersion.
  tag: ""
  # Digest of the image, as sha256:…; overrides the tag.
  digest: ""
  # Image pull policy: IfNotPresent, Always or Never.
  pullPolicy: IfNotPresent
# Secrets to pull the image with, as [{name: …}].
imagePullSecrets: []

# Replaces the chart's name in object names.
nameOverride: ""
# Prefix of object names; empty: the release and chart names.
fullnameOverride: ""

# Whether to adapt to OpenShift even if its APIs are not detected, as in helm template. OpenShift
# then assigns the user ID, and the ServiceMonitor gets a token of its own.
openshift: false

serviceAccount:
  # Whether to create the operator's ServiceAccount.
  create: true
  # Name of the ServiceAccount; empty: the Deployment's name.
  name: ""
  # Annotations of the ServiceAccount.
  annotations: {}

rbac:
  # Whether to create the operator's roles and bindings.
  create: true
  # Whether to aggregate the operator's kinds into the view, edit and admin ClusterRoles.
  aggregate: true

# Namespaces to watch; empty: all. A list also limits the operator's RBAC, webhooks and guard,
# so another release can manage other namespaces.
watchNamespaces: []

# The operator's configuration file (docs/configuration.md). A change restarts the pods.
config:
  # Bounds of every AutoScaler.
  limits:
    # The largest spec.maxReplicas.
    maxReplicas: 1000
  # Prometheus servers that MetricProfiles refer to by name. It may be empty: CPU and memory
  # metrics need none. This list is stored in a ConfigMap, so inline passwords and tokens are
  # rejected: use endpointSecrets. http_headers, params and endpoint_params are not checked for
  # secrets.
  endpoints:
    - name: main
      url: http://prometheus-operated.monitoring.svc:9090
  # Metrics APIs that AutoScalers may read in addition to the resource metrics API. They are off
  # by default because no MetricProfile's allowedNamespaces restricts them.
  metricsAPIs:
    # Whether metrics of type Pods and Object are allowed (custom.metrics.k8s.io).
    custom: false
    # Whether metrics of type External are allowed (external.metrics.k8s.io).
    external: false
  # Other kinds that set replica counts, besides HPAs. The operator gets permission to watch
  # them, and the guard refuses new ones for a Deployment that is held.
  managers:
    - group: keda.sh
      version: v1alpha1
      resource: scaledobjects
      kind: ScaledObject
      targets: >-
        [{"apiVersion": object.spec.scaleTargetRef.?apiVersion.orValue(""),
        "kind": object.spec.scaleTargetRef.?kind.orValue("") == "" ? "Deployment" : object.spec.scaleTargetRef.kind,
        "name": object.spec.scaleTargetRef.name}]
    - group: datadoghq.com
      version: v1alpha1
      resource: watermarkpodautoscalers
      kind: WatermarkPodAutoscaler
      targets: >-
        object.spec.?dryRun.orValue(false) ? [] :
        [{"apiVersion": object.spec.scaleTargetRef.?apiVersion.orValue(""),
        "kind": object.spec.scaleTargetRef.kind, "name": object.spec.scaleTargetRef.name}]
  # Defaults for fields that an AutoScaler omits.
  defaults: {}
  # Authorization of claims on a replica count.
  claims:
    # Whether claiming a Deployment requires the verb "claim" on the ScaleBinding.
    requirePermission: false
  # The platform's own rules for AutoScalers.
  rules: []

metricProfiles:
  # Whether to create the MetricProfiles cpu, memory, http-requests, cpu-cores and memory-bytes,
  # for the metrics of kube-prometheus-stack. They query the first of config.endpoints. A new
  # release needs --wait for them.
  enabled: false
  # Labels that every series in their queries must have, for example {cluster: prod-1} if the
  # endpoint stores the metrics of several clusters.
  labelMatchers: {}

# Secrets in the release's namespace to mount in the configuration's directory, as
# [{name: prometheus, keys: [token, ca.crt]}]: credentials_file: prometheus/token.
endpointSecrets: []

guard:
  # Whether the API server protects the replica counts of held Deployments from other writers.
  enabled: true
  # Action for requests that violate a rule: Off, Audit, Warn or Deny.
  modes:
    # Writes to a held Deployment's scale subresource.
    scale: Deny
    # Updates of a held Deployment that change its count. Also accepts Preserve, which keeps the
    # count and applies the rest; before Kubernetes 1.36 the operator restores the count at once.
    deployments: Preserve
    # New HPAs for a held Deployment.
    horizontalPodAutoscalers: Deny
    # New objects of config.managers for a held Deployment.
    managers: Deny
  # Groups whose members bypass every rule.
  breakGlassGroups:
    - autoscale.example.com:break-glass
  # Namespaces that the guard ignores.
  exemptNamespaces: []

webhook:
  # Port of the pods that the webhooks are served on. The API server must reach it: some
  # managed clusters open 443 and 10250 only; choose 10250 there.
  port: 9443
  # Failure policy of the webhooks: Fail or Ignore. They match only the operator's own kinds.
  failurePolicy: Fail
  # How long the API server waits for a webhook.
  timeoutSeconds: 10
  # Whether pods use the node's network, for API servers that cannot reach pods. Choose webhook.port,
  # metrics.port and healthPort so that they are free on the nodes.
  hostNetwork: false
  # Secret prefix of the webhooks' paths, at least 32 lower-case letters and digits.
  # Empty: the release generates and keeps one (see docs/gitops.md for tools that render
  # without the cluster).
  pathSecret: ""
  # PEM of the CA whose client certificates your API servers present to webhooks. It must issue
  # no others. Empty: they present none, as usual.
  clientCA: ""
  # Annotations of both webhook configurations, for a custom CA injector.
  annotations: {}
  # Annotations of the webhooks' Service, for a custom certificate issuer.
  serviceAnnotations: {}

certificates:
  # Source of the serving certificate: cert-manager, provided (you supply the Secret and the
  # CA bundles), or generated (by the chart, for trials without cert-manager).
  mode: cert-manager
  # Mode provided: the Secret with tls.crt and tls.key (and ca.crt, for the ServiceMonitor).
  secretName: ""
  # Mode cert-manager: an issuer of your own, as {group: …, kind: …, name: …}; without one the
  # release has a CA of its own.
  issuerRef: {}
  # Mode cert-manager: lifetime of the release's own CA.
  caDuration: 87600h
  # Mode cert-manager: how long before expiry the CA is renewed; its key stays.
  caRenewBefore: 8760h
  # Mode cert-manager: lifetime of the serving certificate.
  duration: 2160h
  # Mode cert-manager: how long before expiry the serving certificate is renewed.
  renewBefore: 720h

crds:
  # Whether the release installs and upgrades the CRDs. Enable it in one release per cluster.
  enabled: true
  # Whether the CRDs, and with them all AutoScalers, stay when the release is uninstalled.
  keep: true

metrics:
  # Whether the operator serves metrics of its own.
  enabled: true
  # Port of the pods that metrics are served on.
  port: 8443
  # Whether metrics are served over TLS and require permission to get /metrics.
  secure: true
  # ServiceAccounts that may read metrics, as [{namespace: monitoring, name: prometheus-k8s}].
  readers: []
  serviceMonitor:
    # Whether to create a ServiceMonitor (Prometheus operator).
    enabled: false
    # How often metrics are scraped.
    interval: 30s
    # How long a scrape may take; empty: Prometheus' own default.
    scrapeTimeout: ""
    # Labels by which Prometheus selects it.
    labels: {}
  prometheusRule:
    # Whether to create a PrometheusRule with the alerts.
    enabled: false
    # Labels by which Prometheus selects it.
    labels: {}
    # Address of the runbooks; alerts link to their sections.
    runbookURL: https://git.example.com/platform/autoscale-operator/docs/runbooks.md
  dashboard:
    # Whether to create a ConfigMap with the Grafana dashboard.
    enabled: false
    # Its namespace; empty: the release's.
    namespace: ""
    # Labels by which Grafana's sidecar selects it.
    labels:
      grafana_dashboard: "1"
    # Annotations of the ConfigMap, such as the Grafana folder.
    annotations: {}

networkPolicy:
  # Whether to create a NetworkPolicy: ingress for webhooks and metrics, egress for DNS, the API
  # server and the endpoints. It has no effect with hostNetwork.
  enabled: false
  # Peers that may call the webhooks; empty: all, because the API server is not a pod.
  webhookFrom: []
  # Peers that may scrape metrics; empty: all.
  metricsFrom: []
  # Egress peers for DNS; empty: anywhere.
  dnsTo: []
  # Ports of DNS servers. Most network plugins match the pod's port, not the Service's.
  # On OpenShift that is 5353.
  dnsPorts: [53]
  # Egress peers for the API server; empty: anywhere.
  apiServerTo: []
  # Ports of the API server: the Service's port and its target port.
  apiServerPorts: [443, 6443]
  # Egress peers for the Prometheus endpoints; empty: anywhere.
  endpointsTo: []
  # Endpoint ports in addition to those in the URLs, such as a Service's target port.
  endpointPorts: []

podDisruptionBudget:
  # Whether to create a budget, with two replicas or more.
  enabled: true
  # How many pods may be unavailable, as a number or a percentage.
  maxUnavailable: 1

# Requests and limits of the pods. There is no limit of CPU: it would delay admission. The
# memory is for about 5,000 AutoScalers; see docs/performance.md.
resources:
  requests:
    cpu: 100m
    memory: 128Mi
  limits:
    memory: 512Mi

# Labels of nodes that pods may run on.
nodeSelector:
  kubernetes.io/os: linux
# Tolerations of pods.
tolerations: []
# Affinity of pods.
affinity: {}
# How pods are spread; without a labelSelector it is the release's.
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
# Priority class of pods; empty: the cluster's default.
priorityClassName: ""
# Annotations of pods.
podAnnotations: {}
# Labels of pods.
podLabels: {}

# Log level: error, info or debug.
logLevel: info
# Log format: json or console.
logFormat: json
# Port of the pods for probes.
healthPort: 8081
# AutoScalers evaluated at once. None waits for a metric.
maxConcurrentReconciles: 16
# Total time for a pod to shut down, including shutdownDelaySeconds.
terminationGracePeriodSeconds: 40
# How long a terminating pod keeps serving, so that its Service can remove the endpoint.
shutdownDelaySeconds: 5
