package controller

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/kubepods"
)

const (
	// causeOrderNotFollowed means that the workload removed a busy pod that the decision had spared.
	causeOrderNotFollowed = "OrderNotFollowed"
	// removalPatience is how long after a scale-down the end of a pod is put down to it.
	removalPatience = 10 * time.Minute
	// maxNamedPods is how many pods a message names.
	maxNamedPods = 3
)

// busyFacts are what an evaluation knows for sparing busy pods.
type busyFacts struct {
	// pods is nil without a busyThreshold.
	pods *scaling.PodSet
	// obstacle says why the operator cannot choose the pods that go. It is empty if it can.
	obstacle string
	// needsMarks is set if this evaluation's scale-down depends on marks.
	needsMarks bool
}

// findBusyPods finds the workload's pods and the order of their removal. It reports whether it watches them.
func (r *Reconciler) findBusyPods(ctx context.Context, e *evaluation) (watchesPods bool) {
	if !e.autoScaler.SparesBusyPods() {
		return false
	}
	r.collectPatches(ctx, e)
	set := &scaling.PodSet{}
	e.busy.pods = set
	if e.target.replicas == 0 {
		return false
	}
	pods, problem := r.findPods(ctx, e, scaling.PodRequest{})
	if problem.Reason != "" {
		set.Unknown, e.busy.obstacle = true, problem.Message
		return true
	}
	set.Pods = slices.DeleteFunc(slices.Clone(pods), func(p scaling.Pod) bool { return p.Phase == scaling.PodTerminating })
	set.Order, e.busy.obstacle = r.removalOrder(e, set.Pods)
	if set.Order == scaling.OrderByOrdinal {
		set.Ordinals = e.target.object.PodNames(e.target.replicas)
	}
	return true
}

// removalOrder returns how the workload picks among its pods, and what keeps the operator from choosing.
func (r *Reconciler) removalOrder(e *evaluation, pods []scaling.Pod) (order scaling.RemovalOrder, obstacle string) {
	hasLowestCost := func(p scaling.Pod) bool { return p.DeletionCost == kubepods.MarkCost }
	switch kind, marks := e.target.kind, &e.state.marks; {
	case kind.HasOrdinals():
		return scaling.OrderByOrdinal, "a StatefulSet removes its highest ordinals first"
	case !kind.HonorsDeletionCost():
		return scaling.OrderUnknown, fmt.Sprintf("a %s may remove any pod, so all must be idle", kind.Kind)
	case isRollingOut(pods):
		return scaling.OrderUnknown, "during a rollout any pod may be removed, so all must be idle"
	case r.Marker == nil:
		return scaling.OrderByReadiness, "idle pods cannot be made to go first; ask the platform's administrator to set config.markPods in the chart's values"
	case e.now.Before(marks.retryAt):
		return scaling.OrderByReadiness, "idle pods cannot be made to go first: " + marks.failure
	case slices.ContainsFunc(pods, hasLowestCost):
		return scaling.OrderByReadiness, "idle pods cannot be made to go first, because another tool has given a pod the lowest possible deletion cost"
	}
	return scaling.OrderByMarks, ""
}

// isRollingOut reports whether the pods belong to several ReplicaSets, among which a scale-down is split.
func isRollingOut(pods []scaling.Pod) bool {
	return slices.ContainsFunc(pods, func(p scaling.Pod) bool { return p.Controller != pods[0].Controller })
}

// restartBusyWait keeps the time in which the count cannot be written from counting as a wait. Otherwise
// the end of a long pause would remove busy pods at once.
func (e *evaluation) restartBusyWait() {
	if e.paused() || !e.mayWrite() && !e.autoScaler.Spec.DryRun {
		e.state.memory.BusyWait = scaling.BusyWait{}
	}
}

// beginsToWait reports whether a status has a wait for busy pods that the stored one lacks. Any other change
// of them is written with the load.
func beginsToWait(stored, next *v1alpha1.BusyStatus) bool {
	if stored == nil || next == nil {
		return stored != next
	}
	return stored.Deadline == nil && next.Deadline != nil || stored.AboveMaxSince == nil && next.AboveMaxSince != nil
}

// busyMessage says for which pods the scale-down waits, and until when.
func (e *evaluation) busyMessage() string {
	d := e.decision.Busy
	parts := []string{fmt.Sprintf("%s, until %s at the latest", ruleMessages[scaling.RuleWaitingForBusyPods], d.Deadline.UTC().Format(time.RFC3339))}
	if len(d.Pods) > 0 {
		parts[0] += ": " + listPods(d.Pods)
	}
	if d.Unmeasured > 0 {
		parts = append(parts, fmt.Sprintf("%d of them may be idle but lack a fresh sample", d.Unmeasured))
	}
	if e.busy.obstacle != "" {
		parts = append(parts, e.busy.obstacle)
	}
	return strings.Join(parts, "; ")
}

func listPods(names []string) string {
	if len(names) <= maxNamedPods {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:maxNamedPods], ", "), len(names)-maxNamedPods)
}

// removal is a scale-down that was written while pods were busy.
type removal struct {
	count
	// busy are the pods that were busy at the decision and have not been seen to go.
	busy            []string
	cause, obstacle string
}

// removalAt describes the write of a count. It is nil unless that is a scale-down while pods are busy.
func (e *evaluation) removalAt(to int32) *removal {
	d := e.decision.Busy
	if d == nil || len(d.Pods) == 0 || to >= e.target.replicas {
		return nil
	}
	return &removal{
		count: count{target: e.target.uid, replicas: to, at: e.now},
		busy:  slices.Clone(d.Pods), cause: d.Cause, obstacle: e.busy.obstacle,
	}
}

// confirmRemoval starts to look for the busy pods of the last write, which is now known to have succeeded.
func (s *state) confirmRemoval(e *evaluation) {
	if s.sentRemoval != nil {
		s.removal, s.sentRemoval = s.sentRemoval, nil
		e.requeueAfter = min(e.requeueAfter, conflictDelay)
	}
}

// reportRemovedPods reports the busy pods that the last scale-down has removed since the last evaluation.
func (r *Reconciler) reportRemovedPods(e *evaluation) {
	last, set := e.state.removal, e.busy.pods
	if last == nil || set == nil || set.Unknown {
		return
	}
	if last.target != e.target.uid || e.now.Sub(last.at) > removalPatience {
		e.state.removal = nil
		return
	}
	remains := make(map[string]bool, len(set.Pods))
	for i := range set.Pods {
		remains[set.Pods[i].Name] = true
	}
	removed := slices.DeleteFunc(slices.Clone(last.busy), func(name string) bool { return remains[name] })
	last.busy = slices.DeleteFunc(last.busy, func(name string) bool { return !remains[name] })
	if len(set.Pods) <= int(e.target.replicas) {
		e.state.removal = nil
	}
	if len(removed) == 0 {
		return
	}
	cause, why := last.explain()
	r.Telemetry.busyRemoved.WithLabelValues(cause).Add(float64(len(removed)))
	note := fmt.Sprintf("the scale-down to %d removed busy pods (%s): %s", last.replicas, listPods(removed), why)
	r.Events.Eventf(e.autoScaler, nil, corev1.EventTypeWarning, reasonBusyPodRemoved, actionScale, "%s", shortened(note, maxNote))
}

// explain returns the counter's reason and the event's text.
func (r *removal) explain() (cause, why string) {
	switch r.cause {
	case scaling.CauseWaitExpired:
		why = "it had waited for maxBusyWaitSeconds"
	case scaling.CauseMaxReplicasLowered:
		why = "the count had been above maxReplicas for maxBusyWaitSeconds"
	default:
		return causeOrderNotFollowed, "idle pods should have gone instead; the busy ones may have become unready or been evicted, or another tool may have changed a deletion cost"
	}
	if r.obstacle != "" {
		why += "; " + r.obstacle
	}
	return r.cause, why
}
