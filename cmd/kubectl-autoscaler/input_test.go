package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
)

func run(t *testing.T, stdin string, args ...string) (out, errs string, code int) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	streams := cli.Streams{In: strings.NewReader(stdin), Out: &stdout, Err: &stderr}
	code = cli.Execute(t.Context(), root(streams), streams, args)
	return stdout.String(), stderr.String(), code
}

// manifestOf returns an object in the namespace shop that is named and labeled after its workload.
func manifestOf(kind, name string) string {
	const cpu = "type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}"
	text := map[string]string{
		"hpa":          "apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: NAME}, maxReplicas: 9, metrics: [{" + cpu + "}]}",
		"scaledobject": "apiVersion: keda.sh/v1alpha1, kind: ScaledObject, spec: {scaleTargetRef: {name: NAME}, minReplicaCount: 1, triggers: [{type: cpu, metricType: Utilization, metadata: {value: '60'}}]}",
		"autoscaler":   "apiVersion: autoscale.example.com/v1alpha1, kind: AutoScaler, spec: {targetRef: {name: NAME}, minReplicas: 1, maxReplicas: 9, metrics: [{name: cpu, " + cpu + "}]}",
		"deployment":   "apiVersion: apps/v1, kind: Deployment, spec: {}",
	}[kind]
	return strings.ReplaceAll("{"+text+", metadata: {name: NAME, namespace: shop, labels: {app: NAME}}}\n", "NAME", name)
}

func prometheusService(namespace, name, labels, spec string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: Service, metadata: {namespace: %s, name: %s, labels: {%s}}, spec: {%s}}", namespace, name, labels, spec)
}

var (
	operatedService = prometheusService("monitoring", "prometheus-operated", "operated-prometheus: 'true'", "clusterIP: None, ports: [{name: web, port: 9090}]")
	lastHour        = []string{"--from", "1h"}
)

// TestInput gives every command every form of input. Each form selects the autoscaler "wanted" and not "decoy".
func TestInput(t *testing.T) {
	commands := map[string]struct{ kinds, flags []string }{
		"validate":  {kinds: []string{"autoscaler"}},
		"handover":  {kinds: []string{"hpa", "scaledobject"}},
		"recommend": {kinds: []string{"hpa", "scaledobject", "autoscaler"}, flags: lastHour},
		"replay":    {kinds: []string{"hpa", "scaledobject", "autoscaler"}, flags: lastHour},
		"explain":   {kinds: []string{"autoscaler"}},
		"pause":     {kinds: []string{"autoscaler"}},
		"resume":    {kinds: []string{"autoscaler"}},
		"audit":     {kinds: []string{"autoscaler"}},
	}
	var (
		named     = []string{"handover", "recommend", "replay", "explain", "pause", "resume"}
		fromFiles = append([]string{"validate"}, named...)
		listing   = []string{"handover", "recommend", "replay", "audit"}
		history   = []string{"recommend", "replay"}
	)
	forms := map[string][]string{
		"-f wanted.yaml":               fromFiles,
		"-f other.yaml,wanted.yaml":    fromFiles,
		"-f other.yaml -f wanted.yaml": fromFiles,
		"-f a,b.yaml":                  fromFiles,
		"-f -":                         fromFiles,
		"-f tree":                      nil, // its manifests are in subfolders
		"-f tree/a":                    fromFiles,
		"-R -f tree --exclude b":       fromFiles,
		"-f overlay":                   fromFiles,
		"-f both.yaml -l app=wanted":   fromFiles,
		"-f both.yaml -l app=nothing":  nil,
		"-f homeless.yaml -n blog":     fromFiles,
		"-f both.yaml KIND/wanted":     named,
		"wanted":                       named,
		"KIND/wanted":                  named,
		"KIND wanted":                  named,
		"KIND.GROUP/wanted":            named,
		"KIND/wanted -n blog":          named,
		"deployment/wanted":            nil,
		"KIND.example.org/wanted":      nil,
		"KIND/wanted/more":             nil,
		"-l app=wanted":                append([]string{"audit"}, named...),
		"-l app=(":                     nil,
		"-n blog":                      listing,
		"-A -l app=wanted,team=news":   listing,
		"wanted --prometheus URL":      history,
		"wanted --prometheus monitoring/prometheus:9090":       history,
		"wanted --prometheus-label cluster=eu":                 history,
		"wanted --capacity 80% --ready-after 1m":               history,
		"-f wanted.yaml --prometheus monitoring/prometheus:80": history,
	}
	for kind, group := range map[string]string{"hpa": "autoscaling", "scaledobject": "keda.sh", "autoscaler": "autoscale.example.com"} {
		t.Run(kind, func(t *testing.T) {
			wanted, decoy := manifestOf(kind, "wanted"), manifestOf(kind, "decoy")
			inBlog := strings.NewReplacer("namespace: shop", "namespace: blog", "app: wanted", "app: wanted, team: news").Replace
			workload := manifestOf("deployment", "wanted")
			server := useCluster(t, operatedService, wanted, decoy, inBlog(wanted), workload, inBlog(workload), manifestOf("deployment", "decoy"))
			t.Chdir(t.TempDir())
			for name, text := range map[string]string{
				"wanted.yaml": wanted, "a,b.yaml": wanted, "both.yaml": wanted + "---\n" + decoy, "homeless.yaml": strings.Replace(wanted, "namespace: shop, ", "", 1),
				"other.yaml":    "{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}",
				"tree/a/a.yaml": wanted, "tree/b/b.yaml": decoy,
				"overlay/base.yaml": strings.Replace(wanted, "{name: wanted, namespace", "{name: ted, namespace", 1), "overlay/kustomization.yaml": "{namePrefix: wan, resources: [base.yaml]}",
			} {
				require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
				require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
			}
			fill := strings.NewReplacer("KIND", kind, "GROUP", group, "URL", server.url+"/prometheus").Replace
			for name, command := range commands {
				if !slices.Contains(command.kinds, kind) {
					continue
				}
				for form, takenBy := range forms {
					t.Run(name+" "+form, func(t *testing.T) {
						out, errs, code := run(t, wanted, slices.Concat([]string{name}, strings.Fields(fill(form)), command.flags)...)
						if !slices.Contains(takenBy, name) {
							assert.NotContains(t, out, "wanted", "the table lacks this form")
							return
						}
						require.Equal(t, cli.ExitOK, code, errs)
						assert.Contains(t, out, "wanted")
						assert.NotContains(t, out, "decoy")
					})
				}
			}
		})
	}
	t.Run("covers every command", func(t *testing.T) {
		for _, c := range root(cli.Streams{}).Commands() {
			if c.Name() != "version" && c.Name() != "post-render" { // Helm gives the latter its input
				assert.Contains(t, commands, c.Name())
			}
		}
	})
}

func TestSingleAutoscaler(t *testing.T) {
	useCluster(t, manifestOf("autoscaler", "autoscaler"), manifestOf("autoscaler", "web"))
	t.Run("may be named like its kind", func(t *testing.T) {
		out, errs, _ := run(t, "", "pause", "autoscaler")
		assert.Contains(t, out, "AutoScaler shop/autoscaler is paused", errs)
	})
	t.Run("is not guessed among several", func(t *testing.T) {
		_, errs, code := run(t, "", "pause", "-l", "app")
		assert.Equal(t, cli.ExitError, code)
		assert.Contains(t, errs, "name one of autoscaler/autoscaler, autoscaler/web")
	})
}

func TestPrometheusDiscovery(t *testing.T) {
	const chartLabels = "app.kubernetes.io/name: prometheus, app.kubernetes.io/component: "
	stack := prometheusService("monitoring", "stack", "app: kube-prometheus-stack-prometheus", "ports: [{name: reloader-web, port: 8080}, {name: http-web, port: 9090}]")
	named := func(name, ports string) string {
		return prometheusService("m", "q", "app.kubernetes.io/name: "+name, "ports: ["+ports+"]")
	}
	thanos := named("thanos-query", "{name: grpc, port: 10901}, {name: http, port: 9090}")
	mimir := named("mimir, app.kubernetes.io/component: query-frontend", "{name: grpc, port: 9095}, {name: http-metrics, port: 8080}")
	gateway := func(namespace, component string) string {
		return prometheusService(namespace, component, "app.kubernetes.io/name: mimir, app.kubernetes.io/component: "+component, "ports: [{name: http-metrics, port: 80}]")
	}
	openShift := prometheusService("openshift-monitoring", "prometheus-k8s", chartLabels+"prometheus", "ports: [{name: web, port: 9091}]")
	chart := prometheusService("metrics", "server", chartLabels+"server", "ports: [{name: http, port: 80}]")
	for name, tc := range map[string]struct {
		services []string
		code     int
		want     string
	}{
		"finds the operator's Service":             {[]string{operatedService}, cli.ExitOK, "Service monitoring/prometheus-operated:9090."},
		"counts the two of an installation as one": {[]string{operatedService, stack}, cli.ExitOK, "Service monitoring/stack:9090."},
		"finds the chart's server":                 {[]string{chart, prometheusService("metrics", "alerts", chartLabels+"alertmanager", "ports: [{port: 80}]")}, cli.ExitOK, "Service metrics/server:80."},
		"finds that of kube-prometheus":            {[]string{prometheusService("m", "k8s", chartLabels+"prometheus", "ports: [{name: web, port: 9090}]")}, cli.ExitOK, "Service m/k8s:9090."},
		"finds VictoriaMetrics":                    {[]string{named("vmsingle", "{name: http, port: 8429}")}, cli.ExitOK, "Service m/q:8429."},
		"finds a VictoriaMetrics cluster":          {[]string{named("vmselect", "{name: http, port: 8481}")}, cli.ExitOK, "Service m/q:8481/select/0/prometheus."},
		"finds Thanos":                             {[]string{thanos}, cli.ExitOK, "Service m/q:9090."},
		"finds Mimir":                              {[]string{mimir}, cli.ExitOK, "Service m/q:8080/prometheus."},
		"prefers Mimir's gateway":                  {[]string{mimir, gateway("m", "nginx"), gateway("m", "gateway")}, cli.ExitOK, "Service m/gateway:80/prometheus."},
		"prefers the nginx of an older Mimir":      {[]string{mimir, gateway("m", "nginx")}, cli.ExitOK, "Service m/nginx:80/prometheus."},
		"lists two installations of Mimir":         {[]string{mimir, gateway("other", "gateway")}, cli.ExitError, "(m/q:8080/prometheus, other/gateway:80/prometheus)"},
		"prefers Prometheus to Thanos":             {[]string{thanos, stack}, cli.ExitOK, "Service monitoring/stack:9090."},
		"asks for a URL and a token on OpenShift":  {[]string{openShift}, cli.ExitError, "--prometheus-token-file"},
		"lists several":                            {[]string{operatedService, chart}, cli.ExitError, "several Prometheus Services (metrics/server:80, monitoring/prometheus-operated:9090)"},
		"says what to pass without any":            {nil, cli.ExitError, "--prometheus NAMESPACE/SERVICE:PORT"},
	} {
		for _, command := range []string{"recommend", "replay"} {
			t.Run(command+" "+name, func(t *testing.T) {
				useCluster(t, append(tc.services, manifestOf("hpa", "web"), manifestOf("deployment", "web"))...)
				_, errs, code := run(t, "", append([]string{command, "hpa/web"}, lastHour...)...)
				assert.Equal(t, tc.code, code)
				assert.Contains(t, errs, tc.want)
			})
		}
	}
}

func TestMisleadingInput(t *testing.T) {
	const queue = `{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: worker, namespace: shop}, spec: {scaleTargetRef: {name: worker},
  minReplicaCount: 1, triggers: [{type: redis, metadata: {address: "redis.shop:6379", listName: jobs, listLength: "10"}}]}}`
	load := filepath.Join(t.TempDir(), "load.csv")
	require.NoError(t, os.WriteFile(load, []byte("2026-11-02T00:00:00Z,30\n2026-11-02T00:01:00Z,40\n"), 0o600))
	for name, tc := range map[string]struct {
		manifest, args string
		code           int
		want           string
	}{
		"handover of an AutoScaler":     {manifestOf("autoscaler", "web"), "handover -f - autoscaler/web", cli.ExitError, "is already an AutoScaler"},
		"handover in another namespace": {manifestOf("hpa", "web"), "handover -f - -n blog", cli.ExitOK, "warning: hpa/web stays in namespace shop"},
		"replay of a queue's length":    {queue, "replay -f - -o verdict --load " + load, cli.ExitOK, "the queue length is replayed as recorded"},
	} {
		t.Run(name, func(t *testing.T) {
			_, errs, code := run(t, tc.manifest, strings.Fields(tc.args)...)
			assert.Equal(t, tc.code, code)
			assert.Contains(t, errs, tc.want)
		})
	}
}
