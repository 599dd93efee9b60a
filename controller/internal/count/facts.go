// Package count answers whose count a workload has. It is pure: a [State] and [Facts] go in, and answers come out.
//
//	base.go        Which count does a decision start from, and which one is restored?
//	contention.go  Has another writer changed the count, and how soon is that undone?
//	write.go       What did we write, even if the response was lost?
//	zero.go        Is a count of 0 our own, or a person's?
//	deploy.go      Which count did the last deploy ask for?
//	binding.go     What must the ScaleBinding store?
//	shadow.go      Which count would a dry run have?
//	state.go       What is remembered, and what does the status show of it?
//	held.go        Which events change the count that we insist on?
package count

import (
	"errors"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/stored"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// Facts are what an evaluation knows about a count and who may write it, before it looks at any metric.
type Facts struct {
	Now time.Time
	// AutoScaler belongs to the cache and must not be changed.
	AutoScaler *v1alpha1.AutoScaler
	Stored     stored.Record
	Target     target.Target
	Claim      Claim
}

// Claim is an AutoScaler's right to write the replica count.
type Claim struct {
	// Checked is false if the evaluation ended before the claim was known.
	Checked bool
	// Binding names this AutoScaler. It is nil if none does.
	Binding *v1alpha1.ScaleBinding
	// Ownership is nil if the AutoScaler must not write. Err is then a *binding.HeldError or a *binding.ManagerError.
	Ownership *binding.Ownership
	Err       error
	// ManagersUnknown is why other replica managers could not be looked up.
	ManagersUnknown error
	// Zero says whose a count of 0 is, which only the binding can tell.
	Zero ZeroKind
	// Inherited is the count that a replica manager had set, which the deploy that replaced it may have lowered. It is
	// 0 except at the takeover.
	Inherited int32
	// PausedPredecessor is set at the takeover if that replica manager was paused.
	PausedPredecessor bool
	// ScaledToZero is set if the watch has seen the count go to 0 through /scale. Unlike a zero flag, that
	// is known even while the operator's writes fail.
	ScaledToZero bool
}

// Yields reports whether the binding names this AutoScaler while another replica manager scales the workload.
func (c *Claim) Yields() bool {
	return c.Binding != nil && errors.As(c.Err, new(*binding.ManagerError))
}

// Paused reports whether the AutoScaler is paused.
func (f *Facts) Paused() bool { return f.AutoScaler.PausedAt(f.Now) }

// Idle reports whether the count is an AutoScaler's own 0.
func (f *Facts) Idle() bool { return f.Claim.Zero == ZeroIdle }

// Stopped reports whether somebody else has scaled the workload to 0, so that it is left alone. An
// AutoScaler that could scale to 0 itself goes on recommending while it does not own the count, because
// that 0 is probably the owner's.
func (f *Facts) Stopped() bool {
	observes := f.Claim.Ownership == nil && f.AutoScaler.Spec.MinReplicas == 0
	return f.Target.Replicas == 0 && !f.Idle() && !observes
}

// InCharge reports whether this AutoScaler may write the replica count now.
func (f *Facts) InCharge() bool {
	return !f.AutoScaler.Spec.DryRun && f.Claim.Ownership != nil && !f.Paused() && !f.Stopped()
}

// Attempt is the result of an evaluation's write of the count. The zero value means that it made none.
type Attempt struct {
	Replicas int32
	// Sent means that the request went out, so it may have succeeded in spite of Err.
	Sent bool
	Err  error
	// Version is the workload's resourceVersion after a success.
	Version string
	// ZeroRetryWaits means that nothing was attempted, because the retry of a failed write of 0 is waiting for its turn.
	ZeroRetryWaits bool
}

// Succeeded reports whether the count is known to be written.
func (a Attempt) Succeeded() bool { return a.Sent && a.Err == nil }

// IdleAfter reports whether the count, as an evaluation leaves it, is the AutoScaler's own 0.
func (f *Facts) IdleAfter(write Attempt) bool {
	if write.Succeeded() {
		return write.Replicas == 0
	}
	return f.Idle() && f.Claim.Ownership != nil
}
