package webhook

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// Warnings about an AutoScaler and the objects that it names.
const (
	warnWaits        = "spec.claimPolicy: %s; this AutoScaler waits, and takes over when that is deleted [waits-for-owner]"
	warnWaitsBecause = "spec.claimPolicy: this AutoScaler waits, because %s [waits-for-owner]"
	warnDryRun       = "spec.dryRun: %s; this AutoScaler only recommends [dry-run]"
	warnStopsScaling = "spec.dryRun: this AutoScaler stops scaling %s; to keep it scaling, remove dryRun from the manifest [stops-scaling]"

	warnWaiterTakesOver = "spec.dryRun: this AutoScaler stops scaling %s, and the waiting AutoScaler %q takes over; " +
		"to prevent that, remove the waiter first, or remove dryRun from the manifest [stops-scaling]"
)

// Warnings whose text comes from another package.
const (
	warnPlatformRule  = "%s [platform-rule]"
	warnInvalidNumber = "%s [invalid-number]"
)

// formatEach returns one warning for each text.
func formatEach(format string, texts []string) []string {
	var warnings []string
	for _, text := range texts {
		warnings = append(warnings, fmt.Sprintf(format, text))
	}
	return warnings
}

// warnings about an AutoScaler that is admitted. A failed lookup only means fewer warnings.
func (v *AutoScalerValidator) warnings(ctx context.Context, a *v1alpha1.AutoScaler, r result) admission.Warnings {
	var warnings admission.Warnings
	if r.waitWarning != "" {
		warnings = append(warnings, r.waitWarning)
	}
	var manager *binding.ManagerError
	if a.Spec.DryRun && errors.As(v.Managers.Find(ctx, a.Namespace, targetOf(a)), &manager) {
		conflict := manager.Reason()
		if manager.IsRollout() {
			conflict = manager.Error() // There is nothing to compare on a Deployment that stays at 0.
		}
		warnings = append(warnings, fmt.Sprintf(warnDryRun, conflict))
	}
	return slices.Concat(v.metricWarnings(ctx, a), v.orderWarnings(a), v.verticalWarnings(ctx, a), warnings, v.targetWarnings(ctx, a), specWarnings(a, v.Arbiter.Clock.Now()), r.warnings)
}

// warningsWithoutLookups are those that follow from the spec and from the checks.
func (v *AutoScalerValidator) warningsWithoutLookups(a *v1alpha1.AutoScaler, r result) admission.Warnings {
	var waits []string
	if r.waitWarning != "" {
		waits = append(waits, r.waitWarning)
	}
	return slices.Concat(v.orderWarnings(a), waits, specWarnings(a, v.Arbiter.Clock.Now()), r.warnings)
}

// holds reports whether the cache knows an AutoScaler as the owner of its workload's replica count.
func (v *AutoScalerValidator) holds(ctx context.Context, a *v1alpha1.AutoScaler) bool {
	var b v1alpha1.ScaleBinding
	return wantsClaim(a) && v.Cached.Get(ctx, bindingKey(a), &b) == nil && !b.Free() && b.Spec.OwnerUID == a.UID
}
