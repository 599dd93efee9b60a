package count

import (
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/stored"
)

// ZeroKind says whose a count of 0 is.
type ZeroKind uint8

const (
	// ZeroUnclaimed is a 0 of unknown origin, or no 0 at all. It is left alone, but an AutoScaler that
	// scales to zero may adopt it.
	ZeroUnclaimed ZeroKind = iota
	// ZeroIdle is an AutoScaler's own, and ends when there is work.
	ZeroIdle
	// ZeroStopped is a person's, and only a person ends it.
	ZeroStopped
)

// zeroFacts are what is known about a count of 0. managedFields do not name its writer, because a Scale
// omits a count of 0.
type zeroFacts struct {
	// recordedIdle and recordedStopped are what an earlier evaluation has recorded.
	recordedIdle, recordedStopped bool
	// pausedAtZero is set if the AutoScaler takes over from a replica manager that was paused at 0.
	pausedAtZero bool
	// wasRunning is set if the workload had replicas under this AutoScaler when it was last seen.
	wasRunning bool
	// timedPause is set if the 0 came during a pause with an end.
	timedPause bool
	// fromUpdate is set if the 0 came with an update of the workload, such as a deploy.
	fromUpdate bool
	// scaledToZero is set if the 0 was seen to come through /scale, so that any update has only repeated it.
	scaledToZero bool
	// expected is set if an update's 0 is probably no stop: the workload was just woken, or the update is
	// part of the deploy that replaced its replica manager.
	expected bool
	// takeover is set if the AutoScaler was not in charge of the workload until now.
	takeover bool
	// scalesToZero is set if the AutoScaler has minReplicas: 0.
	scalesToZero bool
}

func (f zeroFacts) kind() ZeroKind {
	// Before a takeover, a 0 through /scale may be KEDA's, and is no stop.
	fromUpdate := f.fromUpdate && (!f.scaledToZero || !f.wasRunning)
	switch {
	case f.recordedIdle:
		return ZeroIdle
	case f.recordedStopped, f.pausedAtZero:
		return ZeroStopped
	case fromUpdate && f.expected:
		return ZeroIdle
	case f.scalesToZero && (fromUpdate || f.takeover || (f.wasRunning && f.timedPause)):
		return ZeroIdle
	case f.wasRunning, f.scalesToZero:
		// Without the flag, an AutoScaler that scales to zero would adopt the 0 at the next takeover or deploy.
		return ZeroStopped
	}
	return ZeroUnclaimed
}

// WhoseZero tells whose a count of 0 is. The status stands in for a binding that was lost.
func (f *Facts) WhoseZero(before stored.Record) ZeroKind {
	a, t := f.AutoScaler, &f.Target
	if t.Replicas != 0 {
		return ZeroUnclaimed
	}
	b := &before.Binding
	sameWorkload, confirmed := before.TargetUID == t.UID, b.Confirmed == t.UID
	heldBefore := sameWorkload && before.Bound
	lost := sameWorkload && !confirmed
	// Claiming a workload again after its binding was deleted is not a takeover.
	isFirst := !confirmed && !heldBefore
	return zeroFacts{
		recordedIdle:    b.Idle || lost && before.Idle,
		recordedStopped: b.Stopped || lost && heldBefore && before.Stopped,
		pausedAtZero:    f.followsPauseAtZero(&before),
		wasRunning:      b.Guarded == t.UID || heldBefore && ptr.Deref(before.Replicas, 0) > 0,
		timedPause:      before.InTimedPause,
		fromUpdate:      t.Object.SetByUpdate(),
		scaledToZero:    f.Claim.ScaledToZero,
		expected:        f.Claim.Inherited > 0 || !b.WokenAt.IsZero(),
		takeover:        isFirst || before.Yielded,
		scalesToZero:    a.Spec.MinReplicas == 0,
	}.kind()
}

// followsPauseAtZero reports whether this is the takeover from a replica manager that was paused at 0.
func (f *Facts) followsPauseAtZero(before *stored.Record) bool {
	isTakeover := before.Binding.Pending || before.Yielded
	return isTakeover && f.Claim.PausedPredecessor && f.Claim.Inherited == 0
}

// IsStopped reports whether a person has stopped the workload of a binding whose owner is gone.
func IsStopped(w *workload.Workload, b stored.Binding, scaledToZero bool) bool {
	ignored := b.IgnoreManifestZero && w.SetByUpdate() && !scaledToZero
	facts := zeroFacts{recordedStopped: b.Stopped, wasRunning: b.Guarded == w.GetUID() && !ignored}
	return w.HasReplicas && w.Replicas == 0 && facts.kind() == ZeroStopped
}
