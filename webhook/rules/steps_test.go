package rules_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

func TestPolicies(t *testing.T) {
	pods := func(value, period int32) v1alpha1.ScalingPolicy {
		return v1alpha1.ScalingPolicy{Type: v1alpha1.PolicyPods, Value: value, PeriodSeconds: period}
	}
	percent := func(value, period int32) v1alpha1.ScalingPolicy {
		return v1alpha1.ScalingPolicy{Type: v1alpha1.PolicyPercent, Value: value, PeriodSeconds: period}
	}
	list := func(selected v1alpha1.PolicySelect, policies ...v1alpha1.ScalingPolicy) *v1alpha1.ScalingRules {
		return &v1alpha1.ScalingRules{SelectPolicy: selected, Policies: policies}
	}
	// The AutoScaler has at most 20 replicas and is evaluated every 15 s.
	for name, tc := range map[string]struct {
		rules *v1alpha1.ScalingRules
		holds string
	}{
		"replace a small step that they override": {list("", pods(10, 60)), "b.scaleDownMaxStep == 10 && b.scaleUpMaxStep == 10"},
		"count a short period several times":      {list("", pods(2, 5)), "b.scaleDownMaxStep == 6"},
		"compound a percentage on the way up":     {list("", percent(100, 5)), "b.scaleUpMaxStep == '700%'"},
		"count a percentage beside pods":          {list("", pods(2, 60), percent(50, 60)), "b.scaleDownMaxStep == 10"},
		"show the smallest with Min":              {list(v1alpha1.SelectMin, pods(2, 60), percent(50, 60)), "b.scaleDownMaxStep == 2"},
		"show one policy as the rate":             {list("", pods(10, 60)), "b.scaleUpRate.maxReplicas == 10 && b.scaleUpRate.periodSeconds == 60"},
		"hide the rate that several override":     {list("", pods(10, 60), pods(50, 120)), "!has(b.scaleUpRate)"},
		"leave the steps without a list":          {list(v1alpha1.SelectMin), "b.scaleDownMaxStep == 1 && b.scaleUpRate.maxReplicas == 1"},
	} {
		t.Run(name, func(t *testing.T) {
			in, one := input(), intstr.FromInt32(1)
			b := &v1alpha1.Behavior{
				ScaleUpMaxStep: &one, ScaleDownMaxStep: &one, ScaleUpRate: &v1alpha1.ScaleRate{MaxReplicas: one, PeriodSeconds: 600},
				ScaleUp: tc.rules, ScaleDown: tc.rules,
			}
			in.Object.Spec.Behavior, in.Object.Spec.Metrics[0].Behavior = b, b
			assert.True(t, allowed(t, "[object.spec.behavior, object.spec.metrics[0].behavior].all(b, "+tc.holds+")", in))
			assert.Equal(t, one, *b.ScaleDownMaxStep, "the object itself is unchanged")
		})
	}
}
