package tune_test

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/tune"
)

const day = 24 * time.Hour

var start = time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC)

// shape is a load over time, in percent of what one pod can handle.
type shape func(since time.Duration) float64

// curve needs 4 pods at night and 16 in the afternoon.
func curve(since time.Duration) float64 { return 1000 - 600*math.Cos(2*math.Pi*since.Hours()/24) }

// withJob adds a job that needs 20 more pods from 9:00 to 10:00.
func withJob(since time.Duration) float64 {
	if since%day/time.Hour == 9 {
		return curve(since) + 2000
	}
	return curve(since)
}

// noisy varies a load by a share. The noise is the same in each run.
func noisy(load shape, share float64) shape {
	random := rand.New(rand.NewPCG(1, 2))
	return func(since time.Duration) float64 { return load(since) * max(0, 1+share*random.NormFloat64()) }
}

func record(load shape, length, step time.Duration) []simulate.Load {
	loads := make([]simulate.Load, length/step)
	for i := range loads {
		loads[i].Value = load(time.Duration(i) * step)
	}
	return loads
}

func utilization(name v1alpha1.ResourceName, percent int32) v1alpha1.MetricSpec {
	return v1alpha1.MetricSpec{Name: string(name), Resource: &v1alpha1.ResourceMetricSource{
		Name: name, Target: v1alpha1.MetricTarget{Type: v1alpha1.TargetUtilization, AverageUtilization: percent},
	}}
}

// workload scales on CPU at 60 % with 2 to 100 replicas, whose capacity is tested.
// It polls every two minutes, which keeps the tests quick.
func workload(load shape, length time.Duration) *tune.Workload {
	const step = 2 * time.Minute
	a := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{
		MinReplicas: 2, MaxReplicas: 100, PollIntervalSeconds: 120, Metrics: []v1alpha1.MetricSpec{utilization(v1alpha1.ResourceCPU, 60)},
	}}
	v1alpha1.Default(a, v1alpha1.Defaults{})
	return &tune.Workload{
		AutoScaler: a, Profiles: []*v1alpha1.MetricProfile{nil}, Metrics: []tune.Metric{{Load: record(load, length, step), IsTested: true}},
		Start: start, Step: step, ReadyAfter: 2 * time.Minute,
	}
}

// onProfile replaces the source of the metric by a profile. The target stays 60.
func onProfile(w *tune.Workload, profile v1alpha1.MetricProfileSpec) *tune.Workload {
	w.AutoScaler.Spec.Metrics[0] = v1alpha1.MetricSpec{Name: "load", MetricProfileRef: "load", TargetPerReplica: "60"}
	v1alpha1.Default(w.AutoScaler, v1alpha1.Defaults{})
	w.Profiles[0] = &v1alpha1.MetricProfile{Spec: profile}
	return w
}

var (
	totalProfile = v1alpha1.MetricProfileSpec{Semantics: v1alpha1.SemanticsTotal}
	cpuProfile   = v1alpha1.MetricProfileSpec{
		Semantics: v1alpha1.SemanticsTotal, PerPod: &v1alpha1.PerPodQuery{Resource: v1alpha1.ResourceCPU, RelativeToRequest: true},
	}
)

func search(tb testing.TB, w *tune.Workload, o tune.Options) *tune.Result {
	tb.Helper()
	result, err := tune.Search(tb.Context(), w, o)
	require.NoError(tb, err)
	return result
}
