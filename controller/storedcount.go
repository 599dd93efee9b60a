package controller

import (
	"time"

	"example.com/platform/autoscale-operator/scaling/spec"
)

// maxAbsence is the longest time without an operator after which the count in a status is still restored.
const maxAbsence = 2 * spec.RefreshInterval

// checkStoredCount decides, in the first evaluation of this process, whether the count that the status
// has is still the AutoScaler's. Restoring it needs no metric, so it must not undo what a person chose
// while no operator ran, or bring back the count of another day.
func (r *Reconciler) checkStoredCount(e *evaluation) {
	s, t := e.state, &e.target
	if !s.fromStatus {
		return
	}
	s.fromStatus = false
	switch {
	case s.baseline == nil, t.missing == "" && s.baseline.target == t.uid && s.baseline.replicas == t.replicas:
	case e.now.Sub(r.lastManaged(e)) > maxAbsence:
		s.baseline, s.unconfirmed, s.owned = nil, nil, 0
	case t.scaledByOthers():
		s.owned = t.replicas // the guard rejects that unless it is opened or uninstalled on purpose
	}
}

// lastManaged returns the last time at which an operator is known to have run. The status alone does not
// tell, because a steady AutoScaler writes none.
func (r *Reconciler) lastManaged(e *evaluation) time.Time {
	var last time.Time
	note := func(t time.Time) {
		if t.After(last) {
			last = t
		}
	}
	status := &e.autoScaler.Status
	if status.LastDecision != nil {
		note(status.LastDecision.Time.Time)
	}
	for i := range status.Conditions {
		note(status.Conditions[i].LastTransitionTime.Time)
	}
	if r.Arbiter.PreviousLeader != nil {
		note(r.Arbiter.PreviousLeader().LastSeen)
	}
	return last
}
