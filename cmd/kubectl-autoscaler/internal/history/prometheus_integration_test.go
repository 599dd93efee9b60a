//go:build integration

package history

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/prometheus/prompb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/installation"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/test/env/backfill"
	"example.com/platform/autoscale-operator/test/env/victoriametrics"
)

// The recordings last three hours, of which the last two are read.
var (
	recordingStart = time.Now().UTC().Truncate(day).Add(-2 * day) // within the retention of VictoriaMetrics
	readFrom       = recordingStart.Add(time.Hour)
	recordingEnd   = recordingStart.Add(3 * time.Hour)
)

// testPod is a pod of a Deployment. Each of its containers requests half a core.
type testPod struct {
	// deployment defaults to web.
	deployment, cluster string
	// start and ready are times since the start of the recording.
	start, ready time.Duration
	// cores has the usage of each container at a time since the start of the recording.
	cores map[string]func(time.Duration) float64
	// throttled is the share of the CFS periods in which its containers are throttled.
	throttled float64
}

func using(cores float64) func(time.Duration) float64 {
	return func(time.Duration) float64 { return cores }
}

func appPod(cores func(time.Duration) float64) testPod {
	return testPod{cores: map[string]func(time.Duration) float64{"app": cores}}
}

// recording is a namespace in Prometheus.
type recording struct {
	pods []testPod
	// scrape is the interval of the samples, and dropped are the series that Prometheus does not keep.
	scrape  time.Duration
	dropped []string
}

func (r recording) series(namespace string) (all []prompb.TimeSeries) {
	seen := map[string]bool{}
	for i, p := range r.pods {
		add := func(name string, from time.Duration, value func(time.Duration) float64, pairs ...string) {
			labels := map[string]string{"__name__": name, "namespace": namespace, "cluster": p.cluster}
			for pair := range slices.Chunk(pairs, 2) {
				labels[pair[0]] = pair[1]
			}
			maps.DeleteFunc(labels, func(_, value string) bool { return value == "" })
			if slices.Contains(r.dropped, name) || seen[fmt.Sprint(labels)] {
				return
			}
			seen[fmt.Sprint(labels)] = true
			s := prompb.TimeSeries{Labels: backfill.Labels(labels)}
			// The scrapes are not aligned with the steps.
			for at := from + 2*time.Second; at < recordingEnd.Sub(recordingStart); at += r.scrape {
				s.Samples = append(s.Samples, prompb.Sample{Timestamp: recordingStart.Add(at).UnixMilli(), Value: value(at)})
			}
			all = append(all, s)
		}
		counter := func(rate func(time.Duration) float64) func(time.Duration) float64 {
			sum, counted := 0.0, p.start
			return func(at time.Duration) float64 {
				for ; counted < at; counted += time.Second {
					sum += rate(counted)
				}
				return sum
			}
		}
		deployment := strings.TrimSuffix("web-"+p.deployment, "-")
		replicaSet, pod := deployment+"-abc", fmt.Sprintf("%s-abc-%d", deployment, i)
		add("kube_deployment_spec_replicas", 0, using(7), "deployment", deployment)
		add(replicaSetSeries, 0, using(1), "replicaset", replicaSet, "owner_kind", "Deployment", "owner_name", deployment)
		add(podOwnerSeries, p.start, using(1), "pod", pod, "owner_kind", "ReplicaSet", "owner_name", replicaSet)
		add("kube_pod_start_time", p.start, using(float64(recordingStart.Add(p.start).Unix())), "pod", pod)
		add(readySeries, p.start, between(p.ready, day, 1, 0), "pod", pod, "condition", "true")
		for container, cores := range p.cores {
			add(cpuSeries, p.start, counter(cores), "pod", pod, "container", container)
			add(requestSeries, p.start, using(0.5), "pod", pod, "container", container, "resource", "cpu")
			add("container_cpu_cfs_periods_total", p.start, counter(using(10)), "pod", pod, "container", container)
			add("container_cpu_cfs_throttled_periods_total", p.start, counter(using(10*p.throttled)), "pod", pod, "container", container)
		}
	}
	return all
}

func between(from, to time.Duration, inside, outside float64) func(time.Duration) float64 {
	return func(at time.Duration) float64 {
		if from <= at && at < to {
			return inside
		}
		return outside
	}
}

// recorded is a recording that can be read as the history of an AutoScaler with a CPU target in cores.
type recorded struct {
	*Subject
	source Source
}

func record(t *testing.T, url string, r recording) *recorded {
	t.Helper()
	namespace := strings.ToLower(strings.NewReplacer("/", "-", "_", "-").Replace(t.Name()))
	require.NoError(t, backfill.Write(t.Context(), url, r.series(namespace)))
	a := &v1alpha1.AutoScaler{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "web"}}
	a.Spec.TargetRef.Name = "web"
	a.Spec.Metrics = []v1alpha1.MetricSpec{{Name: "cpu", Resource: &v1alpha1.ResourceMetricSource{
		Name: v1alpha1.ResourceCPU, Target: v1alpha1.MetricTarget{Type: v1alpha1.TargetAverageValue},
	}}}
	return &recorded{
		Subject: &Subject{AutoScaler: a, Profiles: make([]*v1alpha1.MetricProfile, 1), ChartProfiles: chartProfiles(t, nil)},
		source: Source{
			Prometheus: url, From: readFrom.Format(time.RFC3339), To: recordingEnd.Format(time.RFC3339), Step: time.Minute,
			Warn: func(text string) { t.Error(text) },
		},
	}
}

func chartProfiles(t *testing.T, matchers map[string]string) map[string]*v1alpha1.MetricProfile {
	t.Helper()
	in := &installation.Installation{}
	in.Profiles.LabelMatchers = matchers
	profiles, err := in.ChartProfiles()
	require.NoError(t, err)
	return profiles
}

// load returns the value of each step, which must be the same whether the server or the plugin joins the series.
func (r *recorded) load(t *testing.T) []float64 {
	t.Helper()
	withPods := *r.Subject
	withPods.Pods = r.pods(t)
	require.NotEmpty(t, withPods.Pods.cores)
	values := r.loadOf(t, r.Subject)
	assert.InDeltaSlice(t, values, r.loadOf(t, &withPods), 1e-9)
	return values
}

func (r *recorded) loadOf(t *testing.T, s *Subject) (values []float64) {
	t.Helper()
	l, err := r.source.Open(t.Context(), s)
	require.NoError(t, err)
	defer func() { assert.NoError(t, l.Close()) }()
	row := make([]simulate.Load, 1)
	for at := readFrom; at.Before(recordingEnd); at = at.Add(r.source.Step) {
		_, err := l.At(at, row)
		require.NoError(t, err)
		require.False(t, row[0].Absent, at)
		values = append(values, row[0].Value)
	}
	return values
}

func (r *recorded) assertConstantLoad(t *testing.T, want float64) {
	t.Helper()
	load := r.load(t)
	assert.InEpsilon(t, want, slices.Min(load), 0.001)
	assert.InEpsilon(t, want, slices.Max(load), 0.001)
}

func (r *recorded) pods(t *testing.T) *Pods {
	t.Helper()
	p, err := r.source.ReadPods(t.Context(), r.Subject)
	require.NoError(t, err)
	return p
}

func TestPrometheus(t *testing.T) {
	url := backfill.Start(t)
	t.Run("load", func(t *testing.T) { testLoad(t, url) })
	t.Run("pods", func(t *testing.T) { testPods(t, url) })
	t.Run("joins", func(t *testing.T) { testJoins(t, record(t, url, scaleUp())) })
}

func TestVictoriaMetrics(t *testing.T) {
	r := record(t, victoriametrics.Start(t).URL, scaleUp())
	// The server must not cache what it returns before all series are visible.
	r.source.Connection.file = filepath.Join(t.TempDir(), "endpoint.yaml")
	require.NoError(t, os.WriteFile(r.source.Connection.file, []byte("params: {nocache: ['1']}"), 0o600))
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		p, err := r.source.ReadPods(t.Context(), r.Subject)
		require.NoError(c, err)
		require.Len(c, p.Serving, 120)
		assert.Equal(c, 3.0, p.Serving[119].Value)
	}, 2*time.Minute, 500*time.Millisecond, "the series are visible")
	testJoins(t, r)
}

// scaleUp has a pod with a sidecar, an old one that is not Ready, a new one that starts slowly, and a neighbor's.
func scaleUp() recording {
	meshed, overloaded, young, neighbor := appPod(using(0.9)), appPod(using(1)), appPod(using(1)), appPod(using(5))
	meshed.cores["proxy"], overloaded.ready, neighbor.deployment = using(0.1), day, "api"
	young.start, young.ready = 2*time.Hour, 2*time.Hour+3*time.Minute
	return recording{scrape: 30 * time.Second, pods: []testPod{meshed, overloaded, young, neighbor}, dropped: []string{"kube_deployment_spec_replicas"}}
}

func testJoins(t *testing.T, r *recorded) {
	t.Helper()
	for _, step := range []time.Duration{15 * time.Second, time.Minute, 2 * time.Minute} {
		r.source.Step = step
		load, p := r.load(t), r.pods(t)
		starting, last := int(62*time.Minute/step), len(load)-1
		assert.InDeltaSlice(t, []float64{2, 2, 3}, []float64{load[0], load[starting], load[last]}, 0.001, step)
		assert.Equal(t, []float64{2, 2, 3}, []float64{p.Serving[0].Value, p.Serving[starting].Value, p.Serving[last].Value}, step)
		assert.Equal(t, []float64{2, 3, 3}, []float64{p.Replicas[0].Value, p.Replicas[starting].Value, p.Replicas[last].Value}, step)
		require.Len(t, p.Levels, 24, step)
		assert.Equal(t, 3, p.Levels[23].Measured, step)
		assert.InDelta(t, 1, p.Levels[23].Pod.Busiest, 0.001, step)
	}
}

// bursts uses 3 cores in the first 20 seconds of each minute.
func bursts(at time.Duration) float64 { return between(0, 20*time.Second, 3, 0)(at % time.Minute) }

func testLoad(t *testing.T, url string) {
	t.Helper()
	for _, scrape := range []time.Duration{10 * time.Second, 15 * time.Second, 30 * time.Second, time.Minute} {
		t.Run("is the mean of a burst with a scrape every "+scrape.String(), func(t *testing.T) {
			record(t, url, recording{scrape: scrape, pods: []testPod{appPod(bursts)}}).assertConstantLoad(t, 1)
		})
	}
	t.Run("has no gaps if the step is shorter than the scrape interval", func(t *testing.T) {
		r := record(t, url, recording{scrape: time.Minute, pods: []testPod{appPod(using(1))}})
		r.source.Step = 15 * time.Second
		r.assertConstantLoad(t, 1)
	})
	const added = 2 * time.Hour
	t.Run("counts new pods whose readiness is not recorded", func(t *testing.T) {
		young := appPod(using(2))
		young.start, young.ready = added, added
		for _, dropped := range [][]string{{readySeries}, {readySeries, "kube_pod_start_time"}} {
			t.Run(fmt.Sprint(len(dropped)), func(t *testing.T) {
				r := record(t, url, recording{scrape: 15 * time.Second, pods: []testPod{appPod(using(1)), young}, dropped: dropped})
				assert.InDelta(t, 3, r.load(t)[62], 0.01)
				assert.Equal(t, []string{readySeries}, r.pods(t).Missing)
			})
		}
	})
	t.Run("leaves out the start of a pod", func(t *testing.T) {
		const ready = added + 3*time.Minute
		young := appPod(between(0, ready, 2, 0.5))
		young.start, young.ready = added, ready
		load := record(t, url, recording{scrape: 15 * time.Second, pods: []testPod{appPod(between(0, ready, 1, 0.5)), young}}).load(t)
		const mixed = 64 // the step whose window has both the end of the start and the first load
		assert.InDeltaSlice(t, slices.Repeat([]float64{1}, len(load)-1), slices.Concat(load[:mixed], load[mixed+1:]), 0.001)
		assert.InDelta(t, 1, load[mixed], (2-0.5)/4)
	})
	t.Run("counts an old pod that is not Ready", func(t *testing.T) {
		overloaded := appPod(using(1))
		overloaded.ready = day
		record(t, url, recording{scrape: time.Minute, pods: []testPod{overloaded}}).assertConstantLoad(t, 1)
	})
	t.Run("has the unit of the target", func(t *testing.T) {
		meshed, neighbor := appPod(using(0.3)), appPod(using(5))
		meshed.cores["proxy"], neighbor.deployment = using(0.1), "api"
		r := record(t, url, recording{scrape: time.Minute, pods: []testPod{meshed, meshed, neighbor}})
		r.assertConstantLoad(t, 0.8)
		m, utilization := &r.AutoScaler.Spec.Metrics[0], v1alpha1.MetricTarget{Type: v1alpha1.TargetUtilization}
		m.Resource.Target = utilization
		r.assertConstantLoad(t, 80)
		m.Resource, m.ContainerResource = nil, &v1alpha1.ContainerResourceMetricSource{Name: v1alpha1.ResourceCPU, Container: "app", Target: utilization}
		r.assertConstantLoad(t, 120)
	})
	t.Run("reads the chart's profile in the same way, with its label matchers", func(t *testing.T) {
		eu, us := appPod(bursts), appPod(bursts)
		eu.cluster, us.cluster = "eu", "us"
		r := record(t, url, recording{scrape: 10 * time.Second, pods: []testPod{eu, us}})
		r.AutoScaler.Spec.Metrics[0] = v1alpha1.MetricSpec{Name: "cpu", MetricProfileRef: "cpu-cores"}
		r.Profiles[0] = chartProfiles(t, map[string]string{"cluster": "eu"})["cpu-cores"]
		r.assertConstantLoad(t, 1)
	})
	for _, name := range []string{cpuSeries, podOwnerSeries, replicaSetSeries, requestSeries} {
		t.Run("names the missing "+name, func(t *testing.T) {
			r := record(t, url, recording{scrape: time.Minute, pods: []testPod{appPod(using(1))}, dropped: []string{name}})
			r.AutoScaler.Spec.Metrics[0].Resource.Target.Type = v1alpha1.TargetUtilization
			_, err := r.source.Open(t.Context(), r.Subject)
			require.ErrorIs(t, err, series.ErrEmptyRange)
			assert.ErrorContains(t, err, "The workload has no series "+name+".")
		})
	}
}

func testPods(t *testing.T, url string) {
	t.Helper()
	t.Run("has the levels of the pods that are past their warm-up", func(t *testing.T) {
		calm, busy, young, unscraped := appPod(using(0.2)), appPod(using(0.4)), appPod(between(0, 124*time.Minute, 2, 0.3)), testPod{}
		calm.cores["proxy"], busy.cores["proxy"], young.cores["proxy"] = using(0.1), using(0.1), using(0.1)
		young.start = 2 * time.Hour
		p := record(t, url, recording{scrape: 30 * time.Second, pods: []testPod{calm, busy, young, unscraped}}).pods(t)
		require.Len(t, p.Levels, 24)
		assert.Equal(t, 2, p.Levels[0].Measured)
		assert.Equal(t, 3, p.Levels[23].Measured)
		for _, level := range p.Levels {
			assert.InDelta(t, 0.4, level.Pod.Mean, 0.001, level.At)
			assert.InDelta(t, 0.5, level.Pod.Busiest, 0.001, level.At)
			assert.InDelta(t, 0.1, level.Containers["proxy"].Mean, 0.001, level.At)
		}
		assert.InDelta(t, 1, p.Burst, 0.01)
		assert.Equal(t, map[string]float64{"app": 0, "proxy": 0}, p.Throttled)
		assert.Empty(t, p.Clusters)
		assert.Empty(t, p.Missing)
		require.Len(t, p.Serving, 120)
		assert.Equal(t, []float64{2, 3}, []float64{p.Serving[0].Value, p.Serving[119].Value})
		require.Len(t, p.Replicas, 120)
		assert.Equal(t, Point{readFrom, 7}, p.Replicas[0])
	})
	t.Run("counts the pods if the replicas are not recorded", func(t *testing.T) {
		r := recording{scrape: time.Minute, pods: []testPod{appPod(using(1)), {}}, dropped: []string{"kube_deployment_spec_replicas"}}
		assert.Equal(t, Point{readFrom, 2}, record(t, url, r).pods(t).Replicas[0])
	})
	t.Run("shows bursts and throttling", func(t *testing.T) {
		pod := appPod(bursts)
		pod.throttled = 0.33
		p := record(t, url, recording{scrape: 10 * time.Second, pods: []testPod{pod}}).pods(t)
		assert.InDelta(t, 3, p.Burst, 0.2)
		assert.Equal(t, map[string]float64{"app": 1}, p.Throttled)
	})
	t.Run("names the clusters unless one is chosen", func(t *testing.T) {
		eu, us := appPod(using(1)), appPod(using(1))
		eu.cluster, us.cluster = "eu", "us"
		r := record(t, url, recording{scrape: time.Minute, pods: []testPod{eu, us}})
		assert.Equal(t, []string{"cluster=eu", "cluster=us"}, r.pods(t).Clusters)
		r.ChartProfiles = chartProfiles(t, map[string]string{"cluster": "eu"})
		assert.Empty(t, r.pods(t).Clusters)
		r.assertConstantLoad(t, 1)
	})
	t.Run("is empty without any series", func(t *testing.T) {
		assert.Equal(t, &Pods{}, record(t, url, recording{}).pods(t))
	})
}
