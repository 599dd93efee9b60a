//go:build integration

package recommend

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/backfill"
	testcluster "example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/crds"
)

const (
	checkoutRoot = "../../../../.."
	waitTimeout  = time.Minute
	waitInterval = 100 * time.Millisecond
	// meanLoad is in cores. It takes 4 pods that request half a core, at a target of 50%.
	meanLoad = 1.0
	startup  = 45 * time.Second
)

// dailyPeak is the end of every history. They last whole days, so they also begin at the peak, where rates that
// start too low distort a replay the most.
var dailyPeak = time.Date(2026, 11, 12, 6, 0, 0, 0, time.UTC)

// stranger is a cluster in which the operator has never been installed, with a Prometheus.
type stranger struct {
	kubeconfig, prometheus string
	admin                  client.Client
	now                    time.Time
}

func startStranger(t *testing.T) *stranger {
	t.Helper()
	running, err := testcluster.Start(t.Context(), testcluster.Options{Dir: filepath.Join(t.TempDir(), "cluster")})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, running.Stop()) })
	s := &stranger{kubeconfig: running.Kubeconfig(), prometheus: backfill.Start(t), now: dailyPeak}
	s.admin, err = client.New(running.Config(), client.Options{Scheme: env.Scheme})
	require.NoError(t, err)

	// The reader has exactly the permissions that the manual lists.
	page, err := os.ReadFile(filepath.Join(checkoutRoot, "docs", "reference", "recommend-and-replay.md"))
	require.NoError(t, err)
	roles := regexp.MustCompile("(?s)```yaml\n(apiVersion: rbac.*?)```").FindSubmatch(page)
	require.NotNil(t, roles)
	s.apply(t, `---
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: monitoring}}
---
`+string(roles[1])+binding("ClusterRole", "", "autoscaler-recommend", "reader")+binding("Role", "monitoring", "autoscaler-recommend", "reader")+`---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: hpas, namespace: shop}, rules: [{apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [get]}]}
`+binding("Role", "shop", "hpas", "tenant"))
	return s
}

func binding(kind, namespace, role, user string) string {
	return fmt.Sprintf(`---
{apiVersion: rbac.authorization.k8s.io/v1, kind: %[1]sBinding, metadata: {name: %[3]s, namespace: %[2]q},
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %[1]s, name: %[3]s}, subjects: [{kind: User, name: %[4]s}]}
`, kind, namespace, role, user)
}

// apply rejects unknown fields, and waits until the API server serves a new kind.
func (s *stranger) apply(t *testing.T, manifests string, options ...client.ApplyOption) {
	t.Helper()
	options = append(options, client.FieldOwner("test"), client.ForceOwnership)
	for decoder := yaml.NewYAMLToJSONDecoder(strings.NewReader(manifests)); ; {
		u := &unstructured.Unstructured{}
		err := decoder.Decode(u)
		if errors.Is(err, io.EOF) {
			return
		}
		require.NoError(t, err)
		if u.Object == nil {
			continue
		}
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			assert.NoError(c, s.admin.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(u.DeepCopy()), options...))
		}, waitTimeout, waitInterval)
	}
}

func podTemplate(t *testing.T, name, requests string) (template *corev1.PodTemplateSpec, text string) {
	t.Helper()
	text = fmt.Sprintf("{metadata: {labels: {app: %s}}, spec: {containers: [{name: main, image: app, resources: {requests: {%s}}}]}}", name, requests)
	require.NoError(t, yaml.Unmarshal([]byte(text), &template))
	return template, text
}

// deploy creates a workload with one pod.
func (s *stranger) deploy(t *testing.T, kind, name, requests string) {
	t.Helper()
	template, text := podTemplate(t, name, requests)
	s.apply(t, fmt.Sprintf("{apiVersion: apps/v1, kind: %s, metadata: {name: %[2]s, namespace: shop}, spec: {selector: {matchLabels: {app: %[2]s}}, template: %s}}", kind, name, text))
	_, err := backfill.CreateReadyPod(t.Context(), s.admin, client.ObjectKey{Namespace: "shop", Name: name}, template, startup)
	require.NoError(t, err)
}

// runJob creates a large pod that starts slowly, and has the labels of a workload but belongs to a Job.
func (s *stranger) runJob(t *testing.T, workload string) {
	t.Helper()
	template, _ := podTemplate(t, workload, "cpu: 4")
	pod, err := backfill.CreateReadyPod(t.Context(), s.admin, client.ObjectKey{Namespace: "shop", Name: workload + "-migration"}, template, 10*startup)
	require.NoError(t, err)
	pod.OwnerReferences = []metav1.OwnerReference{{APIVersion: "batch/v1", Kind: "Job", Name: "migration", UID: "migration", Controller: new(true)}}
	require.NoError(t, s.admin.Update(t.Context(), pod))
}

// record gives a workload some days of history. By default it has a daily load and requests half a core.
func (s *stranger) record(t *testing.T, days int, w backfill.Workload) {
	t.Helper()
	w.Namespace, w.From, w.To = "shop", s.now.Add(-time.Duration(days)*day), s.now
	w.Utilization = cmp.Or(w.Utilization, 0.5)
	if w.Request == nil {
		w.Request = backfill.Constant(0.5)
	}
	if w.Load == nil {
		w.Load = backfill.DailyLoad(meanLoad)
	}
	require.NoError(t, backfill.Write(t.Context(), s.prometheus, w.Series()))
}

// as returns the arguments for a user, or for the administrator if that is empty.
func (s *stranger) as(user string, args ...string) []string {
	return append([]string{"--kubeconfig", s.kubeconfig, "--as", user, "--prometheus", s.prometheus, "--to", s.now.Format(time.RFC3339)}, args...)
}

// requireChange checks that the history was read completely, and that the API server accepts the manifests.
func (s *stranger) requireChange(t *testing.T, w *result.Workload) *result.Replay {
	t.Helper()
	require.Equal(t, result.Change, w.Outcome, w.Reason)
	r := w.Replay
	// Whole replicas and the scale-down window add to the four that the load needs on average.
	assert.InDelta(t, 4.5, r.Current.Test.Replicas, 0.5)
	assert.InDelta(t, 4.5, w.Recorded.Replicas, 0.5)
	assert.InDelta(t, 4.5, r.Current.Training.Replicas, 0.5)
	assert.Less(t, r.Recommended.Test.Replicas, r.Current.Test.Replicas)
	s.apply(t, r.Recommended.Manifest, client.DryRunAll)
	return r
}

const protectedBudget = `---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: protected, namespace: shop}, spec: {minAvailable: 5, selector: {matchLabels: {app: protected}}}}
`

func TestCluster(t *testing.T) {
	s := startStranger(t)
	for _, name := range []string{"web", "web-api", "young", "overridden", "idle", "protected"} {
		s.deploy(t, "Deployment", name, "cpu: 500m")
	}
	s.runJob(t, "web")
	s.deploy(t, "Deployment", "unrequested", "memory: 1Gi")
	s.deploy(t, "StatefulSet", "db", "cpu: 500m")
	const containerMetric = "{type: ContainerResource, containerResource: {name: cpu, container: main, target: {type: AverageValue, averageValue: 250m}}}"
	s.apply(t, hpaWith("web", cpuMetric)+hpaWith("young", cpuMetric)+hpaWith("unrequested", cpuMetric)+hpaWith("orphan", cpuMetric)+hpaWith("overridden", cpuMetric)+
		strings.Replace(hpaWith("idle", cpuMetric), "minReplicas: 2", "minReplicas: 8", 1)+
		strings.Replace(hpaWith("protected", cpuMetric), "minReplicas: 2", "minReplicas: 8", 1)+protectedBudget+
		strings.Replace(hpaWith("db", containerMetric), "kind: Deployment", "kind: StatefulSet", 1))
	s.record(t, 10, backfill.Workload{
		Name: "web",
		Request: func(at time.Time) float64 {
			if s.now.Sub(at) > 9*day {
				return 1
			}
			return 0.5
		},
		Load: func(at time.Time) float64 {
			if age := s.now.Sub(at); age > 4*day && age <= 5*day {
				return math.NaN()
			}
			return backfill.DailyLoad(meanLoad)(at)
		},
	})
	s.record(t, 8, backfill.Workload{Name: "web-api"})
	s.record(t, 8, backfill.Workload{Name: "db", Kind: "StatefulSet"})
	s.record(t, 2, backfill.Workload{Name: "young"})
	s.record(t, 2, backfill.Workload{Name: "overridden", Utilization: 0.25})
	s.record(t, 1, backfill.Workload{Name: "idle", Load: backfill.Constant(0.25), Utilization: 0.0625})
	s.record(t, 8, backfill.Workload{Name: "protected", Load: backfill.Constant(0.25), Utilization: 0.0625})

	t.Run("without any CRD", func(t *testing.T) {
		fleet := runJSON(t, cli.ExitOK, s.as("reader", "-A")...)
		confirmed := func(t *testing.T, name string) *result.Workload {
			t.Helper()
			proposal := named(t, fleet, name).Proposal
			require.NotNil(t, proposal)
			return &runJSON(t, cli.ExitOK, s.as("reader", "-n", "shop", name, "--autoscalers=false", "--capacity", proposal.Capacities[0])...).Workloads[0]
		}
		t.Run("reads ten days with rollouts, a gap and a changed request, and ignores the pod of a Job", func(t *testing.T) {
			r := s.requireChange(t, confirmed(t, "hpa/web"))
			assert.WithinDuration(t, s.now.Add(-10*day), r.Training.From, 2*time.Minute)
			assert.Equal(t, startup.Seconds(), r.ReadyAfterSeconds)
			assert.Equal(t, 0.5, r.CoresPerReplica)
			require.Len(t, r.Warnings, 1)
			assert.Contains(t, r.Warnings[0], "The history has gaps")
		})
		t.Run("reads one container of a StatefulSet, in cores", func(t *testing.T) { s.requireChange(t, confirmed(t, "hpa/db")) })
		t.Run("names an idle minimum after one day, but proposes no lower one yet", func(t *testing.T) {
			w := named(t, fleet, "hpa/idle")
			require.Len(t, w.Findings, 1)
			assert.InDelta(t, 3.75, w.Findings[0].IdleCores, 0.05)
			assert.Contains(t, w.Findings[0].Message, "only with a whole week of history")
			assert.Nil(t, w.LowerMinimum)
		})
		t.Run("proposes a lower minimum that leaves room for a PodDisruptionBudget", func(t *testing.T) {
			proposal := named(t, fleet, "hpa/protected").LowerMinimum
			require.NotNil(t, proposal)
			assert.EqualValues(t, 6, proposal.To)
		})
		t.Run("names the cluster and the period", func(t *testing.T) {
			assert.NotEmpty(t, fleet.Run.Cluster)
			assert.WithinDuration(t, s.now, fleet.Run.Period.To, 10*time.Minute)
		})
		for name, want := range map[string]string{"hpa/overridden": "replicas ran on average", "hpa/young": "known for 2 days", "hpa/unrequested": "Set the request", "hpa/orphan": "does not exist"} {
			t.Run("gives the reason for "+name, func(t *testing.T) { assert.Contains(t, named(t, fleet, name).Reason, want) })
		}
	})
	t.Run("names the permission that is missing", func(t *testing.T) {
		o := run(t, s.as("tenant", "-A")...)
		assert.Equal(t, cli.ExitError, o.code)
		assert.Contains(t, o.err, "RBAC does not allow you to list horizontalpodautoscalers.autoscaling in all namespaces")
	})
	t.Run("makes do with the HPA alone, if it is told what a pod can handle", func(t *testing.T) {
		s.apply(t, hpaWith("web-api", cpuMetric))
		r := s.requireChange(t, &runJSON(t, cli.ExitOK, s.as("tenant", "-n", "shop", "web-api", "--capacity", "100%")...).Workloads[0])
		assert.Zero(t, r.CoresPerReplica)
		assert.Contains(t, r.Warnings[0], "RBAC does not allow you to get deployments.apps")
	})
	t.Run("through the API server", s.testProxy)
	t.Run("with CRDs", s.testCustomKinds)
}

func (s *stranger) testProxy(t *testing.T) {
	s.apply(t, "{apiVersion: v1, kind: Service, metadata: {name: prometheus-operated, namespace: monitoring}, spec: {clusterIP: None, ports: [{name: web, port: 9090}]}}")
	young := func(user, address string) output {
		return run(t, s.as(user, "-n", "shop", "hpa/young", "--prometheus", address, "--prometheus-header", "X-Scope-OrgID: shop")...)
	}
	for name, tc := range map[string]struct{ user, address, want string }{
		"names a missing permission":  {"tenant", "monitoring/prometheus-operated:9090", "RBAC does not allow you to get services/proxy in namespace monitoring"},
		"names a missing Service":     {"", "monitoring/typo:9090", `services "typo" not found`},
		"names a wrong port":          {"", "monitoring/prometheus-operated:80", "no service port 80"},
		"says that no pod is running": {"reader", "monitoring/prometheus-operated:9090", "no endpoints available"},
	} {
		t.Run(name, func(t *testing.T) {
			o := young(tc.user, tc.address)
			assert.Equal(t, cli.ExitError, o.code)
			assert.Contains(t, o.err, tc.want)
		})
	}
	t.Run("reads the history with a path and a header", func(t *testing.T) {
		s.publishPrometheus(t)
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			o := young("reader", "monitoring/prometheus-operated:9090/prefix")
			assert.Contains(c, o.out, "The load is known for 2 days", o.err)
		}, waitTimeout, waitInterval)
	})
}

// publishPrometheus gives the Service a pod. The API server forwards nothing to the loopback interface, so that
// pod is a gateway on another address of this machine, which accepts only range queries.
func (s *stranger) publishPrometheus(t *testing.T) {
	t.Helper()
	upstream, err := url.Parse(s.prometheus)
	require.NoError(t, err)
	forward := http.StripPrefix("/prefix", httputil.NewSingleHostReverseProxy(upstream))
	gateway := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet || r.URL.Path != "/prefix/api/v1/query_range" || r.Header.Get("X-Scope-OrgID") != "shop" {
			http.Error(w, "not a query of the tenant", http.StatusBadRequest)
			return
		}
		forward.ServeHTTP(w, r)
	}))
	require.NoError(t, gateway.Listener.Close())
	ip := ownAddress(t)
	gateway.Listener, err = net.Listen("tcp", net.JoinHostPort(ip, "0"))
	require.NoError(t, err)
	gateway.Start()
	t.Cleanup(gateway.Close)

	template, _ := podTemplate(t, "prometheus", "")
	pod, err := backfill.CreateReadyPod(t.Context(), s.admin, client.ObjectKey{Namespace: "monitoring", Name: "prometheus"}, template, 0)
	require.NoError(t, err)
	pod.Status.PodIP, pod.Status.PodIPs = ip, []corev1.PodIP{{IP: ip}}
	require.NoError(t, s.admin.Status().Update(t.Context(), pod))
	// Older API servers read the Endpoints, and newer ones the EndpointSlice.
	s.apply(t, fmt.Sprintf(`---
{apiVersion: v1, kind: Endpoints, metadata: {name: prometheus-operated, namespace: monitoring}, subsets: [{addresses: [{ip: %[1]s, %[3]s}], ports: [{name: web, port: %[2]d}]}]}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: prometheus-operated, namespace: monitoring, labels: {kubernetes.io/service-name: prometheus-operated}},
 addressType: IPv4, endpoints: [{addresses: [%[1]s], %[3]s}], ports: [{name: web, port: %[2]d}]}
`, ip, gateway.Listener.Addr().(*net.TCPAddr).Port, "targetRef: {kind: Pod, namespace: monitoring, name: prometheus}"))
}

func ownAddress(t *testing.T) string {
	t.Helper()
	addresses, err := net.InterfaceAddrs()
	require.NoError(t, err)
	for _, address := range addresses {
		if network, ok := address.(*net.IPNet); ok && network.IP.To4() != nil && network.IP.IsGlobalUnicast() {
			return network.IP.String()
		}
	}
	t.Skip("this machine has no IPv4 address but loopback")
	return ""
}

// cacheKind has a scale subresource, and neither a selector nor a pod template in its spec.
const cacheKind = `---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: caches.example.com}, spec: {
 group: example.com, scope: Namespaced, names: {kind: Cache, plural: caches}, versions: [{name: v1, served: true, storage: true,
  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}},
  subresources: {scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.selector}}}]}}
---
{apiVersion: example.com/v1, kind: Cache, metadata: {name: cache, namespace: shop}, spec: {size: 1}, status: {selector: app=cache}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: caches, namespace: shop}, rules: [{apiGroups: [example.com], resources: [caches, caches/scale], verbs: [get]}]}
`

func (s *stranger) testCustomKinds(t *testing.T) {
	keda, err := crds.ScaledObject(t.Context())
	require.NoError(t, err)
	require.NoError(t, s.admin.Create(t.Context(), keda))
	for _, kind := range []string{"autoscalers", "metricprofiles"} {
		crd, err := os.ReadFile(filepath.Join(checkoutRoot, "config", "crd", "autoscale.example.com_"+kind+".yaml"))
		require.NoError(t, err)
		s.apply(t, string(crd))
	}
	s.apply(t, cacheKind+binding("Role", "shop", "caches", "reader"))
	template, _ := podTemplate(t, "cache", "cpu: 500m")
	_, err = backfill.CreateReadyPod(t.Context(), s.admin, client.ObjectKey{Namespace: "shop", Name: "cache"}, template, startup)
	require.NoError(t, err)
	s.record(t, 8, backfill.Workload{Name: "cache", Kind: "Cache"})
	s.apply(t, strings.Replace(scaledObjectWith("cache", cpuTrigger), "scaleTargetRef: {", "scaleTargetRef: {apiVersion: example.com/v1, kind: Cache, ", 1)+`---
{apiVersion: autoscale.example.com/v1alpha1, kind: MetricProfile, metadata: {name: busy}, spec: {endpoint: main, semantics: Total, allowedNamespaces: [shop],
 query: 'sum(irate(container_cpu_usage_seconds_total{namespace=$namespace, pod=~"db-.*"}[3m]) and on (pod) kube_pod_owner{namespace=$namespace})'}}
`+autoScalerWith("web-api", "{name: busy, metricProfileRef: busy, targetPerReplica: 250m}")+autoScalerWith("young", "{name: m, metricProfileRef: missing, targetPerReplica: 1}"))

	t.Run("reads a ScaledObject for a custom resource", func(t *testing.T) {
		r := s.requireChange(t, &runJSON(t, cli.ExitOK, s.as("reader", "-n", "shop", "so/cache", tested)...).Workloads[0])
		assert.Equal(t, startup.Seconds(), r.ReadyAfterSeconds)
	})
	t.Run("reads AutoScalers with their own profiles", func(t *testing.T) {
		s.requireChange(t, &runJSON(t, cli.ExitOK, s.as("reader", "-n", "shop", "autoscaler", "web-api", "--capacity", "500m")...).Workloads[0])
		o := run(t, s.as("reader", "-n", "shop", "autoscaler/young")...)
		assert.Equal(t, cli.ExitError, o.code)
		assert.Contains(t, o.err, `there is no MetricProfile "missing"`)
	})
}
