package effect

import (
	"cmp"
	"time"

	"example.com/platform/autoscale-operator/controller/internal/stored"
)

const (
	// startPatience is how long needed pods may take to become Ready without a report.
	startPatience = 2 * time.Minute
	// staysReady is how long they must stay Ready to end the wait. Crashing pods are often Ready for a moment.
	staysReady = 30 * time.Second
)

// unreadyState is a wait for needed pods. The zero value means that all of them are Ready.
type unreadyState struct {
	since time.Time
	// needed is how many Ready pods were needed then.
	needed int32
	// overdue lasts until enough pods are Ready. After a relapse, they also have to stay Ready.
	overdue bool
	// readySince is set while enough pods are Ready, and relapsed once that has not lasted.
	readySince time.Time
	relapsed   bool
}

// observeUnready starts the wait again once the pods that it began for have come in time, so a long ramp is no problem.
func (s *State) observeUnready(in *Input) {
	t, needed, wait := in.Target, in.Target.Replicas, &s.unready
	if in.Decision.Usable() {
		needed = min(needed, max(1, in.Decision.Recommended))
	}
	hasStatus := t.Ready > 0 || in.Metrics.Starting
	if !wait.readySince.IsZero() && in.Now.Sub(wait.readySince) >= staysReady {
		*wait = unreadyState{}
	}
	switch {
	case !hasStatus:
		*wait = unreadyState{}
	case t.Ready >= needed:
		wait.readySince, wait.needed = cmp.Or(wait.readySince, in.Now), min(wait.needed, t.Ready)
		wait.overdue = wait.overdue && wait.relapsed
	case t.Ready >= wait.needed && !wait.overdue:
		*wait = unreadyState{since: in.Now, needed: needed}
	default:
		wait.relapsed = wait.relapsed || !wait.readySince.IsZero()
		wait.overdue, wait.readySince = in.Now.Sub(wait.since) >= startPatience, time.Time{}
	}
}

// Restore continues from a stored status, so that a restart does not report missing pods as healthy for a while.
func Restore(last *stored.Record, now time.Time) State {
	if !last.LackedPods {
		return State{}
	}
	s := State{target: last.TargetUID, unready: unreadyState{since: now.Add(-startPatience), overdue: true}}
	if last.RolloutStalled {
		s.stalledUntil = now.Add(stallMemory)
	}
	return s
}
