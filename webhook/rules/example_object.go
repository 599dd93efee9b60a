package rules

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/internal/expr"
)

// evaluateExample finds mistakes that the compiler cannot, because the variables have no types: fields that
// do not exist, and results of a wrong type. It evaluates each rule for an update and a create of an
// AutoScaler with all fields. Other errors can be right for other AutoScalers, as that of a missing label.
func (s *Set) evaluateExample() []error {
	create := Input{
		Object:    example("example"),
		Namespace: &Namespace{Name: "default"},
		Request:   Request{Operation: "CREATE", Username: "example", Groups: []string{"example"}},
		Others:    []v1alpha1.AutoScaler{*example("other")},
	}
	create.Others[0].Spec.DryRun = false
	update := create
	update.OldObject = example("example")
	update.Request.Operation = "UPDATE"
	var inputs []map[string]any
	for _, in := range []*Input{&update, &create} {
		e, err := s.newEvaluation(in)
		if err != nil {
			return []error{err}
		}
		inputs = append(inputs, e.vars)
	}
	var errs []error
	for _, r := range s.rules {
		if err := checkProgram(r.allowed, inputs); err != nil {
			errs = append(errs, fmt.Errorf("rules[%d] %q: expression: %w", r.index, r.Name, err))
		}
		if r.message == nil {
			continue
		}
		if err := checkProgram(r.message, inputs); err != nil {
			errs = append(errs, fmt.Errorf("rules[%d] %q: messageExpression: %w", r.index, r.Name, err))
		}
	}
	return errs
}

// checkProgram expects all variables in the first input.
func checkProgram(p *expr.Program, inputs []map[string]any) error {
	for _, variable := range variables {
		for _, read := range p.Reads(variable) {
			if err := checkPath(inputs[0], append([]string{variable}, read.Path...)); err != nil {
				return fmt.Errorf("at %d:%d: %w", read.Line, read.Column, err)
			}
		}
	}
	for _, vars := range inputs {
		var wrongType *expr.TypeError
		_, err := p.Eval(context.Background(), vars) //nolint:forbidigo // at start nobody can cancel it; Eval has its own bounds
		if errors.As(err, &wrongType) {
			return wrongType
		}
	}
	return nil
}

// checkPath ignores metadata, and the parameters and labels of metrics, whose keys differ between AutoScalers.
func checkPath(value any, path []string) error {
	for i, step := range path {
		switch at := value.(type) {
		case []any:
			if step != expr.Element || len(at) == 0 {
				return nil // CEL reports it
			}
			value = at[0]
		case map[string]any:
			if step == "metadata" || step == expr.Element || i > 0 && (path[i-1] == "parameters" || path[i-1] == "matchLabels") {
				return nil
			}
			next, ok := at[step]
			if !ok {
				parent := strings.ReplaceAll(strings.Join(path[:i], "."), "."+expr.Element, expr.Element)
				return fmt.Errorf("%s has no field %q; it has %s", parent, step, strings.Join(slices.Sorted(maps.Keys(at)), ", "))
			}
			value = next
		default:
			return nil
		}
	}
	return nil
}

// example is an AutoScaler with every field of its spec set.
func example(name string) *v1alpha1.AutoScaler {
	target := v1alpha1.MetricTarget{Type: v1alpha1.TargetUtilization, Value: "100", AverageValue: "100", AverageUtilization: 60}
	described := v1alpha1.ObjectReference{APIVersion: "v1", Kind: "Service", Name: name}
	metric := v1alpha1.MetricIdentifier{Name: "example", Selector: &metav1.LabelSelector{
		MatchLabels:      map[string]string{"example": "example"},
		MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "example", Operator: metav1.LabelSelectorOpIn, Values: []string{"example"}}},
	}}
	return &v1alpha1.AutoScaler{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name},
		Spec: v1alpha1.AutoScalerSpec{
			TargetRef:   v1alpha1.TargetReference{Name: name, APIVersion: "apps/v1", Kind: "Deployment"},
			MinReplicas: 2, MaxReplicas: 20, PollIntervalSeconds: 15, PodWarmupSeconds: new(int32(300)), MaxBusyWaitSeconds: new(int32(7200)),
			PodSettlingSeconds: new(int32(60)),
			Paused:             true, PausedUntil: &metav1.Time{Time: time.Unix(0, 0)}, PauseReason: "example", PauseKeepsCount: true,
			DryRun: true, ClaimPolicy: v1alpha1.ClaimReject,
			Metrics: []v1alpha1.MetricSpec{{
				Name: "load", Type: v1alpha1.MetricTypePrometheus, MetricProfileRef: "example",
				TargetPerReplica: "100", ActivationThreshold: "0", BusyThreshold: "0", MaxAgeSeconds: 60,
				Parameters: map[string]string{"example": "example"}, Behavior: exampleBehavior(),
				Resource:          &v1alpha1.ResourceMetricSource{Name: v1alpha1.ResourceCPU, Target: target},
				ContainerResource: &v1alpha1.ContainerResourceMetricSource{Name: v1alpha1.ResourceCPU, Container: "example", Target: target},
				Pods:              &v1alpha1.PodsMetricSource{Metric: metric, Target: target},
				Object:            &v1alpha1.ObjectMetricSource{DescribedObject: described, Metric: metric, Target: target},
				External:          &v1alpha1.ExternalMetricSource{Metric: metric, Target: target},
			}},
			Behavior:    exampleBehavior(),
			Fallback:    &v1alpha1.Fallback{FloorReplicas: 4, AfterSeconds: 300},
			Forecast:    &v1alpha1.Forecast{Mode: v1alpha1.ForecastObserve, TimeZone: "UTC"},
			ScaleToZero: &v1alpha1.ScaleToZero{CooldownSeconds: new(int32(300)), MinActiveReplicas: 2, StartIdle: true, IgnoreManifestZero: true},
			Schedules: []v1alpha1.Schedule{{
				Name: "example", Start: "0 8 * * 1-5", DurationSeconds: 3600, TimeZone: "Europe/Berlin",
				MinReplicas: new(int32(4)), MaxReplicas: new(int32(20)), Freeze: v1alpha1.FreezeScaleDown,
			}},
		},
	}
}

func exampleBehavior() *v1alpha1.Behavior {
	policies := &v1alpha1.ScalingRules{SelectPolicy: v1alpha1.SelectMax, Policies: []v1alpha1.ScalingPolicy{{Type: v1alpha1.PolicyPods, Value: 4, PeriodSeconds: 60}}}
	return &v1alpha1.Behavior{
		ScaleUpMaxStep: new(intstr.FromInt32(4)), ScaleDownMaxStep: new(intstr.FromInt32(2)),
		ScaleUpRate:                   &v1alpha1.ScaleRate{MaxReplicas: intstr.FromInt32(10), PeriodSeconds: 60},
		ScaleUpStabilizationSeconds:   new(int32(30)),
		ScaleDownStabilizationSeconds: new(int32(300)), ScaleDownMinIntervalSeconds: new(int32(60)),
		ToleranceUp: "0.1", ToleranceDown: "0.1",
		ScaleUp: policies, ScaleDown: policies,
	}
}
