package scaling

import (
	"cmp"
	"time"
)

// busyWaitGap is the shortest failure of a metric that starts the wait for busy pods again.
const busyWaitGap = 5 * time.Minute

// BusyWait is how long busy pods have held up a scale-down. A zero time means that they do not.
type BusyWait struct {
	// Since starts again with each removal before the deadline. It times the scale-down and not a pod, because
	// jobs that follow one another look like a single long one.
	Since time.Time
	// Expired is set from the deadline until the count reaches Goal, which was the desired one at that time.
	// The steps on the way there do not wait again.
	Expired bool
	Goal    int32
	// AboveMaxSince lasts until the count is within the maximum.
	AboveMaxSince time.Time
	// OrderBroken is set by the caller when a scale-down has removed a busy pod that it should have spared. For
	// MaxBusyWait from then on, any pod is assumed to go.
	OrderBroken time.Time
}

func (w *BusyWait) end() { w.Since, w.Expired, w.Goal = time.Time{}, false, 0 }

func (w *BusyWait) scaledDown(to int32) {
	if !w.Expired || to <= w.Goal {
		w.end()
	}
}

// prepare drops what no longer applies.
func (w *BusyWait) prepare(p *Policy, o *Observation) {
	if o.Current <= p.MaxReplicas {
		w.AboveMaxSince = time.Time{}
	}
	if w.Expired && o.Current <= w.Goal {
		w.end()
	}
	if o.Now.Sub(w.OrderBroken) >= p.MaxBusyWait {
		w.OrderBroken = time.Time{}
	}
}

// waitForBusyPods raises the count to the pods that have to be kept, unless the wait for them is over.
// Where marks would have removed another pod and started the wait again, its time does not run.
func (d *Decision) waitForBusyPods(kept int32, p *Policy, now time.Time, m *Memory) {
	wait := &m.BusyWait
	var deadline time.Time
	if d.Busy.LacksMarks {
		wait.end()
	} else {
		wait.Since = cmp.Or(wait.Since, now)
		deadline = wait.Since.Add(p.MaxBusyWait)
	}
	if kept > p.MaxReplicas {
		wait.AboveMaxSince = cmp.Or(wait.AboveMaxSince, now)
		if end := wait.AboveMaxSince.Add(p.MaxBusyWait); now.Before(end) {
			deadline = earliest(deadline, end)
		} else {
			kept, d.Busy.Cause = p.MaxReplicas, CauseMaxReplicasLowered
		}
	}
	if kept <= d.Replicas {
		return
	}
	if deadline.IsZero() || now.Before(deadline) {
		wait.Expired, wait.Goal = false, 0 // MaxBusyWait may have been raised.
	} else {
		if !wait.Expired || p.MaxBusyWait == 0 {
			wait.Expired, wait.Goal = true, min(d.Desired, d.Replicas)
		}
		kept, deadline, d.Busy.Cause = min(kept, wait.Goal), now.Add(p.MaxBusyWait), CauseWaitExpired
	}
	if kept > d.Replicas {
		d.Replicas, d.Rule, d.Busy.Deadline = kept, RuleWaitingForBusyPods, deadline
		d.Recheck = earliest(d.Recheck, deadline)
		// The next scale-up must start from the real count, and not from a lower one without a forecast.
		m.Reactive = nil
	}
}

// scaleDownIsPending reports whether a wait goes on although no busy pod is in the way right now. Another
// rule may hold the count first, as the windows do after a restart, and a decision may never be written.
func (d *Decision) scaleDownIsPending(p *Policy, o *Observation, m *Memory) bool {
	switch d.Rule {
	case RuleCoolingDown, RuleScaleDownStepLimited, RuleScaleDownIntervalLimited, RuleRolloutInProgress, RulePodsTurnedUnready, RuleRateIncomplete:
		return true
	case RuleScaleDownStabilized:
		return !m.PendingSince.IsZero()
	}
	if d.Replicas == o.Current && d.Degraded() {
		return d.Recommended < o.Current && o.Now.Sub(m.degradedSince) < max(busyWaitGap, p.longestDownWindow())
	}
	return d.Replicas < o.Current
}

func (p *Policy) longestDownWindow() (longest time.Duration) {
	for i := range p.Metrics {
		longest = max(longest, p.Metrics[i].Behavior.DownStabilization)
	}
	return longest
}

func (m *Memory) noteDegraded(d *Decision, now time.Time) {
	switch {
	case !d.Degraded():
		m.degradedSince = time.Time{}
	case m.degradedSince.IsZero():
		m.degradedSince = now
	}
}
