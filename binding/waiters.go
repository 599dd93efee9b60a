package binding

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
)

// MaxPerTarget is the largest number of AutoScalers of one workload: an owner, its successor and
// some dry runs. Each evaluation reads the others.
const MaxPerTarget = 10

// IsCandidate reports whether an AutoScaler asks for its target's replica count.
func (a *Arbiter) IsCandidate(s *v1alpha1.AutoScaler) bool {
	return s.DeletionTimestamp == nil && !s.Spec.DryRun && a.IsValid(s)
}

// WaitsBefore reports whether another AutoScaler is to own the target of s before s does. The older
// one is first; one that is not stored yet is last.
func (a *Arbiter) WaitsBefore(other, s *v1alpha1.AutoScaler) bool {
	return other.UID != s.UID && byAge(*other, *s) < 0 && a.asksForTargetOf(other, s)
}

func (a *Arbiter) asksForTargetOf(other, s *v1alpha1.AutoScaler) bool {
	return workload.KeyOf(other.Spec.TargetRef) == workload.KeyOf(s.Spec.TargetRef) && a.IsCandidate(other)
}

func byAge(a, b v1alpha1.AutoScaler) int {
	if a.CreationTimestamp.IsZero() != b.CreationTimestamp.IsZero() {
		return b.CreationTimestamp.Compare(a.CreationTimestamp.Time)
	}
	return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.UID, b.UID))
}

// WaiterBefore returns the AutoScaler that is to own the target of s before s does, or nil.
func (a *Arbiter) WaiterBefore(ctx context.Context, cached client.Reader, s *v1alpha1.AutoScaler) (*v1alpha1.AutoScaler, error) {
	return a.oldest(ctx, cached, s, func(other *v1alpha1.AutoScaler) bool { return a.WaitsBefore(other, s) })
}

// OtherWaiter returns the first AutoScaler in line for the target of s, apart from s and the named owner, or nil.
func (a *Arbiter) OtherWaiter(ctx context.Context, cached client.Reader, s *v1alpha1.AutoScaler, owner string) (*v1alpha1.AutoScaler, error) {
	waits := func(other *v1alpha1.AutoScaler) bool {
		return other.Name != s.Name && other.Name != owner && a.asksForTargetOf(other, s)
	}
	return a.oldest(ctx, cached, s, waits, client.Limit(MaxPerTarget))
}

// oldest returns the oldest matching AutoScaler for the target of s, or nil. It finds them by the index
// AutoScalerTarget of a cache, and reads them live until one is confirmed.
func (a *Arbiter) oldest(ctx context.Context, cached client.Reader, s *v1alpha1.AutoScaler, matches func(*v1alpha1.AutoScaler) bool, options ...client.ListOption) (*v1alpha1.AutoScaler, error) {
	var list v1alpha1.AutoScalerList
	target := workload.KeyOf(s.Spec.TargetRef)
	options = append(options, client.InNamespace(s.Namespace), client.MatchingFields{AutoScalerTarget: string(target)})
	if err := cached.List(ctx, &list, options...); err != nil {
		return nil, fmt.Errorf("looking up the AutoScalers of %s: %w", qualified(s.Namespace, target), err)
	}
	slices.SortFunc(list.Items, byAge)
	for i := range list.Items {
		if !matches(&list.Items[i]) {
			continue
		}
		var live v1alpha1.AutoScaler
		err := a.Live.Get(ctx, client.ObjectKeyFromObject(&list.Items[i]), &live)
		switch {
		case client.IgnoreNotFound(err) != nil:
			return nil, err
		case err == nil && matches(&live):
			return &live, nil
		}
	}
	return nil, nil
}
