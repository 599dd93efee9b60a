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
	return other.UID != s.UID && workload.KeyOf(other.Spec.TargetRef) == workload.KeyOf(s.Spec.TargetRef) && byAge(*other, *s) < 0 && a.IsCandidate(other)
}

func byAge(a, b v1alpha1.AutoScaler) int {
	if a.CreationTimestamp.IsZero() != b.CreationTimestamp.IsZero() {
		return b.CreationTimestamp.Compare(a.CreationTimestamp.Time)
	}
	return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.UID, b.UID))
}

// WaiterBefore returns the AutoScaler that is to own the target of s before s does, or nil. It finds
// candidates by the index AutoScalerTarget of a cache and reads them live until one is confirmed.
func (a *Arbiter) WaiterBefore(ctx context.Context, cached client.Reader, s *v1alpha1.AutoScaler) (*v1alpha1.AutoScaler, error) {
	var list v1alpha1.AutoScalerList
	target := string(workload.KeyOf(s.Spec.TargetRef))
	if err := cached.List(ctx, &list, client.InNamespace(s.Namespace), client.MatchingFields{AutoScalerTarget: target}); err != nil {
		return nil, fmt.Errorf("looking up the AutoScalers of %s: %w", qualified(s.Namespace, target), err)
	}
	slices.SortFunc(list.Items, byAge)
	for i := range list.Items {
		if !a.WaitsBefore(&list.Items[i], s) {
			continue
		}
		var live v1alpha1.AutoScaler
		err := a.Live.Get(ctx, client.ObjectKeyFromObject(&list.Items[i]), &live)
		switch {
		case client.IgnoreNotFound(err) != nil:
			return nil, err
		case err == nil && a.WaitsBefore(&live, s):
			return &live, nil
		}
	}
	return nil, nil
}
