package days

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/test/env/day"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

const (
	drawnLength  = 40 * time.Minute
	drawnRelease = 7 * time.Minute
)

// drawnDay is a day that follows from a seed, with what its judge has to know. The draw decides the published
// figures and the record, so do not change it together with a rule.
type drawnDay struct {
	day.Day
	// perPod is the target, in cores.
	perPod float64
	// room is the number of pods that the nodes or the quota allow at first, or 0.
	room    int32
	isQuota bool
	release day.Release
	// repairAt is when a broken release is fixed or undone, or 0.
	repairAt time.Duration
	mishap   mishap
	mishapAt time.Duration

	random *rand.Rand
	agenda []appointment
}

type appointment struct {
	at   time.Duration
	step day.Step
}

type mishap int

const (
	noMishap mishap = iota
	podsEvicted
	podsFlap
	podsHang
	podsSilent
	metricsGap
	operatorRestart
)

func pick[T any](d *drawnDay, choices ...T) T { return choices[d.random.IntN(len(choices))] }

func (d *drawnDay) pickSeconds(choices ...int) time.Duration {
	return time.Duration(pick(d, choices...)) * time.Second
}

func (d *drawnDay) between(from, to time.Duration) time.Duration {
	return from + time.Duration(d.random.Int64N(int64(to-from))).Truncate(time.Second)
}

func (d *drawnDay) plan(at time.Duration, step day.Step) {
	d.agenda = append(d.agenda, appointment{at, step})
}

func (d *drawnDay) hasBrokenRelease() bool {
	return d.release.Fault != "" && d.release.Fault != podmodel.ExitOnce
}

// isReleaseWanted is false if every pod of the release is broken and no fix follows. Nobody waits for such a release.
func (d *drawnDay) isReleaseWanted() bool {
	return !d.hasBrokenRelease() || d.release.Count > 0 || d.repairAt > 0
}

func drawDay(seed uint64) *drawnDay {
	d := &drawnDay{random: rand.New(rand.NewPCG(seed, 0))}
	d.Length, d.Bounds, d.Phase = drawnLength, day.Bounds{Min: 1, Max: 100}, d.between(0, 14*time.Second)
	d.Lag = pick(d, day.Lag{}, day.Lag{}, day.Lag{}, day.Lag{Status: 5 * time.Second}, day.Lag{Watch: 3 * time.Second},
		day.Lag{Status: 10 * time.Second, Spec: 2 * time.Second, Watch: time.Second})
	d.drawWorkload()
	d.drawMetric()
	d.drawRoom()
	d.drawLoad()
	d.drawRelease()
	d.drawMishap()
	slices.SortStableFunc(d.agenda, func(a, b appointment) int { return cmp.Compare(a.at, b.at) })
	for _, a := range d.agenda {
		d.Steps = append(d.Steps, day.At(a.at), a.step)
	}
	return d
}

func (d *drawnDay) drawWorkload() {
	if d.random.IntN(5) == 0 {
		d.Kind, d.Replicas = pick(d, day.StatefulSet, day.ParallelStatefulSet), pick[int32](d, 2, 3, 4, 8)
	} else {
		d.Replicas = pick[int32](d, 2, 3, 4, 8, 12, 20)
		d.Strategy = pick(d, day.Strategy{}, day.Strategy{}, day.Strategy{}, oneAtATime, withoutSurge, day.Strategy{MaxSurge: "0", MaxUnavailable: "1"},
			day.Strategy{MaxSurge: "100%", MaxUnavailable: "0"}, day.Strategy{MaxSurge: "50%", MaxUnavailable: "50%"})
	}
	d.Strategy.MinReadySeconds = pick[int32](d, 0, 0, 0, 0, 60)
	d.Pod = day.Pod{CPULimit: pick(d, "1", "2"), GraceSeconds: pick[int64](d, 5, 5, 30)}
	d.App = podmodel.Application{ReadyAfter: d.pickSeconds(5, 20, 45, 120), StartupCPU: pick(d, 0.0, 0, 2)}
}

func (d *drawnDay) drawMetric() {
	percent := pick(d, 50, 60, 70, 80)
	metric := day.CPU(percent)
	if d.random.IntN(2) == 0 {
		metric = pick(d, day.Arrivals, day.Served, day.Queue, day.Work)
		d.App.Queued = metric == day.Queue
		metric.Target = fmt.Sprint(10*percent, "m")
	}
	d.Metrics, d.perPod = []day.Metric{metric}, float64(percent)/100
}

func (d *drawnDay) drawRoom() {
	if d.room = pick(d, 0, 0, 0, d.Replicas, d.Replicas+1, d.Replicas*3/2); d.room == 0 {
		return
	}
	if d.isQuota = d.random.IntN(3) == 0; d.isQuota {
		d.Steps = append(d.Steps, day.SetQuota(d.room))
	} else {
		d.App.MaxScheduled, d.App.NodeAfter = d.room, d.pickSeconds(0, 0, 75, 180)
	}
}

func (d *drawnDay) drawLoad() {
	d.Load, d.Noise = 0.95*d.perPod*float64(d.Replicas), pick(d, 0, 0, 0.1)
	factor, at := pick(d, 0.25, 0.5, 1, 1, 1.5, 2.5), d.between(time.Minute, 16*time.Minute)
	if factor == 1 {
		return
	}
	d.plan(at, day.SetLoad(factor*d.Load))
	if d.random.IntN(2) == 0 {
		d.plan(at+d.between(4*time.Minute, 14*time.Minute), day.SetLoad(d.Load))
	}
}

// drawRelease gives a tenth of the days no release, and two fifths a broken one.
func (d *drawnDay) drawRelease() {
	switch n := d.random.IntN(10); {
	case n == 0:
		return
	case n == 1:
		d.release.Fault = podmodel.ExitOnce
	case n >= 6:
		d.release = pick(d, []day.Release{
			{Fault: podmodel.CrashLoop},
			{Fault: podmodel.CrashWithoutProbe},
			{Fault: podmodel.ImagePull},
			{Fault: podmodel.Unready},
			{Fault: podmodel.Unready, After: 35 * time.Second},
			{Fault: podmodel.CrashLoop, After: 20 * time.Second, Stagger: 30 * time.Second},
			{Fault: podmodel.CrashLoop, Skip: d.random.IntN(int(d.Replicas)), Count: 1},
		}...)
		if d.random.IntN(4) > 0 {
			d.repairAt = drawnRelease + d.between(time.Minute, 13*time.Minute)
			d.plan(d.repairAt, pick(d, day.DeployHealthy, day.DeployHealthy, day.Undo))
		}
	}
	d.plan(drawnRelease, day.Deploy(d.release))
}

// drawMishap spares half of the days. A fault of pods strikes a third of them.
func (d *drawnDay) drawMishap() {
	if d.random.IntN(2) == 0 {
		return
	}
	d.mishap = pick(d, podsEvicted, podsFlap, podsHang, podsSilent, metricsGap, operatorRestart)
	pods := int(d.Replicas+2) / 3
	steps := map[mishap][]day.Step{
		podsEvicted:     {day.BreakPods(pods, podmodel.Evicted)},
		podsFlap:        {day.FlapPods(pods, 20*time.Second), day.HealPods},
		podsHang:        {day.BreakPods(pods, podmodel.Unready), day.HealPods},
		podsSilent:      {day.BreakPods(pods, podmodel.Unscraped), day.HealPods},
		metricsGap:      {day.FailMetrics(true), day.FailMetrics(false)},
		operatorRestart: {day.RestartOperator},
	}
	d.mishapAt = d.between(2*time.Minute, 16*time.Minute)
	at := d.mishapAt
	for _, step := range steps[d.mishap] {
		d.plan(at, step)
		at += d.between(30*time.Second, 8*time.Minute)
	}
}
