package rules

import (
	"fmt"
	"math"
	"slices"

	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// A list of policies overrides the step fields of its direction, so a rule that limits those fields would
// not bind it. Rules therefore see, in the step fields, the most that the list allows.

// maxStepPercent keeps a percentage within an int32 when it is compounded.
const maxStepPercent = 1e9

// exposePolicies replaces the step fields that the policies of a behavior override. b may be nil.
func exposePolicies(b *v1alpha1.Behavior, s *v1alpha1.AutoScalerSpec) {
	if b == nil {
		return
	}
	if up := b.ScaleUp; up != nil && len(up.Policies) > 0 {
		b.ScaleUpMaxStep, b.ScaleUpRate = largestStep(up, s, true), nil
		if p := up.Policies[0]; len(up.Policies) == 1 {
			b.ScaleUpRate = &v1alpha1.ScaleRate{MaxReplicas: stepOf(p), PeriodSeconds: p.PeriodSeconds}
		}
	}
	if down := b.ScaleDown; down != nil && len(down.Policies) > 0 {
		b.ScaleDownMaxStep = largestStep(down, s, false)
	}
}

// largestStep returns the most that policies allow within one poll interval: a percentage if all of them
// are percentages, else a number of replicas, for which a percentage counts of maxReplicas.
func largestStep(rules *v1alpha1.ScalingRules, s *v1alpha1.AutoScalerSpec, up bool) *intstr.IntOrString {
	hasPods := slices.ContainsFunc(rules.Policies, func(p v1alpha1.ScalingPolicy) bool { return p.Type == v1alpha1.PolicyPods })
	sizes := make([]float64, len(rules.Policies))
	for i, p := range rules.Policies {
		sizes[i] = perInterval(p, s.PollIntervalSeconds, up)
		if hasPods && p.Type == v1alpha1.PolicyPercent {
			sizes[i] = min(sizes[i], 100) / 100 * float64(s.MaxReplicas)
		}
	}
	chosen := v1alpha1.ScalingPolicy{Type: v1alpha1.PolicyPercent, Value: int32(math.Ceil(slices.Max(sizes)))}
	if rules.SelectPolicy == v1alpha1.SelectMin {
		chosen.Value = int32(math.Ceil(slices.Min(sizes)))
	}
	if hasPods {
		chosen.Type = v1alpha1.PolicyPods
	}
	return new(stepOf(chosen))
}

// perInterval is the size of a policy within one poll interval, in which a short period starts several times.
func perInterval(p v1alpha1.ScalingPolicy, pollSeconds int32, up bool) float64 {
	periods := math.Ceil(float64(pollSeconds) / float64(max(1, p.PeriodSeconds)))
	if up && p.Type == v1alpha1.PolicyPercent && periods > 1 {
		return min(100*(math.Pow(1+float64(p.Value)/100, periods)-1), maxStepPercent)
	}
	return float64(p.Value) * periods
}

func stepOf(p v1alpha1.ScalingPolicy) intstr.IntOrString {
	if p.Type == v1alpha1.PolicyPercent {
		return intstr.FromString(fmt.Sprintf("%d%%", p.Value))
	}
	return intstr.FromInt32(p.Value)
}
