package count

import (
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/stored"
)

// Guard is closed while only this AutoScaler may write the count.
func (f *Facts) Guard() v1alpha1.GuardState {
	if f.Paused() || f.Target.Replicas == 0 && !f.Idle() {
		return v1alpha1.GuardOpen
	}
	return v1alpha1.GuardClosed
}

// ZeroFlags returns what the binding has to store, so that the operator can do without the AutoScaler.
func (f *Facts) ZeroFlags(idle bool, c *v1alpha1.Contention) binding.ZeroFlags {
	z := binding.ZeroFlags{Idle: idle, Stopped: f.Claim.Zero == ZeroStopped, IgnoreManifestZero: f.AutoScaler.Spec.MinReplicas == 0}
	if idle && !f.Paused() {
		z.WakeReplicas = f.wakeReplicas(c)
	}
	// The first deploy after a wake makes its tool a writer of the count, whether or not the guard has kept that.
	woken := stored.Read(nil, f.Claim.Binding, f.Now).Binding.WokenAt
	if !woken.IsZero() && !idle && f.Guard() == v1alpha1.GuardClosed && !f.Target.Object.SetByUpdate() {
		z.WokenAt = woken
	}
	return z
}

// ZeroFlagsOnceAwake returns the zero flags for a workload that was idle before this evaluation's write, and no longer is.
// A wake that undoes an update's 0 gets no time, so that the next such update is a stop.
func (f *Facts) ZeroFlagsOnceAwake(write Attempt, c *v1alpha1.Contention) binding.ZeroFlags {
	z := f.ZeroFlags(false, nil)
	undoesUpdate := Contended(c, f.Now) && c.To == 0
	if write.Succeeded() && f.Idle() && !undoesUpdate {
		return z.Woken(f.Now)
	}
	return z
}

// PauseMode returns what the guard has to know of the AutoScaler's pause. It is empty if there is none.
func (f *Facts) PauseMode() v1alpha1.PauseMode {
	if !f.Paused() {
		return ""
	}
	return v1alpha1.PauseKeepCount
}

// ZeroFlagsWhileYielding returns the zero flags for an AutoScaler that leaves the count to another replica manager.
func (f *Facts) ZeroFlagsWhileYielding(to *binding.ManagerError, c *v1alpha1.Contention) binding.ZeroFlags {
	known := stored.Read(nil, f.Claim.Binding, f.Now).Binding
	z := f.ZeroFlags(known.Idle, c)
	if known.Pending {
		// It has not taken over yet, so it passes on only what its predecessor left.
		z.Stopped = z.Stopped && known.Stopped
		if !f.Paused() {
			z.WakeReplicas = known.WakeReplicas
		}
	}
	// An HPA leaves a person's 0 alone. For others, such as KEDA, every 0 is their own.
	z.Stopped = z.Stopped && to.Kind == binding.HPAKind
	return z
}

// wakeReplicas returns the count of a deploy that was just undone, which may be the one that removes the
// AutoScaler, or else the predecessor's count or the lowest one of the awake workload.
func (f *Facts) wakeReplicas(c *v1alpha1.Contention) int32 {
	if c != nil && c.From == 0 && c.Manager != "" {
		return max(1, c.To)
	}
	s := &f.AutoScaler.Spec
	return max(1, f.Claim.Inherited, s.MinReplicas, ptr.Deref(s.ScaleToZero, v1alpha1.ScaleToZero{}).MinActiveReplicas)
}
