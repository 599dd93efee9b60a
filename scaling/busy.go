package scaling

import (
	"cmp"
	"slices"
	"time"
)

// RuleWaitingForBusyPods means: a scale-down would remove a busy pod, and has not yet waited for MaxBusyWait.
const RuleWaitingForBusyPods = "WaitingForBusyPods"

// Causes for which a decision no longer spares busy pods.
const (
	// CauseWaitExpired means: the scale-down has waited for MaxBusyWait.
	CauseWaitExpired = "WaitExpired"
	// CauseMaxReplicasLowered means: busy pods have kept the count above the maximum for MaxBusyWait.
	CauseMaxReplicasLowered = "MaxReplicasLowered"
)

// Busy marks a metric that tells which pods are at work.
type Busy struct {
	// Threshold is the load above which a pod is busy, in the unit of the target.
	Threshold float64
	// Only is set if the metric takes no other part in the decision. Its Behavior must then be empty.
	Only bool
}

func (m *Metric) isBusyOnly() bool { return m.Busy != nil && m.Busy.Only }

// BusyWait is how long busy pods have held up a scale-down. A zero time means that they do not.
type BusyWait struct {
	// Since starts again with each removal. It times the scale-down and not a pod, because jobs that follow
	// one another look like a single long one.
	Since time.Time
	// AboveMaxSince lasts until the count is within the maximum.
	AboveMaxSince time.Time
}

// BusyDecision is what a decision says about busy pods.
type BusyDecision struct {
	// Pods names the busy pods, in ascending order. Unmeasured of them count as busy for lack of a sample.
	Pods       []string
	Unmeasured int32
	// ToMark names the pods that must be marked before the count is lowered. It is empty if no busy pod
	// stays, or if marks do not decide the order.
	ToMark []string
	// Deadline is when the wait ends. It is set under RuleWaitingForBusyPods.
	Deadline time.Time
	// Cause is set if the decision may remove busy pods.
	Cause string
}

// workState is what is known of a pod's work. A scale-down prefers the lowest.
type workState uint8

const (
	podIdle workState = iota
	podUnmeasured
	podBusy
)

// worker is a pod with its work.
type worker struct {
	*Pod
	state workState
	// level is the pod's load as a share of the busiest pod's, which makes metrics of any unit comparable.
	level float64
}

func (w worker) isBusy() bool { return w.state != podIdle }

// spareBusyPods limits a scale-down to the pods that go before the first busy one:
//
//	kept     = the pods from the first busy one on, and at least minActive; 0 if none is busy
//	replicas = max(replicas, min(kept, current))       until the wait is over
//
// It never adds replicas.
func (d *Decision) spareBusyPods(p *Policy, o *Observation, m *Memory) {
	if o.Pods == nil {
		m.BusyWait, m.WereBusy = BusyWait{}, nil
		return
	}
	workers := p.workers(o, m)
	d.Busy = describeWorkers(workers)
	o.Pods.sort(workers)
	kept := o.Pods.kept(workers, o.Current)
	if kept > 0 {
		kept = min(max(kept, p.minActive()), o.Current)
	}
	if o.Current <= p.MaxReplicas {
		m.BusyWait.AboveMaxSince = time.Time{}
	}
	switch {
	case kept > d.Replicas:
		d.waitForBusyPods(kept, p, o.Now, m)
	case !d.scaleDownIsPending(o, m):
		m.BusyWait.Since = time.Time{}
	}
	if d.Replicas < o.Current {
		d.Busy.ToMark = o.Pods.toMark(workers, d.Replicas)
	}
}

// waitForBusyPods raises the count to the pods that have to be kept, unless the wait for them is over.
func (d *Decision) waitForBusyPods(kept int32, p *Policy, now time.Time, m *Memory) {
	wait := &m.BusyWait
	wait.Since = cmp.Or(wait.Since, now)
	deadline := wait.Since.Add(p.MaxBusyWait)
	if kept > p.MaxReplicas {
		wait.AboveMaxSince = cmp.Or(wait.AboveMaxSince, now)
		if end := wait.AboveMaxSince.Add(p.MaxBusyWait); now.Before(end) {
			deadline = earliest(deadline, end)
		} else {
			kept, d.Busy.Cause = p.MaxReplicas, CauseMaxReplicasLowered
		}
	}
	switch {
	case kept <= d.Replicas:
	case !now.Before(deadline):
		d.Busy.Cause = CauseWaitExpired
	default:
		d.Replicas, d.Rule, d.Busy.Deadline = kept, RuleWaitingForBusyPods, deadline
		d.Recheck = earliest(d.Recheck, deadline)
		// The next scale-up must start from the real count, and not from a lower one without a forecast.
		m.Reactive = nil
	}
}

// scaleDownIsPending reports whether a wait goes on although no busy pod is in the way right now. After a
// restart, the windows and the cooldown hold the count first, and a decision may never be written.
func (d *Decision) scaleDownIsPending(o *Observation, m *Memory) bool {
	switch d.Rule {
	case RuleCoolingDown:
		return true
	case RuleScaleDownStabilized:
		return !m.PendingSince.IsZero()
	}
	return d.Replicas < o.Current
}

// workers returns the pods that are not terminating, each with its work.
func (p *Policy) workers(o *Observation, m *Memory) []worker {
	workers := make([]worker, 0, len(o.Pods.Pods))
	for i := range o.Pods.Pods {
		if pod := &o.Pods.Pods[i]; pod.Phase != PodTerminating {
			workers = append(workers, worker{Pod: pod})
		}
	}
	for i := range p.Metrics {
		var sample Sample
		if i < len(o.Samples) {
			sample = o.Samples[i]
		}
		if busy := p.Metrics[i].Busy; busy != nil {
			busy.assess(workers, &sample, m)
		}
	}
	if !o.Pods.Unknown {
		m.noteBusyPods(workers)
	}
	return workers
}

// assess adds what one metric says. Any sample can show that a pod is busy, but only a valid one that it is idle.
func (b *Busy) assess(workers []worker, s *Sample, m *Memory) {
	var levels map[string]float64
	if s.Pods != nil {
		levels = s.Pods.Levels
	}
	var highest float64
	for _, level := range levels {
		highest = max(highest, level)
	}
	for i := range workers {
		w := &workers[i]
		level, sampled := levels[w.Name]
		if level > 0 {
			w.level = max(w.level, level/highest)
		}
		switch {
		case w.Phase != PodRunning:
		case level > b.Threshold:
			w.state = podBusy
		case sampled && s.Validity == Valid, w.Crashed:
		case !w.neverReady() || m.wasBusy(w.Name):
			w.state = max(w.state, podUnmeasured)
		}
	}
}

func (m *Memory) wasBusy(pod string) bool {
	_, found := slices.BinarySearch(m.WereBusy, pod)
	return found
}

// noteBusyPods remembers the workers that took a job before they were ever Ready. Without a sample, they
// would look like pods that fail to start.
func (m *Memory) noteBusyPods(workers []worker) {
	var names []string
	for _, w := range workers {
		if w.neverReady() && (w.state == podBusy || m.wasBusy(w.Name)) {
			names = append(names, w.Name)
		}
	}
	slices.Sort(names)
	m.WereBusy = names
}

func describeWorkers(workers []worker) *BusyDecision {
	d := &BusyDecision{}
	for _, w := range workers {
		if w.isBusy() {
			d.Pods = append(d.Pods, w.Name)
		}
		if w.state == podUnmeasured {
			d.Unmeasured++
		}
	}
	slices.Sort(d.Pods)
	return d
}
