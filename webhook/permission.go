package webhook

import (
	"context"
	"errors"
	"fmt"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// VerbClaim is the RBAC verb on a ScaleBinding for taking over its replica count, if the
// configuration requires a permission.
const VerbClaim = "claim"

// AccessReviewer asks the API server's authorizer.
type AccessReviewer interface {
	Create(ctx context.Context, review *authorizationv1.SubjectAccessReview, opts metav1.CreateOptions) (*authorizationv1.SubjectAccessReview, error)
}

// takeover is the permission that a request needs to follow another AutoScaler as owner.
type takeover struct {
	*AutoScalerValidator
	a    *v1alpha1.AutoScaler
	user authenticationv1.UserInfo
	// previous describes the other AutoScaler.
	previous string
	reviewed bool
	// epoch of the binding after a claim that needs no permission.
	epoch int64
	// mayBeRetry is set if an earlier attempt may have been shed after its claim. After a second such claim, the
	// last owner would be unknown, and the next retry would need the permission.
	mayBeRetry bool
}

// authorizeTakeover adds an error if a follows another AutoScaler, or waits for one, without the
// permission. first is the AutoScaler that waits before a.
func (v *AutoScalerValidator) authorizeTakeover(ctx context.Context, a *v1alpha1.AutoScaler, c binding.Claimant, user authenticationv1.UserInfo, first *v1alpha1.AutoScaler, r *result) (*takeover, error) {
	t := &takeover{AutoScalerValidator: v, a: a, user: user, previous: "was held by another AutoScaler"}
	if v.Access == nil {
		return t, nil
	}
	var b v1alpha1.ScaleBinding // without one the epoch is 0
	if err := client.IgnoreNotFound(v.Live.Get(ctx, bindingKey(a), &b)); err != nil {
		return t, err
	}
	owner := lastOwner(&b)
	follows := b.Spec.Epoch > 0 && owner != a.Name // an unknown owner counts as another one
	switch {
	case follows && owner != "":
		t.previous = fmt.Sprintf("is or was held by AutoScaler %q", owner)
	case first != nil:
		t.previous = fmt.Sprintf("is awaited by AutoScaler %q", first.Name)
	case !follows:
		t.mayBeRetry = b.Spec.Epoch == 1 && !b.OwnerStored()
		t.epoch = b.Spec.Epoch + 1
		return t, nil
	}
	if !v.mayWait(a) && (first != nil || errors.As(v.Arbiter.Check(ctx, c), new(*binding.HeldError))) {
		return t, nil // it is refused because of the conflict
	}
	err := t.review(ctx, r)
	return t, err
}

// lastOwner is empty if the last owner is unknown. An unconfirmed claim after the first one does not
// count: the request may have been refused because it lacked this permission.
func lastOwner(b *v1alpha1.ScaleBinding) string {
	if b.Spec.OwnerRef != nil && (b.OwnerStored() || b.Spec.Epoch == 1) {
		return b.Spec.OwnerRef.Name
	}
	for i := range b.Status.Transitions {
		if t := &b.Status.Transitions[i]; t.Owner != "" && (t.Phase != v1alpha1.PhasePending || t.Epoch == 1) {
			return t.Owner
		}
	}
	return ""
}

// recheck asks for the permission if the binding had another owner between authorizeTakeover and the
// claim. The claim of a request that is refused here is released after its grace period.
func (t *takeover) recheck(ctx context.Context, claimed *v1alpha1.ScaleBinding, r *result) error {
	if t.Access == nil || t.reviewed || claimed.Spec.Epoch <= t.epoch {
		return nil
	}
	return t.review(ctx, r)
}

func (t *takeover) review(ctx context.Context, r *result) error {
	t.reviewed = true
	allowed, err := isAllowed(ctx, t.Access, t.user, &authorizationv1.ResourceAttributes{
		Namespace: t.a.Namespace, Verb: VerbClaim, Name: bindingKey(t.a).Name,
		Group: v1alpha1.GroupVersion.Group, Version: v1alpha1.GroupVersion.Version, Resource: "scalebindings",
	})
	if err != nil {
		return fmt.Errorf("reviewing whether %q may take over ScaleBinding %s: %w", t.user.Username, bindingKey(t.a), err)
	}
	if !allowed {
		r.errs = append(r.errs, field.Forbidden(targetPath, fmt.Sprintf(
			"the replica count of %s %s; to take it over, %q needs the verb %q on scalebindings.%s %s in namespace %q",
			targetOf(t.a).Describe(), t.previous, t.user.Username, VerbClaim, v1alpha1.GroupVersion.Group, bindingKey(t.a).Name, t.a.Namespace)))
	}
	return nil
}

func isAllowed(ctx context.Context, access AccessReviewer, user authenticationv1.UserInfo, to *authorizationv1.ResourceAttributes) (bool, error) {
	extra := make(map[string]authorizationv1.ExtraValue, len(user.Extra))
	for key, values := range user.Extra {
		extra[key] = authorizationv1.ExtraValue(values)
	}
	answer, err := access.Create(ctx, &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: user.Username, UID: user.UID, Groups: user.Groups, Extra: extra, ResourceAttributes: to,
	}}, metav1.CreateOptions{})
	return err == nil && answer.Status.Allowed, err
}
