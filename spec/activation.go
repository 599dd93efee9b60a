package spec

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// setActivation marks a metric that can wake the workload. Such a metric has a value without pods. Nothing
// tells whether the average of a MetricProfile has one, so that counts only if it has a threshold.
func setActivation(to *scaling.Metric, a *v1alpha1.AutoScaler, m *v1alpha1.MetricSpec) error {
	var threshold float64
	switch {
	case to.PerPod != nil:
		return nil
	case m.ActivationThreshold != "":
		var err error
		if threshold, err = v1alpha1.ParseThreshold(m.ActivationThreshold); err != nil {
			return err
		}
	case a.Spec.MinReplicas != 0, to.Semantics == scaling.PerReplicaAverage && m.SourceType() == v1alpha1.MetricTypePrometheus:
		return nil
	}
	// A sample always counts until the next one is due.
	maxAge := max(seconds(cmp.Or(m.MaxAgeSeconds, v1alpha1.DefaultMaxAgeSeconds)), PollInterval(a))
	to.Activation = &scaling.Activation{Threshold: threshold, MaxAge: maxAge}
	// Samples that were inactive by another threshold must not count toward the cooldown.
	to.Key ^= math.Float64bits(threshold)
	return nil
}

// scaleToZero completes the policy of an AutoScaler whose minReplicas is 0.
func scaleToZero(p *scaling.Policy, a *v1alpha1.AutoScaler) {
	settings := cmp.Or(a.Spec.ScaleToZero, &v1alpha1.ScaleToZero{})
	minActive := max(1, settings.MinActiveReplicas)
	p.ScaleToZero = scaling.ScaleToZero{Cooldown: defaultCooldown(p), MinActiveReplicas: minActive}
	if settings.CooldownSeconds != nil {
		p.ScaleToZero.Cooldown = seconds(*settings.CooldownSeconds)
	}
	// A MetricProfile may have changed since admission. A workload that could not wake must not sleep.
	if p.MinReplicas > 0 || !canWake(p, a) {
		p.MinReplicas = max(p.MinReplicas, minActive)
	}
	// As with every minimum, a schedule's lower maximum yields to it.
	p.MaxReplicas = max(p.MaxReplicas, settings.MinActiveReplicas)
}

// defaultCooldown is the longest scale-down window of the metrics that can wake the workload, or of all
// metrics if only schedules can.
func defaultCooldown(p *scaling.Policy) time.Duration {
	bySchedules := !slices.ContainsFunc(p.Metrics, func(m scaling.Metric) bool { return m.Activation != nil })
	var longest time.Duration
	for i := range p.Metrics {
		if m := &p.Metrics[i]; bySchedules || m.Activation != nil {
			longest = max(longest, m.Behavior.DownStabilization)
		}
	}
	return longest
}

// canWake reports whether a schedule, or a metric that is meant to, can wake the workload.
func canWake(p *scaling.Policy, a *v1alpha1.AutoScaler) bool {
	for i := range a.Spec.Metrics {
		if a.Spec.Metrics[i].ActivationThreshold != "" && p.Metrics[i].Activation != nil {
			return true
		}
	}
	return slices.ContainsFunc(a.Spec.Schedules, hasMinimum)
}

func hasMinimum(s v1alpha1.Schedule) bool { return value(s.MinReplicas) > 0 }

const thresholdFix = "so it has no value at 0 replicas and cannot wake the workload; " +
	"move activationThreshold to a metric from outside the pods, such as the length of a queue"

// activationErrors returns the errors in the settings for scaling to zero that do not depend on a profile.
func activationErrors(path *field.Path, a *v1alpha1.AutoScaler) field.ErrorList {
	var errs field.ErrorList
	wakes := slices.ContainsFunc(a.Spec.Schedules, hasMinimum)
	for i := range a.Spec.Metrics {
		m := &a.Spec.Metrics[i]
		if m.ActivationThreshold == "" {
			continue
		}
		wakes = true
		if PodMetric(a, m, nil) != nil {
			errs = append(errs, field.Forbidden(path.Child("metrics").Index(i).Child("activationThreshold"),
				fmt.Sprintf("a metric of type %s is measured in the pods, %s", m.SourceType(), thresholdFix)))
		}
	}
	if a.Spec.MinReplicas == 0 && !wakes {
		errs = append(errs, field.Invalid(path.Child("minReplicas"), 0, "nothing could wake the workload from 0 replicas; "+
			"set activationThreshold on a metric from outside the pods, such as the length of a queue, or add a schedule with minReplicas, or set this field to 1"))
	}
	return errs
}

// CheckActivation returns an error if metric i of an AutoScaler has an activation threshold although its
// profile is measured in the pods.
func CheckActivation(a *v1alpha1.AutoScaler, i int, p *v1alpha1.MetricProfile) field.ErrorList {
	if a.Spec.Metrics[i].ActivationThreshold == "" || p.Spec.PerPod == nil {
		return nil
	}
	return field.ErrorList{field.Forbidden(field.NewPath("spec", "metrics").Index(i).Child("activationThreshold"),
		fmt.Sprintf("MetricProfile %q is measured in the pods, %s", p.Name, thresholdFix))}
}
