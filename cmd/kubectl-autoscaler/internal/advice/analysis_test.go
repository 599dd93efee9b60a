package advice

import (
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/installation"
	"example.com/platform/autoscale-operator/replay/simulate"
)

const (
	cpuAt50    = "{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}"
	memoryAt80 = "{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 80}}}"
	guaranteed = "{name: app, resources: {limits: {cpu: 1, memory: 1Gi}}}"
)

func hpaWith(minimum int, metrics string) string {
	return fmt.Sprintf(`{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: shop},
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: %d, maxReplicas: 40, metrics: [%s]}}`, minimum, metrics)
}

// newAnalysis has an autoscaler whose history is to come from Prometheus, and the containers of its pods.
func newAnalysis(t *testing.T, manifest, containers string) *analysis {
	t.Helper()
	an := &analysis{result: &result.Workload{}, recorded: &history.Pods{}}
	an.Endpoint, an.Source = "main", history.Source{Prometheus: "http://prometheus", Step: history.LevelPeriod}
	installed, err := installation.Read("")
	require.NoError(t, err)
	an.ChartProfiles, err = installed.ChartProfiles()
	require.NoError(t, err)
	an.autoscaler, err = an.readAutoscaler(t.Context(), input.Object{Unstructured: object(t, manifest)})
	require.NoError(t, err)
	an.pods = podsFromTemplate(object(t, "{kind: Deployment, spec: {template: {spec: {containers: ["+containers+"]}}}}"))
	an.readMetrics()
	return an
}

// record adds a day in which so many pods with one core each ran at a level of CPU and of memory, in percent.
func (an *analysis) record(replicas, cpu, memory float64) *analysis {
	return an.recordFor(day, replicas, cpu, memory)
}

func (an *analysis) recordFor(length time.Duration, replicas, cpu, memory float64) *analysis {
	an.workload.Start, an.workload.Step = time.Date(2026, 11, 2, 0, 0, 0, 0, time.UTC), history.LevelPeriod
	for since := time.Duration(0); since < length; since += history.LevelPeriod {
		at, use := an.workload.Start.Add(time.Duration(len(an.recorded.Levels))*history.LevelPeriod), history.Use{Mean: cpu / 100, Busiest: cpu / 100}
		an.recorded.Replicas = append(an.recorded.Replicas, history.Point{At: at, Value: replicas})
		an.recorded.Levels = append(an.recorded.Levels, history.Level{At: at, Measured: int(replicas), Pod: use, Containers: map[string]history.Use{"app": use}})
		for i := range an.metrics {
			an.metrics[i].load = append(an.metrics[i].load, simulate.Load{Value: replicas * []float64{cpu, memory}[i]})
		}
	}
	an.recorded.Serving = an.recorded.Replicas
	return an
}

func kinds(findings []result.Finding) []result.FindingKind {
	var all []result.FindingKind
	for _, f := range findings {
		all = append(all, f.Kind)
	}
	return all
}

func TestFindings(t *testing.T) {
	const tooShort = "a result needs 7 days"
	for name, tc := range map[string]struct {
		an     *analysis
		want   result.FindingKind
		text   string
		reason string
	}{
		"an idle minimum": {
			newAnalysis(t, hpaWith(12, cpuAt50), guaranteed).record(12, 5, 0),
			result.AtMinimum, "request 12 cores and use 0.6, but CPU alone does not show whether they could handle more.", tooShort,
		},
		"a single idle core": {
			newAnalysis(t, hpaWith(4, cpuAt50), "{name: app, resources: {requests: {cpu: 250m}}}").record(4, 0, 0),
			result.AtMinimum, "request 1 core and use 0,", tooShort,
		},
		"a maximum": {newAnalysis(t, hpaWith(2, cpuAt50), guaranteed).record(40, 70, 0), result.AtMaximum, "maximum of 40 replicas 100% of the time", tooShort},
		"a constant heap": {
			newAnalysis(t, hpaWith(2, cpuAt50+","+memoryAt80), guaranteed).record(10, 20, 75),
			result.HeldByMemory, "uses 75% at a target of 80%", "Memory holds the count",
		},
		"a limit within the tolerance": {
			newAnalysis(t, hpaWith(2, cpuAt50), "{name: app, resources: {limits: {cpu: 1}}}, {name: proxy, resources: {requests: {cpu: 900m}}}").record(10, 48, 0),
			result.TargetOutOfReach, "shows 52%, which does not exceed the target of 50%", "out of reach",
		},
		"a request that is far too low": {
			newAnalysis(t, hpaWith(2, cpuAt50), "{name: app, resources: {requests: {cpu: 100m}}}").record(10, 50, 0),
			result.AboveRequest, "uses 0.5 cores but requests 0.1", tooShort,
		},
	} {
		t.Run("names "+name+" after one day", func(t *testing.T) {
			require.ErrorContains(t, tc.an.replay(t.Context()), tc.reason)
			require.Equal(t, []result.FindingKind{tc.want}, kinds(tc.an.result.Findings))
			assert.Contains(t, tc.an.result.Findings[0].Message, tc.text)
		})
	}

	t.Run("names a throttled container", func(t *testing.T) {
		an := newAnalysis(t, hpaWith(2, cpuAt50), guaranteed).record(10, 50, 0)
		an.recorded.Throttled = map[string]float64{"app": 0.2, "agent": 0.001}
		an.find(an.recordedCounts())
		require.Len(t, an.result.Findings, 1)
		assert.Contains(t, an.result.Findings[0].Message, "Container app was throttled heavily for 20% of the last day")
	})
	t.Run("has none for a healthy workload whose memory has room", func(t *testing.T) {
		an := newAnalysis(t, hpaWith(2, cpuAt50+","+memoryAt80), guaranteed).record(4, 50, 65)
		an.find(an.recordedCounts())
		assert.Empty(t, an.result.Findings)
	})
	t.Run("names the minimum of an autoscaler that cannot be replayed", func(t *testing.T) {
		an := newAnalysis(t, hpaWith(12, cpuAt50), guaranteed).record(12, 5, 0)
		an.metrics, an.workload.Step = nil, 0
		an.find(an.recordedCounts())
		assert.Equal(t, []result.FindingKind{result.AtMinimum}, kinds(an.result.Findings))
		assert.Equal(t, 12.0, an.result.Recorded.Replicas)
	})
}

func TestCheckReplay(t *testing.T) {
	for name, tc := range map[string]struct {
		cpu    float64
		change func(p *history.Pods)
		want   string
	}{
		"several clusters, even if the counts match": {50, func(p *history.Pods) { p.Clusters = []string{"cluster=eu", "cluster=us"} }, "--prometheus-label"},
		"bursts within a step":                       {25, func(p *history.Pods) { p.Burst = 2.1 }, "10.0 replicas ran on average, but the replay of today's settings has 5.0. The CPU comes in bursts"},
		"fewer replicas than the load asks for":      {80, func(*history.Pods) {}, "has 16.0. The settings or the request may have changed"},
		"a missing replica count":                    {50, func(p *history.Pods) { p.Replicas = nil }, "kube_deployment_spec_replicas"},
		"unscraped nodes, even if the counts match": {50, func(p *history.Pods) {
			for i := range p.Levels {
				p.Levels[i].Measured = 6
			}
		}, "Only 60% of the pods"},
	} {
		t.Run("names "+name, func(t *testing.T) {
			an := newAnalysis(t, hpaWith(2, cpuAt50), guaranteed).record(10, tc.cpu, 0)
			tc.change(an.recorded)
			err := an.replay(t.Context())
			require.Equal(t, result.Mismatch, outcomeAfter(err))
			assert.ErrorContains(t, err, tc.want)
		})
	}
}

func TestProposeMinimum(t *testing.T) {
	propose := func(t *testing.T, change func(an *analysis)) *result.LowerMinimum {
		t.Helper()
		an := newAnalysis(t, hpaWith(12, cpuAt50), guaranteed).recordFor(7*day, 12, 20, 0)
		change(an)
		require.NoError(t, an.replay(t.Context()))
		return an.result.LowerMinimum
	}
	t.Run("halves the minimum, without a manifest", func(t *testing.T) {
		assert.Equal(t, &result.LowerMinimum{From: 12, To: 6, SavedReplicas: 6, SavedCores: 6, Changes: []string{"minimum 12 -> 6"}, Bets: []result.Bet{{Metric: "cpu", Needed: "54%", Seen: "20%"}}}, propose(t, func(*analysis) {}))
	})
	t.Run("writes no manifest that asks more than the pods have shown", func(t *testing.T) {
		assert.Empty(t, propose(t, func(an *analysis) { an.LowestMinimum = 2 }).Manifest)
	})
	t.Run("takes a capacity for a load test only if there is one autoscaler", func(t *testing.T) {
		for _, isSingle := range []bool{true, false} {
			lower := propose(t, func(an *analysis) {
				an.LowestMinimum, an.isSingle = 2, isSingle
				require.NoError(t, an.Capacities.Set("100%"))
				require.NoError(t, an.setCapacities())
			})
			assert.Equal(t, isSingle, lower.Manifest != "")
		}
	})
	t.Run("needs no load test if the pods have held enough", func(t *testing.T) {
		lower := propose(t, func(an *analysis) { an.recordFor(time.Hour, 4, 60, 0).record(12, 20, 0).LowestMinimum = 2 })
		assert.Contains(t, lower.Manifest, "minReplicas: 6")
	})
	t.Run("keeps the reserve during bursts", func(t *testing.T) {
		assert.Equal(t, int32(8), propose(t, func(an *analysis) { an.recorded.Burst = 2.4 }).To)
	})
	t.Run("proposes nothing if a budget may be unknown", func(t *testing.T) {
		assert.Nil(t, propose(t, func(an *analysis) { an.pods.budgetProblem = "forbidden" }))
	})
}

func TestWhyNoReplay(t *testing.T) {
	query := func(text string) string {
		return scaledObjectWith(`{type: prometheus, metadata: {serverAddress: "http://prometheus", threshold: "10", query: "` + text + `"}}`)
	}
	const adapter = `{type: Pods, pods: {metric: {name: rps}, target: {type: AverageValue, averageValue: "50"}}}`
	for manifest, want := range map[string]string{
		hpaWith(2, cpuAt50+","+memoryAt80):                         "",
		query("sum(rate(queue_messages_published_total[1m]))"):     "",
		query("sum(job:requests:rate5m)"):                          "",
		hpaWith(2, memoryAt80):                                     "memory alone",
		hpaWith(2, cpuAt50+","+adapter):                            "metrics adapter",
		query("sum(sidekiq_queue_size)"):                           "length of a queue",
		query("histogram_quantile(0.9, rate(seconds_bucket[1m]))"): "a latency",
		query("sum(jobs_open)"):                                    "not a rate",
	} {
		if err := newAnalysis(t, manifest, guaranteed).whyNoReplay(); want == "" {
			assert.NoError(t, err, manifest)
		} else {
			assert.ErrorContains(t, err, want, manifest)
		}
	}
}

func TestRecordedPods(t *testing.T) {
	level := func(mean, busiest float64) *history.Pods {
		use := history.Use{Mean: mean, Busiest: busiest}
		return &history.Pods{Levels: []history.Level{{Measured: 4, Pod: use, Containers: map[string]history.Use{"app": use, "proxy": {Mean: 0.5, Busiest: 0.5}}}}}
	}
	t.Run("have many threads only if one container has", func(t *testing.T) {
		assert.False(t, hasManyThreads(level(1, 1), ""))
		assert.True(t, hasManyThreads(level(1, 1.4), ""))
		assert.False(t, hasManyThreads(level(1, 1.4), "proxy"))
		assert.False(t, hasManyThreads(&history.Pods{}, ""))
	})
	t.Run("show how uneven they are", func(t *testing.T) { assert.InDelta(t, 1.2, unevenness(level(0.5, 0.6)).High, 1e-9) })
	t.Run("show a sidecar that the template lacks", func(t *testing.T) {
		an := newAnalysis(t, hpaWith(2, cpuAt50), guaranteed)
		assert.True(t, an.knowsPods())
		an.recorded = level(1, 1)
		assert.False(t, an.knowsPods())
	})
	t.Run("are not taken to serve while they start", func(t *testing.T) {
		assert.Equal(t, []float64{2, 2, 2, 5, 3}, withoutStarting([]float64{2, 5, 5, 5, 3}, 2))
		assert.True(t, math.IsNaN(withoutStarting([]float64{math.NaN(), 5}, 1)[1]))
	})
}
