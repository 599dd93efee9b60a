package webhook

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// rejectSecondWaiter keeps a forgotten waiter from taking over in place of the successor that a deploy adds.
// Concurrent requests can both pass, and then the older one goes first.
func (v *AutoScalerValidator) rejectSecondWaiter(ctx context.Context, a *v1alpha1.AutoScaler, conflict binding.Conflict, r *result) error {
	owner, err := v.ownerIn(ctx, a, conflict)
	if err != nil {
		return err
	}
	waiter, err := v.Arbiter.OtherWaiter(ctx, v.Cached, a, owner)
	if waiter != nil {
		r.errs = append(r.errs, field.Forbidden(targetPath, fmt.Sprintf(
			"AutoScaler %q already waits for %s, and only one may; remove that one, or make it a dry run, before you deploy this change",
			waiter.Name, targetOf(a).Describe())))
	}
	return err
}

// ownerIn returns the name of the AutoScaler that owns the count in a conflict, or is about to. If the conflict is with
// another replica manager, an AutoScaler that has never taken over is a waiter, even though the binding names it.
func (v *AutoScalerValidator) ownerIn(ctx context.Context, a *v1alpha1.AutoScaler, conflict binding.Conflict) (string, error) {
	if held, ok := errors.AsType[*binding.HeldError](conflict); ok {
		return held.Holder, nil
	}
	var b v1alpha1.ScaleBinding
	if err := v.Cached.Get(ctx, bindingKey(a), &b); err != nil {
		return "", client.IgnoreNotFound(err)
	}
	if b.Spec.OwnerRef == nil || b.Spec.TargetUID == "" {
		return "", nil
	}
	return b.Spec.OwnerRef.Name, nil
}

// stopWarning is for an owner that becomes a dry run. A failed lookup only leaves out the waiter.
func (v *AutoScalerValidator) stopWarning(ctx context.Context, owner *v1alpha1.AutoScaler) string {
	target := targetOf(owner).Describe()
	if waiter, err := v.Arbiter.OtherWaiter(ctx, v.Cached, owner, owner.Name); err == nil && waiter != nil {
		return fmt.Sprintf(warnWaiterTakesOver, target, waiter.Name)
	}
	return fmt.Sprintf(warnStopsScaling, target)
}
