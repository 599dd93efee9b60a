package controller

import (
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/kubepods"
)

// To spare busy pods, the operator marks the pods that a scale-down should remove. Each evaluation derives the
// marks from the newest sample and compares them with those in the watch. It writes the count once they
// match, and removes any marks that it does not need, so a restart loses nothing.
//
// The patches are sent in the background. A webhook on pods that hangs thus delays no evaluation.

const (
	// markPoll is the time between evaluations while a scale-down waits for its marks.
	markPoll = 500 * time.Millisecond
	// markGap gives the ReplicaSet controller time to see the marks, because it may watch another API server.
	markGap = time.Second
	// roundGap gives our own watch time to show one round of patches before the next.
	roundGap = 2 * time.Second
	// maxRounds and maxRoundTime bound the attempt to mark the pods of one scale-down.
	maxRounds    = 5
	maxRoundTime = time.Minute
	// markBackOff is the time after a failure in which the operator decides as if it could not mark pods.
	markBackOff = time.Minute
	// restoreTimeout bounds the removal of marks when an AutoScaler stops using them.
	restoreTimeout = 5 * time.Second
)

// markState is the progress of marking pods.
type markState struct {
	// round is nil unless patches are being sent, or their result has not been collected.
	round *patchRound
	// rounds counts those for the present scale-down, and nextRound is the earliest time of another.
	rounds    int
	nextRound time.Time
	// completeSince is the time since which the watch has shown exactly the needed marks.
	completeSince time.Time
	// failure is why marking has failed, until it works or is no longer needed. It is tried again at retryAt.
	failure string
	retryAt time.Time
	// keepUntil is the earliest time at which marks that are not needed are removed.
	keepUntil time.Time
}

// patchRound is a set of patches that is sent in the background.
type patchRound struct {
	started time.Time
	// forScaleDown is not set if the round only removes marks that were left over.
	forScaleDown bool
	cancel       context.CancelFunc
	result       chan error
}

// startRound sends patches until they are done or the controller stops.
func (r *Reconciler) startRound(ctx context.Context, e *evaluation, mark, restore []string) {
	ctx, cancel := context.WithCancel(ctx)
	round := &patchRound{started: e.now, forScaleDown: e.busy.needsMarks, cancel: cancel, result: make(chan error, 1)}
	e.state.marks.round = round
	namespace := e.autoScaler.Namespace
	go func() {
		defer cancel()
		defer r.markLocks.lock(types.NamespacedName{Namespace: namespace})()
		round.result <- r.Marker.SetMarks(ctx, namespace, mark, restore)
	}()
}

// cancelMarking stops the patches of an AutoScaler. It is called by that AutoScaler's reconcile only.
func (s *states) cancelMarking(key types.NamespacedName) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if known := s.byName[key]; known != nil && known.marks.round != nil {
		known.marks.round.cancel()
		known.marks.round = nil
	}
}

// collectPatches takes note of a round that has ended.
func (r *Reconciler) collectPatches(ctx context.Context, e *evaluation) {
	marks := &e.state.marks
	round := marks.round
	if round == nil {
		return
	}
	var err error
	select {
	case err = <-round.result:
	default:
		if e.now.Sub(round.started) < maxRoundTime {
			return
		}
		round.cancel()
		err = context.DeadlineExceeded
	}
	marks.round, marks.nextRound = nil, e.now.Add(roundGap)
	if err == nil {
		return
	}
	log.FromContext(ctx).Info("the deletion cost of pods was not set", "why", err.Error())
	if !round.forScaleDown {
		marks.keepUntil = e.now.Add(markBackOff)
		return
	}
	if errors.Is(err, context.DeadlineExceeded) {
		r.failMarking(e, "patching a pod timed out; check the admission webhooks on pods")
		return
	}
	r.failMarking(e, publicMessage(err))
}

// failMarking gives up marks for a while. The scale-down then waits as it does without them.
func (r *Reconciler) failMarking(e *evaluation, why string) {
	marks := &e.state.marks
	if marks.failure == "" {
		r.Events.Eventf(e.autoScaler, nil, corev1.EventTypeWarning, reasonMarkingFailed, actionScale, "%s",
			shortened("idle pods cannot be marked to go first: "+why, maxNote))
	}
	marks.failure, marks.retryAt, marks.rounds = why, e.now.Add(markBackOff), 0
}

// ensureMarks reports whether the decided scale-down may be written. If not, it works toward that.
func (r *Reconciler) ensureMarks(ctx context.Context, e *evaluation) bool {
	if e.decision.Busy == nil || len(e.decision.Busy.ToMark) == 0 {
		return true
	}
	marks := &e.state.marks
	e.busy.needsMarks = true
	mark, restore := markChanges(e.busy.pods.Pods, e.decision.Busy.ToMark)
	complete := marks.round == nil && len(mark)+len(restore) == 0
	if !complete {
		marks.completeSince = time.Time{}
	}
	switch {
	case complete && marks.completeSince.IsZero():
		marks.completeSince = e.now
	case complete && e.now.Sub(marks.completeSince) >= markGap:
		return true
	case complete, marks.round != nil, e.now.Before(marks.nextRound):
	case marks.rounds == maxRounds:
		r.failMarking(e, "the marks do not last; another tool may be setting the annotation "+corev1.PodDeletionCost)
	default:
		marks.rounds++
		r.startRound(ctx, e, mark, restore)
	}
	e.requeueAfter = min(e.requeueAfter, markPoll)
	return false
}

// markChanges returns the pods to mark and to restore, so that exactly the needed ones are marked. Their
// names are sorted.
func markChanges(pods []scaling.Pod, needed []string) (mark, restore []string) {
	for i := range pods {
		p := &pods[i]
		switch _, isNeeded := slices.BinarySearch(needed, p.Name); {
		case isNeeded && p.Mark != scaling.Marked:
			mark = append(mark, p.Name)
		case !isNeeded && p.Mark != scaling.Unmarked:
			restore = append(restore, p.Name)
		}
	}
	return mark, restore
}

// restoreMarks ends an evaluation by removing the marks that no scale-down needs.
func (r *Reconciler) restoreMarks(ctx context.Context, e *evaluation) {
	marks := &e.state.marks
	switch {
	case r.Marker == nil || e.trace == nil || e.claim.binding == nil:
	case e.busy.pods == nil:
		if e.autoScaler.Status.Busy != nil { // the last threshold has just been removed
			r.restoreAllMarks(ctx, nameOf(e.autoScaler), e.target.object)
		}
	case e.busy.needsMarks && e.scaled:
		*marks = markState{}
	case e.busy.needsMarks && e.scaleError != nil && !isStale(e.scaleError):
		marks.keepUntil = e.now.Add(binding.WriteTimeout) // the write may yet arrive
	case !e.busy.needsMarks:
		marks.rounds, marks.completeSince = 0, time.Time{}
		if !e.now.Before(marks.retryAt) {
			marks.failure = ""
		}
		r.restoreLeftovers(ctx, e)
	}
}

func (r *Reconciler) restoreLeftovers(ctx context.Context, e *evaluation) {
	marks, pods := &e.state.marks, e.busy.pods.Pods
	// The ReplicaSet has yet to act on a scale-down, or may have to on one by the previous leader.
	inUse := len(pods) > int(e.target.replicas) && !isRollingOut(pods) || e.scaled || r.Arbiter.EarlierWrites() > 0
	if inUse || marks.round != nil || e.now.Before(marks.keepUntil) || e.now.Before(marks.nextRound) {
		return
	}
	if _, leftovers := markChanges(pods, nil); len(leftovers) > 0 {
		r.startRound(ctx, e, nil, leftovers)
	}
}

// restoreMarksOfBinding removes the marks of a workload whose owner is gone, perhaps while no operator ran.
func (r *Reconciler) restoreMarksOfBinding(ctx context.Context, b *v1alpha1.ScaleBinding) {
	if r.Marker == nil || b.Spec.Idle || b.Spec.OwnerRef == nil {
		return
	}
	if w, _ := workloadOfBinding(ctx, workloadsOr(r.Workloads, r.Kinds, r.Client), r.Kinds, b); w != nil {
		r.restoreAllMarks(ctx, types.NamespacedName{Namespace: b.Namespace, Name: b.Spec.OwnerRef.Name}, w)
	}
}

// restoreAllMarks makes one attempt, because a mark that stays only makes its pod go first, and must not
// keep a workload from its next autoscaler.
func (r *Reconciler) restoreAllMarks(ctx context.Context, owner types.NamespacedName, w *workload.Workload) {
	r.states.cancelMarking(owner)
	if !w.Kind.HonorsDeletionCost() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, restoreTimeout)
	defer cancel()
	selector, err := w.PodSelector(ctx, r.Client)
	if selector != nil {
		err = r.Marker.RestoreAll(ctx, owner.Namespace, kubepods.Query{Selector: selector, Workload: w})
	}
	if err != nil {
		log.FromContext(ctx).Info("pods may keep a low deletion cost", "target", string(w.Key()), "why", err.Error())
	}
}
