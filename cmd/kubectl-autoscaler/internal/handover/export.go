package handover

import (
	"context"
	"fmt"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// Draft is the AutoScaler that replaces an HPA or a ScaledObject, as the command prints it.
type Draft struct {
	AutoScaler *v1alpha1.AutoScaler
	Profiles   []*v1alpha1.MetricProfile
	// HPA is the source as autoscaling/v2, or nil for a ScaledObject. Its metrics are in the order of the draft's.
	HPA *autoscalingv2.HorizontalPodAutoscaler
	// Untranslated has a sentence for each trigger or formula whose load the draft lacks.
	Untranslated []string
	// Triggers has, for each metric, the index of the ScaledObject's trigger that it came from, or FromFormula.
	Triggers []int
	// TargetKeys has, for each metric, the key of that trigger's metadata that sets the target. It is empty for a
	// formula, and for a metric that only wakes the workload.
	TargetKeys []string
}

// FromFormula marks the metric that stands for a ScaledObject's scalingModifiers.
const FromFormula = -1

// Convert returns a valid draft with native metrics. Its MetricProfiles use the named endpoint.
func Convert(ctx context.Context, u *unstructured.Unstructured, endpoint string) (*Draft, error) {
	if !isAutoscaler("", u.GetKind()) {
		return nil, fmt.Errorf("the kind is %q, but must be %s or %s", u.GetKind(), kindHPA, kindScaledObject)
	}
	d, err := convert(ctx, source{Unstructured: u}, settings{endpoint: endpoint})
	if err != nil {
		return nil, err
	}
	return &Draft{AutoScaler: d.autoScaler, Profiles: d.profiles, HPA: d.hpa, Untranslated: d.untranslated, Triggers: d.metricTriggers, TargetKeys: d.targetKeys}, nil
}
