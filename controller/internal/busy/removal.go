package busy

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/scaling"
)

const (
	// CauseOrderNotFollowed means that the workload removed a busy pod that the decision had spared.
	CauseOrderNotFollowed = "OrderNotFollowed"
	// removalPatience is how long after a scale-down the end of a pod is put down to it.
	removalPatience = 10 * time.Minute
	// splitTime is how long the ReplicaSets of a rollout get to act on a scale-down. The number of pods does not
	// tell when they have, because of surge pods and missing ones.
	splitTime = 15 * time.Second
)

// removal is a scale-down that was written while pods were busy, or without waiting for them.
type removal struct {
	count.Count
	// busy are the pods that were busy at the decision and have not been seen to go.
	busy            []string
	cause, obstacle string
	// split is set during a rollout. queued is set if pods wait for their turn to end, and go on taking jobs.
	split, queued bool
}

// WriteSent remembers the pods that were busy when a scale-down was sent.
func (s *State) WriteSent(f *count.Facts, pods Pods, d *scaling.Decision) {
	s.sentRemoval = nil
	if d.Busy != nil && (len(d.Busy.Pods) > 0 || d.Busy.Cause != "") && d.Replicas < f.Target.Replicas {
		s.sentRemoval = &removal{
			Count: count.Count{Target: f.Target.UID, Replicas: d.Replicas, At: f.Now},
			busy:  slices.Clone(d.Busy.Pods), cause: d.Busy.Cause, obstacle: pods.Obstacle,
			split: pods.Set.Order.IsSplit(), queued: pods.Set.OneAtATime && d.Busy.Cause != "",
		}
	}
}

// WriteSucceeded starts to look for the busy pods of the last write. It returns when to look, or 0 if there were none.
func (s *State) WriteSucceeded() time.Duration {
	if s.sentRemoval == nil {
		return 0
	}
	s.removal, s.sentRemoval = s.sentRemoval, nil
	return retry.Soon
}

// Decided keeps track of the jobs of pods that wait for their turn to end.
func (s *State) Decided(d *scaling.Decision) {
	if s.removal != nil && s.removal.queued && d.Busy != nil {
		s.removal.busy = slices.Clone(d.Busy.Pods)
	}
}

// ReportRemoved reports the busy pods that the last scale-down has removed since the last evaluation. It
// returns whether they should have been spared.
func (p *Protector) ReportRemoved(s *State, f *count.Facts, pods Pods) (orderBroken bool) {
	last, set := s.removal, pods.Set
	if last == nil || set == nil || set.Unknown {
		return false
	}
	if last.Target != f.Target.UID || !last.queued && f.Now.Sub(last.At) > removalPatience {
		s.removal = nil
		return false
	}
	remains := make(map[string]bool, len(set.Pods))
	for i := range set.Pods {
		remains[set.Pods[i].Name] = true
	}
	// A pod whose ordinal stays has gone for another reason, such as a rollout.
	removed := slices.DeleteFunc(slices.Clone(last.busy), func(name string) bool { return remains[name] || slices.Contains(set.Ordinals, name) })
	last.busy = slices.DeleteFunc(last.busy, func(name string) bool { return !remains[name] })
	if last.isComplete(f, set) {
		s.removal = nil
	}
	if len(removed) == 0 {
		return false
	}
	cause, why := last.explain()
	p.CountRemoved(cause, len(removed))
	note := fmt.Sprintf("the scale-down to %d removed busy pods (%s): %s", last.Replicas, listPods(removed, podsInEvent), why)
	first := &corev1.ObjectReference{APIVersion: "v1", Kind: "Pod", Namespace: f.AutoScaler.Namespace, Name: removed[0]}
	events.RecordRelated(p.Events, f.AutoScaler, first,
		events.Event{Type: corev1.EventTypeWarning, Reason: events.BusyPodRemoved, Action: events.ActionScale, Note: note})
	return cause == CauseOrderNotFollowed
}

func (r *removal) isComplete(f *count.Facts, set *scaling.PodSet) bool {
	switch {
	case r.split:
		return f.Now.Sub(r.At) >= splitTime
	case set.Order == scaling.OrderByOrdinal:
		return !slices.ContainsFunc(set.Pods, func(p scaling.Pod) bool { return !slices.Contains(set.Ordinals, p.Name) })
	}
	return len(set.Pods) <= int(f.Target.Replicas)
}

// explain returns the counter's reason and the event's text.
func (r *removal) explain() (cause, why string) {
	switch r.cause {
	case scaling.CauseWaitExpired:
		why = "it had waited for maxBusyWaitSeconds"
	case scaling.CauseMaxReplicasLowered:
		why = "the count had been above maxReplicas for maxBusyWaitSeconds"
	default:
		return CauseOrderNotFollowed, "other pods should have gone instead; the busy ones may have become unready or been evicted, or another tool may have changed a deletion cost"
	}
	if r.obstacle != "" {
		why += "; " + r.obstacle
	}
	return r.cause, why
}
