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

	"example.com/platform/autoscale-operator/scaling/prometheus"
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
	name, namespace, deployment string
	// revision is the ReplicaSet's name suffix.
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
	replicaSet := p.deployment + "-" + p.revision
	bit := map[bool]float64{true: 1}
	ready := p.constant(bit[!p.unready])
	if p.failedAt > 0 {
		ready = fmt.Sprintf("_x%d 1x%d 0x%d", p.from, p.failedAt-p.from-1, scrapes-p.failedAt)
	}
	all := []series{
		{`kube_pod_owner{owner_kind="ReplicaSet", owner_is_controller="true", owner_name="` + replicaSet + `", ` + state + `}`, p.constant(1)},
		{`kube_replicaset_owner{owner_kind="Deployment", owner_name="` + p.deployment + `", replicaset="` + replicaSet + `", namespace="` + p.namespace + `", instance="10.0.0.9:8080"}`, "1x20"},
		{`kube_pod_status_phase{phase="Running", ` + state + `}`, p.constant(1)},
		{`kube_pod_status_phase{phase="Pending", ` + state + `}`, p.constant(0)},
		{`kube_pod_status_ready{condition="true", ` + state + `}`, ready},
		{`kube_pod_status_ready{condition="false", ` + state + `}`, p.constant(bit[p.unready])},
		{`kube_pod_start_time{` + state + `}`, p.constant(float64(p.from * scrapeTime))},
		{`up{` + labels + `, job="web", instance="` + p.name + `:8080", endpoint="metrics", service="web"}`, p.constant(bit[!p.unscraped])},
		// A second port without a listener.
		{`up{` + labels + `, job="debug", instance="` + p.name + `:6060", endpoint="debug", service="debug"}`, p.constant(0)},
	}
	for container, share := range map[string]float64{"app": 1, "proxy": 0.1, "": 1.1} {
		in := labels + `, container="` + container + `"`
		if !p.unscraped {
			kubelet := in + `, job="kubelet", metrics_path="/metrics/cadvisor", instance="10.0.0.1:10250", node="node-1"`
			all = append(all,
				series{`container_cpu_usage_seconds_total{cpu="total", ` + kubelet + `}`, p.counter(p.cores * share)},
				series{`container_memory_working_set_bytes{` + kubelet + `}`, p.constant(p.megabytes * share * 1e6)})
		}
		if container == "" {
			continue
		}
		if !p.unrequested {
			resource := `kube_pod_container_resource_requests{container="` + container + `", ` + state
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
		p := pod{name: name, namespace: "production", deployment: "web", revision: "7d9c", cores: 0.6, megabytes: 500, requests: 40}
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
				web("a", unchanged), web("other", func(p *pod) { p.deployment = "web-api" }), web("another", func(p *pod) { p.deployment = "we" }),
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
			evaluate(t, all, tc.want)
			t.Run("with each series twice", func(t *testing.T) { evaluate(t, withDuplicates(all), tc.want) })
		})
	}
}

// none marks a query that must return an empty result.
var none = math.NaN()

// evaluate checks the query results with promtool.
func evaluate(t *testing.T, all []series, want map[string]float64) {
	t.Helper()
	type sample struct {
		Labels string  `json:"labels"`
		Value  float64 `json:"value"`
	}
	type exprTest struct {
		Expr     string   `json:"expr"`
		EvalTime string   `json:"eval_time"`
		Samples  []sample `json:"exp_samples"`
	}
	profiles := metricProfiles(t, chart.Release{})
	var exprTests []exprTest
	for name, value := range want {
		profile, health := strings.CutSuffix(name, " health")
		template := profiles[profile].Spec.Query
		if health {
			template = profiles[profile].Spec.Freshness.Query
		}
		expr, err := prometheus.Render(template, prometheus.Vars{Namespace: "production", Target: "web", Parameters: map[string]string{"metric": "http_requests_total"}})
		require.NoError(t, err)
		q := exprTest{Expr: "round(" + expr + ", 0.001)", EvalTime: "10m"}
		if !math.IsNaN(value) {
			q.Samples = []sample{{"{}", value}}
		}
		exprTests = append(exprTests, q)
	}
	all = slices.Clone(all)
	slices.SortFunc(all, func(a, b series) int { return strings.Compare(a.Series, b.Series) })
	all = slices.Compact(all) // pods share a ReplicaSet
	file := filepath.Join(t.TempDir(), "test.json")
	text, err := json.Marshal(map[string]any{"tests": []any{map[string]any{
		"interval": fmt.Sprint(scrapeTime, "s"), "input_series": all, "promql_expr_test": exprTests,
	}}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, text, 0o600))
	tools, err := binaries.Build(t.Context(), os.Stderr, binaries.Promtool)
	require.NoError(t, err)
	output, err := exec.CommandContext(t.Context(), tools.Path(binaries.Promtool), "test", "rules", file).CombinedOutput()
	assert.NoError(t, err, string(output))
}
