package tune

import (
	"fmt"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/api/resource"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/simulate/hpa"
)

// HPACanModel reports whether the model of the HPA can stand for an autoscaler. It cannot scale to zero or follow a
// schedule, as a ScaledObject does. The policy without a forecast stands in for it then.
func HPACanModel(a *v1alpha1.AutoScaler) bool {
	return a.Spec.MinReplicas > 0 && len(a.Spec.Schedules) == 0
}

// ModelHPA returns an HPA with an AutoScaler's bounds and targets, and at least one replica. Its metric i is the
// recorded metric indexes[i].
//
// A recording has totals, and simulated pods share them evenly. A target for the average of the pods is then the same
// as an AverageValue of an External metric, which is what package hpa simulates.
func ModelHPA(a *v1alpha1.AutoScaler, behavior *autoscalingv2.HorizontalPodAutoscalerBehavior, indexes []int) (simulate.Autoscaler, error) {
	metrics := make([]hpa.Metric, len(a.Spec.Metrics))
	for i := range metrics {
		m := &a.Spec.Metrics[i]
		target, err := resource.ParseQuantity(m.TargetText())
		if err != nil {
			return nil, fmt.Errorf("the target of metric %q: %w", m.Name, err)
		}
		metrics[i] = hpa.Metric{Name: m.Name, Target: target}
	}
	low := max(1, a.Spec.MinReplicas)
	spec := hpa.Spec(low, a.Spec.MaxReplicas, metrics)
	spec.Behavior = behavior
	model, err := hpa.New(spec)
	if err != nil {
		return nil, err
	}
	return simulate.NewKubernetes(model, low, a.Spec.MaxReplicas, indexes), nil
}
