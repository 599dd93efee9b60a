package scaling_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

// podsOf is a number of pods that are alike. usage is in percent of a request of 1; below 0 there is no sample.
type podsOf struct {
	count int
	pod   scaling.Pod
	usage float64
}

const unscraped = -1

var (
	readyPod      = scaling.Pod{Ready: true, Started: start.Add(-time.Hour), ReadyChanged: start.Add(-time.Hour), Request: 1}
	unreadyPod    = scaling.Pod{Started: start.Add(-time.Hour), ReadyChanged: start.Add(-time.Minute), Request: 1}
	startingPod   = scaling.Pod{Started: start.Add(-time.Minute), ReadyChanged: start.Add(-time.Minute), Request: 1}
	justReadyPod  = scaling.Pod{Ready: true, Started: start.Add(-time.Minute), ReadyChanged: start.Add(-20 * time.Second), Request: 1}
	pendingPod    = scaling.Pod{Phase: scaling.PodPending, Request: 1}
	endingPod     = scaling.Pod{Phase: scaling.PodTerminating, Ready: true, Request: 1}
	cpuOfPods     = scaling.PodMetric{RelativeToRequest: true, Warmup: 5 * time.Minute, MaxAge: time.Minute}
	memoryOfPods  = scaling.PodMetric{RelativeToRequest: true, Memory: true, Warmup: 5 * time.Minute, MaxAge: time.Minute}
	workOfPods    = scaling.PodMetric{Work: true, Warmup: 5 * time.Minute, WarmupIsLowerBound: true, MaxAge: time.Minute}
	hpaTolerances = scaling.Behavior{ToleranceUp: 0.1, ToleranceDown: 0.1}
)

func measured(m scaling.PodMetric, replicas int32, at time.Time, groups ...podsOf) scaling.Sample {
	var pods []scaling.Pod
	usage := &scaling.Usage{Pods: map[string]scaling.PodSample{"of-another-workload": {Value: 99, At: at}}}
	for _, g := range groups {
		for range g.count {
			pod := g.pod
			pod.Name = fmt.Sprintf("web-%d", len(pods))
			pods = append(pods, pod)
			if g.usage != unscraped {
				usage.Pods[pod.Name] = scaling.PodSample{Value: g.usage / 100, At: at, Window: 30 * time.Second}
			}
		}
	}
	return scaling.Sample{Validity: scaling.Valid, Pods: m.Measure(pods, usage, replicas, at)}
}

// at60Percent has no window and no steps, so that a decision shows the pod stage and the tolerance.
func at60Percent(m scaling.PodMetric) *scaling.Policy {
	return &scaling.Policy{MinReplicas: 1, MaxReplicas: 1000, PollInterval: poll, Metrics: []scaling.Metric{{TargetPerReplica: 60, PerPod: &m, Behavior: hpaTolerances}}}
}

func TestMeasure(t *testing.T) {
	with := func(p scaling.Pod, change func(*scaling.Pod)) scaling.Pod {
		change(&p)
		return p
	}
	fresh := &scaling.PodSample{Value: 0.5, At: start, Window: 30 * time.Second}
	for name, tc := range map[string]struct {
		pod        scaling.Pod
		sample     *scaling.PodSample
		want       scaling.SkipReason
		unmeasured int32
	}{
		"measures a Ready pod":                    {readyPod, fresh, "", 0},
		"measures a pod that is no longer Ready":  {unreadyPod, fresh, "", 0},
		"measures a young pod by a later sample":  {justReadyPod, &scaling.PodSample{At: start, Window: 20 * time.Second}, "", 0},
		"measures a pod sampled once a minute":    {readyPod, &scaling.PodSample{At: start.Add(-80 * time.Second), Window: time.Minute}, "", 0},
		"leaves out a terminating pod":            {endingPod, fresh, scaling.SkipTerminating, 0},
		"leaves out a Pending pod":                {pendingPod, nil, scaling.SkipPending, 0},
		"leaves out a pod that was never Ready":   {startingPod, fresh, scaling.SkipNeverReady, 0},
		"leaves out a pod without a status":       {scaling.Pod{}, fresh, scaling.SkipNeverReady, 0},
		"does not know a pod without a sample":    {readyPod, nil, scaling.SkipNoSample, 1},
		"does not know a pod whose sample is NaN": {readyPod, &scaling.PodSample{Value: math.NaN(), At: start}, scaling.SkipNoSample, 1},
		"does not know a pod with an old sample":  {readyPod, &scaling.PodSample{At: start.Add(-61 * time.Second)}, scaling.SkipStaleSample, 1},
		"does not know a pod without a request":   {with(readyPod, func(p *scaling.Pod) { p.Request = 0 }), fresh, scaling.SkipNoRequest, 1},
		"does not know a pod without a container": {with(readyPod, func(p *scaling.Pod) { p.NoContainer = true }), fresh, scaling.SkipNoContainer, 1},
		"does not trust a sample of the start":    {justReadyPod, fresh, scaling.SkipWarmingUp, 1},
		"does not trust a young unready pod":      {with(justReadyPod, func(p *scaling.Pod) { p.Ready = false }), fresh, scaling.SkipWarmingUp, 1},
	} {
		t.Run(name, func(t *testing.T) {
			usage := &scaling.Usage{Pods: map[string]scaling.PodSample{}}
			if tc.sample != nil {
				usage.Pods[""] = *tc.sample
			}
			load := cpuOfPods.Measure([]scaling.Pod{tc.pod}, usage, 1, start)
			assert.Equal(t, tc.unmeasured, load.Unmeasured)
			if tc.want == "" {
				assert.Len(t, load.Measured, 1)
				return
			}
			assert.Empty(t, load.Measured)
			assert.Equal(t, []scaling.SkippedPod{{Reason: tc.want}}, load.Skipped)
		})
	}
	t.Run("counts a throttled pod at its limit even if it is no longer Ready", func(t *testing.T) {
		throttled := with(unreadyPod, func(p *scaling.Pod) { p.Saturation = fresh.Value })
		usage := &scaling.Usage{Pods: map[string]scaling.PodSample{"": *fresh}}
		assert.EqualValues(t, 1, cpuOfPods.Measure([]scaling.Pod{throttled}, usage, 1, start).AtCPULimit)
	})
	t.Run("trusts every sample after the warm-up", func(t *testing.T) {
		short := cpuOfPods
		short.Warmup = 30 * time.Second
		assert.Len(t, measured(short, 1, start, podsOf{1, justReadyPod, 50}).Pods.Measured, 1)
	})
}

func TestPodNeed(t *testing.T) {
	large := readyPod
	large.Request = 3
	for name, tc := range map[string]struct {
		metric        scaling.PodMetric
		current, want int32
		pods          []podsOf
	}{
		"follows growth":                        {cpuOfPods, 4, 6, []podsOf{{4, readyPod, 90}}},
		"follows a decline":                     {cpuOfPods, 10, 4, []podsOf{{10, readyPod, 23}}},
		"weights pods by their requests":        {cpuOfPods, 4, 5, []podsOf{{2, readyPod, 0}, {2, large, 300}}},
		"ignores the CPU of starting pods":      {cpuOfPods, 4, 4, []podsOf{{3, readyPod, 75}, {2, startingPod, 200}}},
		"keeps a service with unready pods":     {cpuOfPods, 10, 10, []podsOf{{7, unreadyPod, 0}, {3, readyPod, 100}}},
		"keeps a service with Pending pods":     {cpuOfPods, 10, 10, []podsOf{{7, pendingPod, unscraped}, {3, readyPod, 100}}},
		"keeps the count in an unscraped surge": {cpuOfPods, 10, 10, []podsOf{{10, readyPod, 30}, {10, justReadyPod, unscraped}}},
		"removes Pending pods without a need":   {cpuOfPods, 60, 15, []podsOf{{40, pendingPod, unscraped}, {20, readyPod, 45}}},
		"sees growth beside idle new pods":      {cpuOfPods, 10, 16, []podsOf{{10, readyPod, 96}, {10, readyPod, 0}}},
		"counts unscraped pods as fully loaded": {cpuOfPods, 10, 9, []podsOf{{3, readyPod, unscraped}, {7, readyPod, 30}}},
		"ignores the memory of surge pods":      {memoryOfPods, 10, 10, []podsOf{{13, readyPod, 58}, {5, endingPod, 58}}},
		"takes memory from all measured pods":   {memoryOfPods, 10, 10, []podsOf{{10, readyPod, 70}, {10, readyPod, 50}}},
		"keeps the count if no pod is Ready":    {cpuOfPods, 10, 10, []podsOf{{10, unreadyPod, 0}}},
		"keeps the count if none is measured":   {cpuOfPods, 10, 10, []podsOf{{10, readyPod, unscraped}}},
	} {
		t.Run(name, func(t *testing.T) {
			d := newLoop(at60Percent(tc.metric), tc.current).at(0, measured(tc.metric, tc.current, start, tc.pods...))
			assert.Equal(t, tc.want, d.Replicas)
		})
	}
	t.Run("counts an unmeasured pod at an absolute target", func(t *testing.T) {
		absolute := scaling.PodMetric{MaxAge: time.Minute}
		p := at60Percent(absolute)
		p.Metrics[0].TargetPerReplica = 0.6
		assert.EqualValues(t, 7, newLoop(p, 10).at(0, measured(absolute, 10, start, podsOf{3, readyPod, unscraped}, podsOf{7, readyPod, 30})).Replicas)
	})
	t.Run("does not scale down again on samples from before a scale-down", func(t *testing.T) {
		l := newLoop(at60Percent(cpuOfPods), 10)
		require.EqualValues(t, 4, l.at(0, measured(cpuOfPods, 10, start, podsOf{10, readyPod, 23})).Replicas)
		assert.EqualValues(t, 4, l.at(poll, measured(cpuOfPods, 4, start.Add(poll), podsOf{4, readyPod, 23})).Replicas)
		assert.EqualValues(t, 2, l.at(time.Minute, measured(cpuOfPods, 4, start.Add(time.Minute), podsOf{4, readyPod, 23})).Replicas, "the load has fallen")
	})
	t.Run("does not scale down on samples from a surge that has ended", func(t *testing.T) {
		l := newLoop(at60Percent(cpuOfPods), 10)
		l.at(0, measured(cpuOfPods, 10, start, podsOf{20, readyPod, 30}))
		assert.EqualValues(t, 10, l.at(poll, measured(cpuOfPods, 10, start.Add(poll), podsOf{10, readyPod, 30})).Replicas)
	})
	t.Run("does not scale down twice on a sample that a failing source leaves in place", func(t *testing.T) {
		p := at60Percent(cpuOfPods)
		p.Metrics[0].Behavior.DownStabilization = time.Minute
		l := newLoop(p, 10)
		var last time.Duration
		for at := time.Duration(0); l.current == 10 && at < time.Hour; at += poll {
			l.at(at, measured(cpuOfPods, 10, start.Add(at), podsOf{10, readyPod, 23}))
			last = at
		}
		for at := last + poll; at <= last+2*time.Minute; at += poll {
			require.EqualValues(t, 4, l.at(at, measured(cpuOfPods, 4, start.Add(last), podsOf{4, readyPod, 23})).Replicas)
		}
	})
	t.Run("does not take removed Pending pods for pods that shared the load", func(t *testing.T) {
		l := newLoop(at60Percent(cpuOfPods), 60)
		require.EqualValues(t, 18, l.at(0, measured(cpuOfPods, 60, start, podsOf{40, pendingPod, unscraped}, podsOf{20, readyPod, 53})).Replicas)
		assert.EqualValues(t, 15, l.at(poll, measured(cpuOfPods, 18, start.Add(poll), podsOf{18, readyPod, 44.5})).Replicas)
	})
	t.Run("goes down in steps without waiting for another window", func(t *testing.T) {
		p := at60Percent(cpuOfPods)
		p.Metrics[0].Behavior.DownStabilization, p.Metrics[0].Behavior.Down = 5*time.Minute, []scaling.Step{{Replicas: 5, Period: poll}}
		l := newLoop(p, 60)
		for at := time.Duration(0); at <= 7*time.Minute; at += poll {
			l.at(at, measured(cpuOfPods, l.current, start.Add(at), podsOf{int(l.current), readyPod, 900 / float64(l.current)}))
		}
		assert.EqualValues(t, 15, l.current)
	})
	t.Run("gives a simulated count what the real pods need", func(t *testing.T) {
		for _, simulated := range []int32{2, 10, 30} {
			d := newLoop(at60Percent(cpuOfPods), simulated).at(0, measured(cpuOfPods, 10, start, podsOf{10, readyPod, 36}))
			assert.EqualValues(t, 6, d.Replicas, "from %d", simulated)
		}
	})
	t.Run("does not add a forecast to pods that are only held", func(t *testing.T) {
		l := newLoop(at60Percent(cpuOfPods), 4)
		l.forecasts = []scaling.Forecast{{Growth: 300, Highest: 6000, Days: 3}}
		for i := range 8 {
			at := time.Duration(i) * poll
			l.at(at, measured(cpuOfPods, l.current, start.Add(at), podsOf{4, readyPod, 60}, podsOf{int(l.current) - 4, readyPod, unscraped}))
		}
		assert.EqualValues(t, 9, l.current, "(4 + 300/60) / 1.1")
	})
	t.Run("treats a poisoned load as invalid", func(t *testing.T) {
		for _, g := range []scaling.PodGroup{{Count: 1, Load: math.NaN(), Weight: 1}, {Count: 1, Load: 1}, {Load: 1, Weight: 1}, {Count: 2, Load: math.MaxFloat64, Weight: 9}} {
			sample := scaling.Sample{Validity: scaling.Valid, Pods: &scaling.PodLoad{Replicas: 5, Measured: []scaling.PodGroup{g}}}
			d := newLoop(at60Percent(cpuOfPods), 5).at(0, sample)
			assert.Equal(t, scaling.RuleAllMetricsInvalid, d.Rule, "%+v", g)
		}
	})
	t.Run("never shrinks a service whose Ready pods are above the target", func(t *testing.T) {
		random := rand.New(rand.NewPCG(3, 25))
		for range 2000 {
			groups := []podsOf{{1 + random.IntN(10), readyPod, 60 + 100*random.Float64()}, {random.IntN(10), readyPod, unscraped}}
			for _, other := range []scaling.Pod{unreadyPod, startingPod, justReadyPod, pendingPod, endingPod} {
				groups = append(groups, podsOf{random.IntN(10), other, 100 * random.Float64()})
			}
			current := 1 + random.Int32N(60)
			require.GreaterOrEqual(t, newLoop(at60Percent(cpuOfPods), current).at(0, measured(cpuOfPods, current, start, groups...)).Replicas, current, "%+v", groups)
		}
	})
}

func TestPodNeedOfWork(t *testing.T) {
	withWarmup := workOfPods
	withWarmup.WarmupIsLowerBound = false
	neverReady := startingPod
	neverReady.Started, neverReady.ReadyChanged = start.Add(-time.Hour), start.Add(-time.Hour)
	for name, tc := range map[string]struct {
		metric scaling.PodMetric
		want   int32
		pods   []podsOf
	}{
		"counts workers that took a job before they were Ready": {workOfPods, 12, []podsOf{{8, startingPod, 100}, {2, readyPod, 0}}},
		"keeps such workers if they have no sample":             {workOfPods, 8, []podsOf{{8, startingPod, unscraped}, {2, readyPod, 0}}},
		"keeps room for all the work of unready pods":           {workOfPods, 8, []podsOf{{5, unreadyPod, 100}, {5, readyPod, 0}}},
		"leaves out never Ready pods that report no work":       {workOfPods, 1, []podsOf{{8, startingPod, 0}, {2, readyPod, 30}}},
		"counts warming pods on the way up":                     {workOfPods, 20, []podsOf{{5, justReadyPod, 140}, {5, readyPod, 140}}},
		"does not trust warming pods on the way down":           {workOfPods, 6, []podsOf{{5, justReadyPod, 1}, {5, readyPod, 14}}},
		"ignores a start that the user has called distorted":    {withWarmup, 10, []podsOf{{3, justReadyPod, 900}, {2, startingPod, 900}, {5, readyPod, 70}}},
		"counts a worker after that start":                      {withWarmup, 12, []podsOf{{8, neverReady, 100}, {2, readyPod, 0}}},
	} {
		t.Run(name, func(t *testing.T) {
			p := at60Percent(tc.metric)
			p.Metrics[0].TargetPerReplica = 0.7
			assert.Equal(t, tc.want, newLoop(p, 10).at(0, measured(tc.metric, 10, start, tc.pods...)).Replicas)
		})
	}
}

func TestAverageWithoutPods(t *testing.T) {
	for name, tc := range map[string]struct {
		value                float64
		current, ready, want int32
	}{
		"grows with the ready replicas":         {150, 4, 4, 6},
		"is not compounded by starting pods":    {150, 6, 4, 6},
		"is not compounded by a surge":          {150, 4, 8, 6},
		"keeps the count without a ready pod":   {150, 6, 0, 6},
		"shrinks in proportion to all replicas": {50, 10, 4, 5},
	} {
		t.Run(name, func(t *testing.T) {
			p := perReplica100(hpaTolerances)
			p.Metrics[0].Semantics = scaling.PerReplicaAverage
			sample := scaling.Sample{Validity: scaling.Valid, Value: tc.value, WithoutPods: true, Replicas: tc.current, Ready: tc.ready}
			assert.Equal(t, tc.want, newLoop(p, tc.current).at(0, sample).Replicas)
		})
	}
}
