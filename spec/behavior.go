package spec

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// defaultScaleUp is an HPA's.
var defaultScaleUp = []scaling.Step{{Percent: 100, Period: 15 * time.Second}, {Replicas: 4, Period: 15 * time.Second}}

func behavior(b *v1alpha1.Behavior, poll time.Duration) (scaling.Behavior, error) {
	if b == nil {
		b = &v1alpha1.Behavior{}
	}
	window := int32(v1alpha1.DefaultScaleDownStabilizationSeconds)
	if b.ScaleDownStabilizationSeconds != nil {
		window = *b.ScaleDownStabilizationSeconds
	}
	translated := scaling.Behavior{
		UpStabilization:   seconds(value(b.ScaleUpStabilizationSeconds)),
		DownStabilization: seconds(window),
		DownMinInterval:   seconds(value(b.ScaleDownMinIntervalSeconds)),
	}
	errs := []error{
		addStep(&translated.Up, "scaleUpMaxStep", b.ScaleUpMaxStep, poll),
		addStep(&translated.Down, "scaleDownMaxStep", b.ScaleDownMaxStep, poll),
		setTolerance(&translated.ToleranceUp, "toleranceUp", b.ToleranceUp),
		setTolerance(&translated.ToleranceDown, "toleranceDown", b.ToleranceDown),
	}
	if r := b.ScaleUpRate; r != nil {
		errs = append(errs, addStep(&translated.Up, "scaleUpRate.maxReplicas", &r.MaxReplicas, seconds(r.PeriodSeconds)))
	}
	errs = append(errs,
		applyRules(&translated.Up, &translated.SelectUp, "scaleUp", b.ScaleUp),
		applyRules(&translated.Down, &translated.SelectDown, "scaleDown", b.ScaleDown))
	if len(translated.Up) == 0 {
		translated.Up = defaultScaleUp
	}
	return translated, cmp.Or(errs...)
}

var selects = map[v1alpha1.PolicySelect]scaling.Select{
	v1alpha1.SelectMax:      scaling.SelectMax,
	v1alpha1.SelectMin:      scaling.SelectMin,
	v1alpha1.SelectDisabled: scaling.SelectDisabled,
}

// applyRules replaces the steps of one direction with the policies, if there are any.
func applyRules(steps *[]scaling.Step, selected *scaling.Select, name string, rules *v1alpha1.ScalingRules) error {
	if rules == nil {
		return nil
	}
	var known bool
	if *selected, known = selects[cmp.Or(rules.SelectPolicy, v1alpha1.SelectMax)]; !known {
		return fmt.Errorf("%s.selectPolicy: must be Max, Min or Disabled", name)
	}
	if len(rules.Policies) > 0 {
		*steps = make([]scaling.Step, len(rules.Policies))
	}
	for i, policy := range rules.Policies {
		step := scaling.Step{Period: seconds(policy.PeriodSeconds)}
		switch policy.Type {
		case v1alpha1.PolicyPods:
			step.Replicas = policy.Value
		case v1alpha1.PolicyPercent:
			step.Percent = policy.Value
		default:
			return fmt.Errorf("%s.policies[%d].type: must be Pods or Percent", name, i)
		}
		if policy.Value < 1 || step.Period < time.Second || step.Period > scaling.MaxStepPeriod {
			return fmt.Errorf("%s.policies[%d]: value must be at least 1, and periodSeconds from 1 to 3600", name, i)
		}
		(*steps)[i] = step
	}
	return nil
}

func addStep(to *[]scaling.Step, name string, step *intstr.IntOrString, period time.Duration) error {
	if step == nil {
		return nil
	}
	replicas, percent, err := v1alpha1.ParseStep(*step)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	*to = append(*to, scaling.Step{Replicas: replicas, Percent: percent, Period: period})
	return nil
}

func setTolerance(to *float64, name, share string) error {
	value, err := v1alpha1.ParseShare(cmp.Or(share, v1alpha1.DefaultTolerance))
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	*to = value
	return nil
}
