package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
)

// claim is the AutoScaler's right to write the replica count.
type claim struct {
	checked   bool
	binding   *v1alpha1.ScaleBinding // names this AutoScaler; nil: none does
	ownership *binding.Ownership     // nil: must not write
	// err is why there is no holding: a *binding.HeldError or a *binding.ManagerError.
	err error
	// managersUnknown is why other replica managers could not be looked up.
	managersUnknown error
}

// yields reports whether the binding names this AutoScaler while another replica manager scales the workload.
func (c *claim) yields() bool {
	return c.binding != nil && errors.As(c.err, new(*binding.ManagerError))
}

// ensureClaim claims the replica count. Admission has usually done that, but it may have been
// off. Without the claim the evaluation goes on and only recommends.
func (r *Reconciler) ensureClaim(ctx context.Context, e *evaluation) (bool, error) {
	c := &e.claim
	if e.autoScaler.Spec.DryRun {
		c.checked = true
		return false, nil
	}
	err := r.confirm(ctx, e)
	var manager *binding.ManagerError
	var early *binding.TooEarlyError
	switch {
	case errors.As(err, &early):
		e.unchanged, e.requeueAfter = true, early.Wait
		return true, nil
	case errors.As(err, &manager) && c.binding != nil:
		if err := r.setZero(ctx, e, e.marksWhileYielding(manager)); err != nil {
			return true, err
		}
		yielded, conflict := r.Arbiter.Yield(ctx, c.binding, manager)
		if conflict != nil {
			return true, conflict
		}
		c.binding = yielded
	case manager != nil, isHeld(err):
	case err != nil:
		return true, err
	default:
		c.ownership = new(binding.OwnershipOf(c.binding))
	}
	c.checked, c.err = true, err
	return false, nil //nolint:nilerr // a lost claim is a fact of the evaluation
}

// confirm makes this AutoScaler the confirmed owner.
func (r *Reconciler) confirm(ctx context.Context, e *evaluation) (err error) {
	c := &e.claim
	if c.binding, err = r.ownBinding(ctx, e); err != nil {
		return err
	}
	e.recognizeZero(c.binding)
	if e.paused() && c.binding.Closed() {
		// Before anything can fail, so that the user can scale by hand.
		if c.binding, err = r.Arbiter.Update(ctx, c.binding, c.binding.Phase(), v1alpha1.GuardOpen, ""); err != nil {
			return err
		}
	}
	err = r.Managers.Find(ctx, e.autoScaler.Namespace, string(e.workload()))
	if manager := (*binding.ManagerError)(nil); err != nil && !errors.As(err, &manager) && c.binding.Confirmed(e.target.uid) {
		// A failed lookup does not end a confirmed claim.
		c.managersUnknown, err = err, nil
	}
	if err != nil {
		return err
	}
	defer r.locks.lock(e.bindingName())()
	ctx, cancel := context.WithTimeout(ctx, claimDeadline)
	defer cancel()
	// The marks come first, because the confirmation changes the facts that they were derived from.
	if err := r.setIdle(ctx, e, e.target.idle() || binding.IsIdle(c.binding, e.now)); err != nil {
		return err
	}
	confirmed, err := r.Arbiter.Confirm(ctx, c.binding, e.target.uid, e.guard())
	if err == nil {
		c.binding = confirmed
	}
	return err
}

// guard is closed while only this AutoScaler may write the count.
func (e *evaluation) guard() v1alpha1.GuardState {
	if e.paused() || e.target.replicas == 0 && !e.target.idle() {
		return v1alpha1.GuardOpen
	}
	return v1alpha1.GuardClosed
}

// ownBinding returns the ScaleBinding that names this AutoScaler, and claims it if none does.
// A cached one is enough, because the write itself verifies it live.
func (r *Reconciler) ownBinding(ctx context.Context, e *evaluation) (*v1alpha1.ScaleBinding, error) {
	cached, err := r.cachedBinding(ctx, e.bindingName())
	switch {
	case err != nil:
		return nil, err
	case cached != nil && cached.Spec.OwnerUID == e.autoScaler.UID && isFor(cached, e.workload()):
		return cached, nil
	}
	c := binding.NewClaimant(e.autoScaler, FieldManager)
	c.HasBinding = cached != nil
	// A waiting AutoScaler asks the API server only when the cache names no owner any more.
	if err := r.Arbiter.CheckCached(ctx, r.Client, c); cached != nil && isHeld(err) {
		return nil, err
	}
	if err := r.Arbiter.Check(ctx, c); err != nil {
		return nil, err
	}
	first, err := r.Arbiter.WaiterBefore(ctx, r.Client, e.autoScaler)
	if err != nil {
		return nil, err
	}
	if first != nil {
		return nil, &binding.HeldError{Namespace: c.Namespace, Target: c.Target, Holder: first.Name, Next: true}
	}
	return r.Arbiter.Claim(ctx, c)
}

// cachedBinding returns nil where there is no readable binding. The live read reports what is
// wrong with one.
func (r *Reconciler) cachedBinding(ctx context.Context, name types.NamespacedName) (*v1alpha1.ScaleBinding, error) {
	var b v1alpha1.ScaleBinding
	err := r.Client.Get(ctx, name, &b)
	if apierrors.IsNotFound(err) || err == nil && b.DecodeError != "" {
		return nil, nil
	}
	return &b, err
}

// updateBinding sets the phase and the guard to what the evaluation found.
func (r *Reconciler) updateBinding(ctx context.Context, e *evaluation) error {
	switch {
	case e.target.missing != "":
		return r.openGuard(ctx, e, v1alpha1.PhaseOrphaned, fmt.Sprintf("there is no %s to own", e.workload().Kind()))
	case e.specError != nil && e.paused():
		return r.openGuard(ctx, e, "", "")
	case e.claim.yields() && e.target.replicas > 0:
		return r.clearIdle(ctx, e)
	case e.claim.yields():
		return r.wakeForManager(ctx, e)
	case e.claim.ownership == nil:
		return nil
	}
	if err := r.clearIdle(ctx, e); err != nil {
		return err
	}
	phase, reason := v1alpha1.PhaseHeld, "no other writer changes the replica count any more"
	if e.contended() {
		phase, reason = v1alpha1.PhaseContended, otherWriter(e.state.contention)+" changed the replica count"
	}
	_, err := r.Arbiter.Update(ctx, e.claim.binding, phase, e.guard(), reason)
	return err
}

// openGuard lets others set the count. An empty phase keeps the binding's phase.
func (r *Reconciler) openGuard(ctx context.Context, e *evaluation, phase v1alpha1.ScaleBindingPhase, reason string) error {
	a := e.autoScaler
	owned, err := r.bindingsOf(ctx, nameOf(a))
	if err != nil {
		return err
	}
	for i := range owned {
		b := &owned[i]
		if b.DecodeError != "" || b.Spec.OwnerUID != a.UID || !isFor(b, targetOf(a)) || a.Spec.DryRun {
			continue
		}
		marks := binding.ZeroOf(b, e.now)
		if e.paused() {
			marks.WakeReplicas = 0
		}
		if b, err = r.Arbiter.SetZero(ctx, b, marks); err != nil {
			return err
		}
		if _, err := r.Arbiter.Update(ctx, b, cmp.Or(phase, b.Phase()), v1alpha1.GuardOpen, reason); err != nil {
			return err
		}
	}
	return nil
}

// bindingsOf returns the bindings that name an AutoScaler, which must not be changed.
func (r *Reconciler) bindingsOf(ctx context.Context, key types.NamespacedName) ([]v1alpha1.ScaleBinding, error) {
	var list v1alpha1.ScaleBindingList
	err := r.Client.List(ctx, &list, client.InNamespace(key.Namespace), client.MatchingFields{bindingOwner: key.Name}, readOnly)
	return list.Items, err
}

// isFor reports whether a binding is that of a workload. Its name does not tell.
func isFor(b *v1alpha1.ScaleBinding, target workload.Key) bool {
	return workload.KeyOf(b.Spec.TargetRef) == target
}

func isHeld(err error) bool {
	var held *binding.HeldError
	return errors.As(err, &held)
}
