package controller

import (
	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// A dry run keeps a count of its own, as if it had written each decision. So steps, windows and
// intervals follow one another as they would, even while an HPA scales the workload.

// current returns the count that a decision starts from.
func (e *evaluation) current() int32 {
	s := e.state
	switch {
	case !e.autoScaler.Spec.DryRun:
		s.endShadow(e)
		return e.baseReplicas()
	case e.stopped():
		s.shadow = nil
		return 0
	case s.shadow == nil || s.shadow.target != e.target.uid:
		s.shadow = &count{target: e.target.uid, replicas: e.target.replicas, at: e.now}
	}
	return s.shadow.replicas
}

// simulate records the decision of a dry run as if it had been written.
func (e *evaluation) simulate() {
	s := e.state
	if s.shadow == nil || e.paused() {
		return
	}
	if from, to := s.shadow.replicas, e.decision.Replicas; from != to {
		s.memory = s.memory.Scaled(e.now, from, to)
		s.shadow = &count{target: s.shadow.target, replicas: to, at: e.now}
	}
}

// endShadow forgets the simulated writes, but not the demand that was seen.
func (s *state) endShadow(e *evaluation) {
	if s.shadow == nil {
		return
	}
	s.shadow, s.memory.Scales, s.memory.LastDown = nil, nil, s.lastDown
	s.memory.BusyWait = scaling.BusyWait{}
	if stored := e.autoScaler.Status.LastScaleDownTime; s.lastDown.IsZero() && stored != nil {
		s.memory.LastDown = stored.Time
	}
}

// describeShadow returns the count of a dry run for the status.
func (e *evaluation) describeShadow() *v1alpha1.Shadow {
	shadow := e.state.shadow
	if shadow == nil {
		return nil
	}
	return &v1alpha1.Shadow{
		TargetUID: shadow.target, Replicas: shadow.replicas, Divergence: shadow.replicas - e.target.replicas,
		Time: *storedTime(shadow.at),
	}
}
