package webhook

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

const warnPauseEnds = "spec.paused: AutoScaler %q is paused, and that pause ends when this one takes over; " +
	"to continue it, copy paused and pausedUntil to this AutoScaler, and delete the old one while no deploy is running [takeover-ends-pause]"

// pauseWarnings warns an AutoScaler that would take over from a paused one, as in a rename.
func (v *AutoScalerValidator) pauseWarnings(ctx context.Context, a *v1alpha1.AutoScaler, conflict error) []string {
	var held *binding.HeldError
	now := v.Arbiter.Clock.Now()
	if !errors.As(conflict, &held) || held.Other != "" || a.PausedAt(now) {
		return nil
	}
	var holder v1alpha1.AutoScaler
	if v.Cached.Get(ctx, types.NamespacedName{Namespace: a.Namespace, Name: held.Holder}, &holder) != nil || !holder.PausedAt(now) {
		return nil
	}
	return []string{fmt.Sprintf(warnPauseEnds, holder.Name)}
}
