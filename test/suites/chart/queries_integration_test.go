//go:build integration

package chart

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/chart"
)

// The queries run after ten minutes of scrapes at 30 s intervals.
const (
	scrapes    = 20
	scrapeTime = 30
)

// pod describes a pod with two containers.
type pod struct {
	name, namespace, workload string
	// kind is the workload's. It defaults to Deployment.
	kind string
	// revision is the ReplicaSet's name suffix. Without it, the workload owns the pod directly.
	revision string
	// cores, megabytes and requests (per second) are the load of its first container; the
	// second one uses a tenth.
	cores, megabytes, requests float64
	// from and to are the first and last scrape. to is 0 if the pod still exists.
	from, to int
	// failedAt is the scrape at which a ready pod becomes unready.
	failedAt int
	// An unscraped pod has no kubelet or application metrics. An unrequested pod has no resource
	// requests.
	unready, unscraped, unrequested bool
	// nativeSidecar makes the second container an init container that keeps running. With
	// unrequestedSidecar, it has no requests.
	nativeSidecar, unrequestedSidecar bool
}

// series is a promtool input series.
type series struct {
	Series string `json:"series"`
	Values string `json:"values"`
}

// constant and counter return series values for the pod's lifetime.
func (p *pod) constant(value float64) string { return p.values(value, 0) }
func (p *pod) counter(perSecond float64) string {
	return p.values(100, perSecond*scrapeTime)
}

func (p *pod) values(first, step float64) string {
	text := fmt.Sprintf("%g+%gx%d", first, step, cmp.Or(p.to, scrapes)-p.from)
	if p.from > 0 {
		text = fmt.Sprintf("_x%d %s", p.from, text)
	}
	if p.to > 0 {
		text += " stale"
	}
	return text
}

// series returns the cAdvisor, kube-state-metrics and ServiceMonitor series that a default
// kube-prometheus-stack collects for the pod.
func (p *pod) series() []series {
	labels := fmt.Sprintf(`namespace=%q, pod=%q`, p.namespace, p.name)
	state := labels + `, uid="1", job="kube-state-metrics", instance="10.0.0.9:8080", endpoint="http"`
	bit := map[bool]float64{true: 1}
	ready := p.constant(bit[!p.unready])
	if p.failedAt > 0 {
		ready = fmt.Sprintf("_x%d 1x%d 0x%d", p.from, p.failedAt-p.from-1, scrapes-p.failedAt)
	}
	all := []series{
		{`kube_pod_status_phase{phase="Running", ` + state + `}`, p.constant(1)},
		{`kube_pod_status_phase{phase="Pending", ` + state + `}`, p.constant(0)},
		{`kube_pod_status_ready{condition="true", ` + state + `}`, ready},
		{`kube_pod_status_ready{condition="false", ` + state + `}`, p.constant(bit[p.unready])},
		{`kube_pod_start_time{` + state + `}`, p.constant(float64(p.from * scrapeTime))},
		{`up{` + labels + `, job="web", instance="` + p.name + `:8080", endpoint="metrics", service="web"}`, p.constant(bit[!p.unscraped])},
		// A second port without a listener.
		{`up{` + labels + `, job="debug", instance="` + p.name + `:6060", endpoint="debug", service="debug"}`, p.constant(0)},
		// An init container that has finished.
		{`kube_pod_init_container_info{container="migrate", ` + state + `}`, p.constant(1)},
		{`kube_pod_init_container_resource_requests{container="migrate", resource="cpu", unit="core", ` + state + `}`, p.constant(8)},
	}
	all = append(all, p.owners(state)...)
	for container, share := range map[string]float64{"app": 1, "proxy": 0.1, "POD": 0.01, "": 1.11} {
		in := labels + `, container="` + container + `"`
		if !p.unscraped {
			kubelet := in + `, job="kubelet", metrics_path="/metrics/cadvisor", instance="10.0.0.1:10250", node="node-1"`
			all = append(all,
				series{`container_cpu_usage_seconds_total{cpu="total", ` + kubelet + `}`, p.counter(p.cores * share)},
				series{`container_memory_working_set_bytes{` + kubelet + `}`, p.constant(p.megabytes * share * 1e6)})
		}
		if container == "" || container == "POD" {
			continue
		}
		family, policy := "kube_pod_container", ""
		if p.nativeSidecar && container == "proxy" {
			family, policy = "kube_pod_init_container", `restart_policy="Always", `
		}
		all = append(all, series{family + `_info{container="` + container + `", ` + policy + state + `}`, p.constant(1)})
		if !p.unrequested && (!p.unrequestedSidecar || container != "proxy") {
			resource := family + `_resource_requests{container="` + container + `", ` + state
			all = append(all, series{resource + `, resource="cpu", unit="core"}`, p.constant(share)}, series{resource + `, resource="memory", unit="byte"}`, p.constant(share * 1e9)})
		}
	}
	if !p.unscraped {
		for code, share := range map[string]float64{"200": 0.75, "500": 0.25} {
			all = append(all, series{`http_requests_total{` + labels + `, container="app", code="` + code + `", job="web", instance="` + p.name + `:8080", endpoint="metrics", service="web"}`, p.counter(p.requests * share)})
		}
	}
	return all
}

// owners returns the series that lead from the pod to its workload. state has the pod's labels.
func (p *pod) owners(state string) []series {
	owner := func(kind, name string) string {
		return fmt.Sprintf(`owner_kind=%q, owner_name=%q, owner_is_controller="true"`, kind, name)
	}
	workload := owner(cmp.Or(p.kind, "Deployment"), p.workload)
	if p.revision == "" {
		return []series{{`kube_pod_owner{` + workload + `, ` + state + `}`, p.constant(1)}}
	}
	replicaSet := p.workload + "-" + p.revision
	return []series{
		{`kube_pod_owner{` + owner("ReplicaSet", replicaSet) + `, ` + state + `}`, p.constant(1)},
		{`kube_replicaset_owner{` + workload + `, replicaset="` + replicaSet + `", namespace="` + p.namespace + `", instance="10.0.0.9:8080"}`, "1x20"},
	}
}

// withDuplicates adds the series of a second kube-state-metrics, a second Service for the kubelets, a
// second one for the pods, and a second Prometheus.
func withDuplicates(all []series) []series {
	again := slices.Clone(all)
	for i := range again {
		again[i].Series = strings.NewReplacer(`instance="10.0.0.9:8080"`, `instance="10.0.0.8:8080"`, `job="kubelet"`, `job="kubelet", service="old-kubelet"`,
			`service="web"`, `service="web-headless"`).Replace(again[i].Series)
	}
	both := slices.Concat(all, again)
	for _, s := range slices.Clone(both) {
		both = append(both, series{strings.Replace(s.Series, "{", `{prometheus_replica="prometheus-1", `, 1), s.Values})
	}
	return both
}

func TestTheQueriesOfTheMetricProfilesOnRealSeries(t *testing.T) {
	web := func(name string, change func(*pod)) pod {
		p := pod{name: name, namespace: "production", workload: "web", revision: "7d9c", cores: 0.6, megabytes: 500, requests: 40}
		change(&p)
		return p
	}
	unchanged := func(*pod) {}
	starting := func(p *pod) { p.from, p.unscraped, p.unready = scrapes, true, true }
	for name, tc := range map[string]struct {
		pods []pod
		// want is keyed by profile. The suffix " health" selects the freshness query.
		want map[string]float64
	}{
		"running": {
			[]pod{web("a", unchanged), web("b", unchanged), web("c", func(p *pod) { p.cores = 0.9 })},
			map[string]float64{"cpu": 210, "cpu-cores": 2.31, "memory": 150, "memory-bytes": 1.65e9, "http-requests": 120, "cpu health": 1, "http-requests health": 1},
		},
		"beside others of the same names": {
			[]pod{
				web("a", unchanged), web("other", func(p *pod) { p.workload = "web-api" }), web("another", func(p *pod) { p.workload = "we" }),
				web("a", func(p *pod) { p.namespace = "staging"; p.cores = 5 }), web("b", func(p *pod) { p.namespace = "staging" }),
			},
			map[string]float64{"cpu": 60, "cpu-cores": 0.66, "memory": 50, "memory-bytes": 0.55e9, "http-requests": 40},
		},
		"in a rollout, with a pod that has ended and one that starts with four cores": {
			[]pod{
				web("old", unchanged), web("ended", func(p *pod) { p.to = scrapes - 1 }), web("new", func(p *pod) { p.revision = "5f6b"; p.from = 14 }),
				web("starting", func(p *pod) { p.revision = "5f6b"; p.from = 16; p.cores = 4; p.requests = 0; p.unready = true }),
			},
			map[string]float64{"cpu": 120, "cpu-cores": 1.32, "memory": 150, "http-requests": 80},
		},
		"right after a scale-up, before the new pods are measured": {
			[]pod{web("a", unchanged), web("b", unchanged), web("c", starting), web("d", starting)},
			map[string]float64{"cpu": 120, "cpu-cores": 1.32, "memory": 100, "http-requests": 80, "cpu health": 1, "memory health": 1, "http-requests health": 1},
		},
		"with a node whose pods are not measured": {
			[]pod{web("a", unchanged), web("b", func(p *pod) { p.unscraped = true })},
			map[string]float64{"cpu": 60, "memory": 50, "http-requests": 40, "cpu health": 0.5, "memory health": 0.5, "http-requests health": 0.5},
		},
		"overloaded, and not ready for that": {
			[]pod{web("a", func(p *pod) { p.cores = 1; p.unready = true }), web("b", func(p *pod) { p.cores = 1; p.unready = true })},
			map[string]float64{"cpu": 200, "cpu-cores": 2.2, "cpu health": 1},
		},
		"overloaded soon after a release": {
			[]pod{web("a", func(p *pod) { p.cores, p.from = 1, 14 }), web("b", func(p *pod) { p.cores, p.from, p.failedAt = 1, 14, 17 })},
			map[string]float64{"cpu": 200, "cpu-cores": 2.2, "cpu health": 1},
		},
		"with a native sidecar": {
			[]pod{web("a", func(p *pod) { p.nativeSidecar = true }), web("b", func(p *pod) { p.nativeSidecar = true })},
			map[string]float64{"cpu": 120, "memory": 100, "cpu-cores": 1.32},
		},
		"with a sidecar that has no requests": {
			[]pod{web("a", func(p *pod) { p.unrequestedSidecar = true })},
			map[string]float64{"cpu": 66, "memory": 55},
		},
		"alongside a Deployment that has no requests": {
			[]pod{web("a", unchanged), web("b", func(p *pod) { p.workload, p.unrequested = "batch", true })},
			map[string]float64{"cpu": 60, "memory": 50},
		},
		"without requests": {
			[]pod{web("a", func(p *pod) { p.unrequested = true })},
			map[string]float64{"cpu": none, "memory": none, "cpu-cores": 0.66, "memory-bytes": 0.55e9},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var all []series
			for i := range tc.pods {
				all = append(all, tc.pods[i].series()...)
			}
			evaluate(t, "Deployment", all, tc.want)
			t.Run("with each series twice", func(t *testing.T) { evaluate(t, "Deployment", withDuplicates(all), tc.want) })
		})
	}
}

func TestQueriesPerKind(t *testing.T) {
	var all []series
	for _, p := range []pod{
		{name: "web-7d9c-a", revision: "7d9c", cores: 0.1, megabytes: 100, requests: 10},
		{name: "web-5f6b-a", kind: "Rollout", revision: "5f6b", cores: 0.2, megabytes: 200, requests: 20},
		{name: "web-0", kind: "StatefulSet", cores: 0.4, megabytes: 400, requests: 40},
		{name: "web-1", kind: "StatefulSet", unscraped: true},
		{name: "web-x2x4z", kind: "CloneSet", cores: 0.8, megabytes: 800, requests: 80},
		{name: "web-db-0", kind: "StatefulSet", workload: "web-db", cores: 5, megabytes: 5000, requests: 500},
		{name: "web-2", kind: "StatefulSet", namespace: "staging", cores: 5, megabytes: 5000, requests: 500},
	} {
		p.namespace, p.workload = cmp.Or(p.namespace, "production"), cmp.Or(p.workload, "web")
		all = append(all, p.series()...)
	}
	for kind, want := range map[string]struct{ percent, health float64 }{
		"Deployment": {10, 1}, "Rollout": {20, 1}, "StatefulSet": {40, 0.5}, "CloneSet": {80, 1}, "Cache": {none, none},
	} {
		t.Run("a "+kind+" is not mixed up with other workloads of its name", func(t *testing.T) {
			evaluate(t, kind, withDuplicates(all), map[string]float64{
				"cpu": want.percent, "memory": want.percent, "http-requests": want.percent,
				"cpu-cores": want.percent * 11 / 1000, "memory-bytes": want.percent * 11e6,
				"cpu health": want.health, "memory health": want.health, "http-requests health": want.health,
			})
		})
	}
}

// cadvisor returns the series of one run of a container in pod a. Like the real ones, they end
// without a stale marker unless end says otherwise.
func cadvisor(container, id string, cores, megabytes float64, from, to int, end string) []series {
	labels := fmt.Sprintf(`{namespace="production", pod="a", container=%q, id=%q, job="kubelet"}`, container, id)
	values := func(first, step float64) string {
		return strings.TrimPrefix(fmt.Sprintf("_x%d %g+%gx%d %s", from, first, step, to-from, end), "_x0 ")
	}
	return []series{
		{"container_cpu_usage_seconds_total" + labels, values(0, cores*scrapeTime)},
		{"container_memory_working_set_bytes" + labels, values(megabytes*1e6, 0)},
	}
}

func TestPerPodQueries(t *testing.T) {
	web := pod{name: "a", namespace: "production", workload: "web", revision: "7d9c", cores: 0.6, megabytes: 500, requests: 40}
	staging, ended := web, web
	staging.namespace, staging.name = "staging", "b"
	ended.to = scrapes - 1
	proxy := cadvisor("proxy", "p", 0.1, 50, 0, scrapes, "")
	for name, tc := range map[string]struct {
		series               []series
		cores, bytes, perSec float64
	}{
		"add up a pod's containers, but not the sandbox": {slices.Concat(web.series(), staging.series()), 0.66, 550e6, 40},
		"leave out a pod that has just ended":            {ended.series(), none, none, none},
		"keep a pod that has missed two scrapes":         {cadvisor("app", "1", 1, 500, 0, scrapes-2, ""), 1, 500e6, none},
		"count only the new run of a restarted container": {
			slices.Concat(proxy, cadvisor("app", "1", 2, 900, 0, scrapes-2, ""), cadvisor("app", "2", 0.5, 100, scrapes-1, scrapes, "")), 0.6, 150e6, none,
		},
		"have no CPU for a pod until each container has a rate": {
			slices.Concat(proxy, cadvisor("app", "1", 2, 900, 0, scrapes-1, ""), cadvisor("app", "2", 0.5, 100, scrapes, scrapes, "")), none, 150e6, none,
		},
		"leave out a container that has crashed":        {slices.Concat(proxy, cadvisor("app", "1", 2, 900, 0, scrapes-1, "stale")), 0.1, 50e6, none},
		"leave out an init container that has finished": {slices.Concat(proxy, cadvisor("migrate", "1", 4, 900, 0, scrapes-2, "")), 0.1, 50e6, none},
	} {
		t.Run(name, func(t *testing.T) {
			profiles := metricProfiles(t, chart.Set(withProfiles))
			var tests []exprTest
			for profile, want := range map[string]float64{
				"cpu": tc.cores, "cpu-cores": tc.cores, "memory": tc.bytes, "memory-bytes": tc.bytes, "http-requests": tc.perSec,
			} {
				tests = append(tests, expect("sum without (autoscale_sample_time) ("+renderFor(t, "Deployment", profiles[profile].Spec.PerPod.Query)+")", `{pod="a"}`, want))
			}
			promtool(t, tc.series, tests)
			t.Run("with each series twice", func(t *testing.T) { promtool(t, withDuplicates(tc.series), tests) })
		})
	}
	t.Run("date a pod whose kubelet has gone silent, or whose clock is behind", func(t *testing.T) {
		profiles := metricProfiles(t, chart.Set(withProfiles))
		var tests []exprTest
		for profile, want := range map[string]float64{"cpu": 1, "cpu-cores": 1, "memory": 500e6, "memory-bytes": 500e6} {
			tests = append(tests, expect(renderFor(t, "Deployment", profiles[profile].Spec.PerPod.Query), `{pod="a", autoscale_sample_time="480"}`, want))
		}
		promtool(t, cadvisor("app", "1", 1, 500, 0, scrapes-4, ""), tests)
	})
}

// none marks a query that must return an empty result.
var none = math.NaN()

// exprTest is a promtool test of one query.
type exprTest struct {
	Expr     string   `json:"expr"`
	EvalTime string   `json:"eval_time"`
	Samples  []sample `json:"exp_samples"`
}

type sample struct {
	Labels string  `json:"labels"`
	Value  float64 `json:"value"`
}

// expect returns a test for a result with one series, or with none.
func expect(expr, labels string, value float64) exprTest {
	test := exprTest{Expr: "round(" + expr + ", 0.001)", EvalTime: "10m"}
	if !math.IsNaN(value) {
		test.Samples = []sample{{labels, value}}
	}
	return test
}

// evaluate checks the results of the totals and the freshness queries.
func evaluate(t *testing.T, kind string, all []series, want map[string]float64) {
	t.Helper()
	profiles := metricProfiles(t, chart.Set(withProfiles))
	var tests []exprTest
	for name, value := range want {
		profile, health := strings.CutSuffix(name, " health")
		template := profiles[profile].Spec.Query
		if health {
			template = profiles[profile].Spec.Freshness.Query
		}
		tests = append(tests, expect(renderFor(t, kind, template), "{}", value))
	}
	promtool(t, all, tests)
}

func promtool(t *testing.T, all []series, exprTests []exprTest) {
	t.Helper()
	promtoolWithStep(t, scrapeTime, all, exprTests)
}

// promtoolWithStep runs the tests on series whose values are the given number of seconds apart.
func promtoolWithStep(t *testing.T, step int, all []series, exprTests []exprTest) {
	t.Helper()
	all = slices.Clone(all)
	slices.SortFunc(all, func(a, b series) int { return strings.Compare(a.Series, b.Series) })
	all = slices.Compact(all) // pods share a ReplicaSet
	file := filepath.Join(t.TempDir(), "test.json")
	text, err := json.Marshal(map[string]any{"tests": []any{map[string]any{
		"interval": fmt.Sprint(step, "s"), "input_series": all, "promql_expr_test": exprTests,
	}}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, text, 0o600))
	tools, err := binaries.Build(t.Context(), os.Stderr, binaries.Promtool)
	require.NoError(t, err)
	output, err := exec.CommandContext(t.Context(), tools.Path(binaries.Promtool), "test", "rules", file).CombinedOutput()
	assert.NoError(t, err, string(output))
}
