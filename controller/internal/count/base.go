package count

import (
	"time"

	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/spec"
)

// maxRestoreAge is how long a count is still restored after the operator went down, or after the workload was recreated.
const maxRestoreAge = 2 * spec.RefreshInterval

// Base returns the count that a decision starts from.
func (s *State) Base(f *Facts, maxReplicas int32) int32 {
	if s.shadow != nil {
		return s.shadow.Replicas
	}
	return s.Owned(f, maxReplicas)
}

// Owned returns the workload's count, or a higher one that another writer lowered or that
// its predecessor had, up to the maximum.
func (s *State) Owned(f *Facts, maxReplicas int32) int32 {
	owned, inCharge := s.held.toRestore()
	_, sameWorkload := s.held.lastSeen(f.Target.UID)
	recreated := f.Now.Sub(f.Target.Created) <= maxRestoreAge
	// An inherited count comes from this evaluation, so it does not matter what the last one has missed.
	mayBeOutdated := f.Stored.MayHaveBeenInactive && f.Claim.Inherited <= f.Target.Replicas
	if !inCharge || !f.InCharge() || mayBeOutdated || !sameWorkload && !recreated {
		return f.Target.Replicas
	}
	return max(f.Target.Replicas, min(owned, maxReplicas))
}

// TakesOver reports whether the AutoScaler would take charge of the workload if it got the claim now.
func (f *Facts) TakesOver() bool {
	heldBefore := f.Stored.Bound && f.Stored.TargetUID == f.Target.UID
	return !heldBefore && !f.Paused()
}

// Inherit makes the predecessor's count the one to restore. It does so even if the workload still has that count,
// because the deploy may lower it before the guard has closed.
func (s *State) Inherit(f *Facts) {
	if !f.InCharge() || f.Claim.Inherited == 0 {
		return
	}
	if _, known := s.held.toRestore(); !known || f.Claim.Inherited > f.Target.Replicas {
		s.held.observed(Count{Target: f.Target.UID, Replicas: f.Target.Replicas}, f.Claim.Inherited)
	}
}

// OwnedWorkload returns the workload whose count the AutoScaler has owned since its last evaluation, if there is one.
func (s *State) OwnedWorkload(f *Facts) types.UID {
	if s.held.baseline == nil || f.Paused() || f.Stored.MayHaveBeenInactive {
		return ""
	}
	return s.held.baseline.Target
}

// SeeTarget compares the workload, or its absence, with what is remembered. previousLeader returns when another
// operator was last seen, which the status does not tell, because a steady AutoScaler writes none.
func (s *State) SeeTarget(f *Facts, previousLeader func() time.Time) {
	if s.held.statusChecked() {
		s.checkStoredCount(f, previousLeader)
	}
	_, known := s.held.lastSeen(f.Target.UID)
	if isAnother := f.Stored.TargetUID != f.Target.UID && !known; isAnother || f.Target.Missing != "" {
		s.contention = nil
	}
}

// checkStoredCount decides, in the first evaluation of this process, whether the count that the status
// has is still the AutoScaler's. Restoring it needs no metric, so it must not undo what a person chose
// while no operator ran, or bring back the count of another day.
func (s *State) checkStoredCount(f *Facts, previousLeader func() time.Time) {
	t := &f.Target
	_, inCharge := s.held.toRestore()
	last, known := s.held.lastSeen(t.UID)
	switch {
	case !inCharge, t.Missing == "" && known && last == t.Replicas:
	case f.Now.Sub(f.Stored.LastActive) > maxRestoreAge && f.Now.Sub(previousLeader()) > maxRestoreAge:
		s.held.superseded()
	case t.ScaledByOthers():
		s.held.conceded(t.Replicas) // the guard rejects that unless it is opened or uninstalled on purpose
	}
}

// FollowPerson accepts a stop, or a count with which a person has woken an idle workload, and reports whether
// there was either. The guard allows both, so they are no contention. The API server records no manager of a
// /scale write from 0.
func (s *State) FollowPerson(f *Facts) bool {
	t := &f.Target
	last, known := s.held.lastSeen(t.UID)
	wasIdle := known && last == 0
	switch {
	case f.Stopped():
		s.leaveToOthers()
		s.shadow = nil
	case wasIdle && t.Replicas > 0 && !t.Unset && (t.ScaledByOthers() || t.Unowned):
		s.held.superseded()
	default:
		return false
	}
	return true
}

func (s *State) leaveToOthers() {
	s.held.leftToOthers()
	s.contention = nil
}
