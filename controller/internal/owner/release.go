package owner

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/target"
)

// ReleaseStale releases the bindings that name an AutoScaler which is gone (nil), a dry run, or
// has another target. It returns a wait while a claim is so young that its owner may not be
// stored yet, and while the API server contradicts the cache.
func (o *Owner) ReleaseStale(ctx context.Context, key types.NamespacedName, a *v1alpha1.AutoScaler) (time.Duration, error) {
	named, err := o.bindingsOf(ctx, key)
	if err != nil {
		return 0, err
	}
	var wait time.Duration
	for i := range named {
		b := &named[i]
		if b.DecodeError != "" || a != nil && o.owns(a, b) {
			continue
		}
		again, err := o.release(ctx, b, a)
		if err != nil {
			return 0, fmt.Errorf("releasing ScaleBinding %s/%s: %w", b.Namespace, b.Name, err)
		}
		wait = retry.Earliest(wait, again)
	}
	return wait, nil
}

// owns reports whether an AutoScaler keeps a binding that names it. A confirmed owner does,
// even if its spec is invalid now.
func (o *Owner) owns(a *v1alpha1.AutoScaler, b *v1alpha1.ScaleBinding) bool {
	asks := b.OwnerStored() && !a.Spec.DryRun || o.Arbiter.IsCandidate(a)
	return asks && b.Spec.OwnerUID == a.UID && IsFor(b, target.KeyOf(a))
}

// release releases a binding. An unreadable one does not stop the others of its owner.
func (o *Owner) release(ctx context.Context, cached *v1alpha1.ScaleBinding, a *v1alpha1.AutoScaler) (time.Duration, error) {
	defer o.Locks.Lock(client.ObjectKeyFromObject(cached))()
	b, wait, err := o.Arbiter.Abandoned(ctx, cached.Namespace, cached.Name, cached.Spec.OwnerUID)
	switch {
	case b != nil:
		o.BeforeRelease(ctx, b)
		wait, err = o.leave(ctx, b, a)
	case wait == 0 && !cached.Free():
		// Only the live read has kept this claim. If its owner is deleted before the watch has seen it, no event follows.
		wait = binding.GracePeriod
	}
	var broken *binding.InvalidBindingError
	switch {
	case apierror.IsStale(err):
		return retry.Soon, nil // it changed meanwhile
	case errors.As(err, &broken):
		log.FromContext(ctx).Info("a ScaleBinding that names this AutoScaler cannot be released", "why", broken.Error())
		return 0, nil
	}
	return wait, err
}
