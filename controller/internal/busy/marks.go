package busy

import (
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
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
func (p *Protector) startRound(ctx context.Context, s *State, f *count.Facts, mark, restore []string, forScaleDown bool) {
	ctx, cancel := context.WithCancel(ctx)
	round := &patchRound{started: f.Now, forScaleDown: forScaleDown, cancel: cancel, result: make(chan error, 1)}
	s.marks.round = round
	namespace := f.AutoScaler.Namespace
	go func() {
		defer cancel()
		defer p.Locks.Lock(types.NamespacedName{Namespace: namespace})()
		round.result <- p.Marker.SetMarks(ctx, namespace, mark, restore)
	}()
}

// CancelMarking stops the patches that are being sent.
func (s *State) CancelMarking() {
	if s.marks.round != nil {
		s.marks.round.cancel()
		s.marks.round = nil
	}
}

// collectPatches takes note of a round that has ended.
func (p *Protector) collectPatches(ctx context.Context, s *State, f *count.Facts) {
	marks := &s.marks
	round := marks.round
	if round == nil {
		return
	}
	var err error
	select {
	case err = <-round.result:
	default:
		if f.Now.Sub(round.started) < maxRoundTime {
			return
		}
		round.cancel()
		err = context.DeadlineExceeded
	}
	marks.round, marks.nextRound = nil, f.Now.Add(roundGap)
	if err == nil {
		return
	}
	log.FromContext(ctx).Info("the deletion cost of pods was not set", "why", err.Error())
	if !round.forScaleDown {
		marks.keepUntil = f.Now.Add(markBackOff)
		return
	}
	if errors.Is(err, context.DeadlineExceeded) {
		p.failMarking(s, f, "patching a pod timed out; check the admission webhooks on pods")
		return
	}
	p.failMarking(s, f, apierror.Message(err))
}

// failMarking gives up marks for a while. The scale-down then waits as it does without them.
func (p *Protector) failMarking(s *State, f *count.Facts, why string) {
	marks := &s.marks
	if marks.failure == "" {
		p.warn(f.AutoScaler, events.MarkingFailed, "pods that are not busy cannot be marked to go first: "+why)
	}
	marks.failure, marks.retryAt, marks.rounds = why, f.Now.Add(markBackOff), 0
}

// Marking is how far the marks of a scale-down are.
type Marking struct {
	// Needed is set if the scale-down depends on marks.
	Needed bool
	// Wait is 0 if the count may be written. Otherwise it says when to look again.
	Wait time.Duration
}

// Prepare works toward the marks that a decided scale-down needs.
func (p *Protector) Prepare(ctx context.Context, s *State, f *count.Facts, pods Pods, d *scaling.Decision) Marking {
	if d.Busy == nil || len(d.Busy.ToMark) == 0 || d.Replicas >= f.Target.Replicas {
		return Marking{}
	}
	marks := &s.marks
	mark, restore := markChanges(pods.Set.Pods, d.Busy.ToMark)
	complete := marks.round == nil && len(mark)+len(restore) == 0
	if !complete {
		marks.completeSince = time.Time{}
	}
	switch {
	case complete && marks.completeSince.IsZero():
		marks.completeSince = f.Now
	case complete && f.Now.Sub(marks.completeSince) >= markGap:
		return Marking{Needed: true}
	case complete, marks.round != nil, f.Now.Before(marks.nextRound):
	case marks.rounds == maxRounds:
		p.failMarking(s, f, "the marks do not last; another tool may be setting the annotation "+corev1.PodDeletionCost)
	default:
		marks.rounds++
		p.startRound(ctx, s, f, mark, restore, true)
	}
	return Marking{Needed: true, Wait: markPoll}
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

// Settle ends an evaluation that has decided by removing the marks that no scale-down needs.
func (p *Protector) Settle(ctx context.Context, s *State, f *count.Facts, pods Pods, marking Marking, write count.Attempt) {
	marks := &s.marks
	switch {
	case p.Marker == nil || f.Claim.Binding == nil:
	case pods.Set == nil:
		if f.Stored.SparedBusyPods { // the last threshold has just been removed
			s.CancelMarking()
			p.RestoreAll(ctx, f.Target.Object)
		}
	case marking.Needed && write.Succeeded():
		*marks = markState{}
		if pods.Set.Order == scaling.OrderWithinRevisions {
			marks.keepUntil = f.Now.Add(splitTime)
		}
	case marking.Needed && write.Err != nil && !apierror.IsStale(write.Err):
		marks.keepUntil = f.Now.Add(binding.WriteTimeout) // the write may yet arrive
	case !marking.Needed:
		marks.rounds, marks.completeSince = 0, time.Time{}
		if !f.Now.Before(marks.retryAt) {
			marks.failure = ""
		}
		if !write.Succeeded() {
			p.restoreLeftovers(ctx, s, f, pods.Set.Pods)
		}
	}
}

func (p *Protector) restoreLeftovers(ctx context.Context, s *State, f *count.Facts, pods []scaling.Pod) {
	marks := &s.marks
	// The ReplicaSet has yet to act on a scale-down, or may have to on one by the previous leader.
	inUse := len(pods) > int(f.Target.Replicas) && !isRollingOut(f, pods) || p.Arbiter.EarlierWrites() > 0
	if inUse || marks.round != nil || f.Now.Before(marks.keepUntil) || f.Now.Before(marks.nextRound) {
		return
	}
	if _, leftovers := markChanges(pods, nil); len(leftovers) > 0 {
		p.startRound(ctx, s, f, nil, leftovers, false)
	}
}

// RestoreAll removes all marks from a workload's pods.
// It makes one attempt, because a mark that stays only makes its pod go first, and must not
// keep a workload from its next autoscaler.
func (p *Protector) RestoreAll(ctx context.Context, w *workload.Workload) {
	if !w.Kind.HonorsDeletionCost() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, restoreTimeout)
	defer cancel()
	selector, err := w.PodSelector(ctx, p.Client)
	if selector != nil {
		err = p.Marker.RestoreAll(ctx, w.GetNamespace(), kubepods.Query{Selector: selector, Workload: w})
	}
	if err != nil {
		log.FromContext(ctx).Info("pods may keep a low deletion cost", "target", string(w.Key()), "why", err.Error())
	}
}
