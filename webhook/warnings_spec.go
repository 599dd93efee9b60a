package webhook

import (
	"fmt"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/spec"
)

// Warnings about a spec that is valid but probably a mistake.
const (
	warnUntilUnpaused  = "spec.pausedUntil: has no effect unless spec.paused is set [no-effect]"
	warnReasonUnpaused = "spec.pauseReason: has no effect unless spec.paused is set [no-effect]"
	warnUntilPassed    = "spec.pausedUntil: this time has passed, so the pause is over [pause-expired]"
	warnFixed          = "spec.maxReplicas: equals minReplicas, so metrics never change the count [fixed-count]"
	warnFloorUnused    = "spec.fallback.floorReplicas: has no effect, because it is not above minReplicas (%d) [no-effect]"

	//nolint:gosec // not a credential
	warnShortUpWindow   = "%s.scaleUpStabilizationSeconds: is shorter than the poll interval of %d s, so a single high sample scales up [short-window]"
	warnShortDownWindow = "%s.scaleDownStabilizationSeconds: is shorter than the poll interval of %d s, so a single low sample scales down [short-window]"
	warnToleranceUp     = "%s.toleranceUp: replicas are added only at %g times the load that they carry [wide-tolerance]"
	warnStepOverridden  = "%s.%s: has no effect, because %s.policies overrides it [no-effect]"
	warnToleranceDown   = "%s.toleranceDown: this metric never scales down [wide-tolerance]"

	warnScheduleEnded  = "%s.start: this event is over, so the schedule has no effect; correct the date or remove the schedule [schedule-ended]"
	warnScheduleMin    = "%s.minReplicas: has no effect, because it is not above spec.minReplicas (%d) [no-effect]"
	warnScheduleMax    = "%s.maxReplicas: has no effect, because it equals spec.maxReplicas [no-effect]"
	warnScheduleLow    = "%s.maxReplicas: is below spec.minReplicas, so the count stays at %d [schedule-below-minimum]"
	warnScheduleLifts  = "%s.minReplicas: raises spec.maxReplicas (%d) too while the schedule is active [schedule-raises-maximum]"
	warnFrozenBelowMin = "%s.minReplicas: is not reached, because the freeze starts at the same time; use an earlier schedule for it [frozen-before-bound]"
	warnFrozenAboveMax = "%s.maxReplicas: is not reached, because the freeze starts at the same time; use an earlier schedule for it [frozen-before-bound]"
)

type warningList []string

func (l *warningList) addIf(condition bool, format string, args ...any) {
	if condition {
		*l = append(*l, fmt.Sprintf(format, args...))
	}
}

func specWarnings(a *v1alpha1.AutoScaler, now time.Time) []string {
	s := &a.Spec
	var warnings warningList
	if s.PausedUntil != nil {
		warnings.addIf(!s.Paused, warnUntilUnpaused)
		warnings.addIf(s.Paused && !a.PausedAt(now), warnUntilPassed)
	}
	warnings.addIf(s.PauseReason != "" && !s.Paused, warnReasonUnpaused)
	scheduled := slices.ContainsFunc(s.Schedules, func(s v1alpha1.Schedule) bool { return s.MinReplicas != nil || s.MaxReplicas != nil })
	warnings.addIf(s.MinReplicas == s.MaxReplicas && !scheduled, warnFixed)

	poll := int32(spec.PollInterval(a).Seconds())
	warnings = append(warnings, behaviorWarnings("spec.behavior", s.Behavior, poll)...)
	for i := range s.Metrics {
		warnings = append(warnings, behaviorWarnings(fmt.Sprintf("spec.metrics[%d].behavior", i), s.Metrics[i].Behavior, poll)...)
	}
	warnings.addIf(s.Fallback != nil && s.Fallback.FloorReplicas <= s.MinReplicas, warnFloorUnused, s.MinReplicas)
	for i := range s.Schedules {
		path := fmt.Sprintf("spec.schedules[%d]", i)
		if spec.HasEnded(&s.Schedules[i], now) {
			warnings = append(warnings, fmt.Sprintf(warnScheduleEnded, path))
			continue
		}
		warnings = append(warnings, scheduleWarnings(path, &s.Schedules[i], s)...)
	}
	return warnings
}

func behaviorWarnings(path string, b *v1alpha1.Behavior, poll int32) []string {
	if b == nil {
		return nil
	}
	var warnings warningList
	isShort := func(window *int32) bool { return window != nil && *window > 0 && *window < poll }
	warnings.addIf(isShort(b.ScaleUpStabilizationSeconds), warnShortUpWindow, path, poll)
	warnings.addIf(isShort(b.ScaleDownStabilizationSeconds), warnShortDownWindow, path, poll)
	up, err := v1alpha1.ParseShare(b.ToleranceUp)
	warnings.addIf(err == nil && up >= 0.5, warnToleranceUp, path, 1+up)
	down, err := v1alpha1.ParseShare(b.ToleranceDown)
	warnings.addIf(err == nil && down == 1, warnToleranceDown, path)
	hasPolicies := func(r *v1alpha1.ScalingRules) bool { return r != nil && len(r.Policies) > 0 }
	warnings.addIf(hasPolicies(b.ScaleUp) && b.ScaleUpMaxStep != nil, warnStepOverridden, path, "scaleUpMaxStep", "scaleUp")
	warnings.addIf(hasPolicies(b.ScaleUp) && b.ScaleUpRate != nil, warnStepOverridden, path, "scaleUpRate", "scaleUp")
	warnings.addIf(hasPolicies(b.ScaleDown) && b.ScaleDownMaxStep != nil, warnStepOverridden, path, "scaleDownMaxStep", "scaleDown")
	return warnings
}

func scheduleWarnings(path string, schedule *v1alpha1.Schedule, s *v1alpha1.AutoScalerSpec) []string {
	var warnings []string
	if low := schedule.MinReplicas; low != nil {
		switch {
		case *low <= s.MinReplicas:
			warnings = append(warnings, fmt.Sprintf(warnScheduleMin, path, s.MinReplicas))
		case schedule.Freeze == v1alpha1.FreezeAll:
			warnings = append(warnings, fmt.Sprintf(warnFrozenBelowMin, path))
		case schedule.MaxReplicas == nil && *low > s.MaxReplicas:
			warnings = append(warnings, fmt.Sprintf(warnScheduleLifts, path, s.MaxReplicas))
		}
	}
	if high := schedule.MaxReplicas; high != nil {
		switch {
		case *high < s.MinReplicas:
			warnings = append(warnings, fmt.Sprintf(warnScheduleLow, path, s.MinReplicas))
		case *high == s.MaxReplicas:
			warnings = append(warnings, fmt.Sprintf(warnScheduleMax, path))
		case schedule.Freeze != "" && *high < s.MaxReplicas:
			warnings = append(warnings, fmt.Sprintf(warnFrozenAboveMax, path))
		}
	}
	return warnings
}
