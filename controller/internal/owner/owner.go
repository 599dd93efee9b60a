// Package owner claims, writes and releases a workload's replica count. Package count tells it what to record.
//
//	target.go    finds the workload
//	bindings.go  finds an AutoScaler's ScaleBindings
//	claim.go     claims the count, or yields it to another replica manager
//	write.go     has the only write to /scale, and the checks before it
//	settle.go    updates the ScaleBinding at the end of an evaluation
//	release.go   ends a claim
//	leave.go     decides which count a workload is left with
//	wake.go      starts an idle workload that its AutoScaler leaves or yields
//	deploy.go    finishes a deploy that removed the AutoScaler
package owner

import (
	"context"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/keylock"
	"example.com/platform/autoscale-operator/controller/internal/lowered"
)

// Managers finds other replica managers of a workload, and returns a *binding.ManagerError if there is one.
type Managers interface {
	Find(ctx context.Context, namespace string, target workload.Key) error
}

// Owner makes all requests that concern the ownership of a count.
type Owner struct {
	// Client reads from the cache and writes to the API server.
	Client    client.Client
	Arbiter   *binding.Arbiter
	Managers  Managers
	Kinds     workload.Kinds
	Workloads *workload.Cache
	Events    events.Recorder
	Limits    v1alpha1.Limits
	Clock     clock.PassiveClock
	// Locks keep a scale write and a change of the owner of the same workload apart.
	Locks *keylock.Locks
	// Lowered knows how counts came down, where the workloads no longer show that.
	Lowered *lowered.Log
	// BeforeRelease is called with an abandoned binding, under its lock.
	BeforeRelease func(context.Context, *v1alpha1.ScaleBinding)
}

// PreviousLeader returns when the operator before this one was last seen, or the zero time.
func (o *Owner) PreviousLeader() time.Time {
	if o.Arbiter.PreviousLeader == nil {
		return time.Time{}
	}
	return o.Arbiter.PreviousLeader().LastSeen
}
