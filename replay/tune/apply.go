package tune

import (
	"cmp"
	"strconv"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// Apply returns a copy of an AutoScaler with the chosen settings. It only writes those that differ from today's,
// so the AutoScaler need not be defaulted.
func Apply(a *v1alpha1.AutoScaler, today, chosen Settings) *v1alpha1.AutoScaler {
	a = a.DeepCopy()
	s := &a.Spec
	for i, target := range chosen.Targets {
		if target != today.Targets[i] {
			setTarget(&s.Metrics[i], target)
		}
	}
	if chosen.MinReplicas != today.MinReplicas {
		s.MinReplicas = chosen.MinReplicas
	}
	if chosen.ScaleDownWindow != today.ScaleDownWindow {
		s.Behavior = cmp.Or(s.Behavior, &v1alpha1.Behavior{})
		s.Behavior.ScaleDownStabilizationSeconds = seconds(chosen.ScaleDownWindow)
		for i := range s.Metrics {
			if own := s.Metrics[i].Behavior; own != nil {
				own.ScaleDownStabilizationSeconds = seconds(chosen.ScaleDownWindow)
			}
		}
	}
	if chosen.Forecast != today.Forecast {
		s.Forecast = cmp.Or(s.Forecast, &v1alpha1.Forecast{})
		s.Forecast.Mode = v1alpha1.ForecastOff
		if chosen.Forecast {
			s.Forecast.Mode = v1alpha1.ForecastScale
		}
	}
	return a
}

func setTarget(m *v1alpha1.MetricSpec, target float64) {
	switch t := m.SourceTarget(); {
	case t == nil:
		m.TargetPerReplica = decimal(target)
	case t.Type == v1alpha1.TargetUtilization:
		t.AverageUtilization = int32(target)
	case t.Type == v1alpha1.TargetValue:
		t.Value = v1alpha1.Quantity(decimal(target))
	default:
		t.AverageValue = v1alpha1.Quantity(decimal(target))
	}
}

// ApplyToHPA is Apply for the spec of an HPA whose metric i is metric i of the equivalent AutoScaler.
func ApplyToHPA(h *autoscalingv2.HorizontalPodAutoscalerSpec, today, chosen Settings) *autoscalingv2.HorizontalPodAutoscalerSpec {
	h = h.DeepCopy()
	for i, target := range chosen.Targets {
		if target == today.Targets[i] {
			continue
		}
		if len(h.Metrics) == 0 { // which means CPU utilization
			h.Metrics = []autoscalingv2.MetricSpec{{Type: autoscalingv2.ResourceMetricSourceType, Resource: &autoscalingv2.ResourceMetricSource{
				Name: corev1.ResourceCPU, Target: autoscalingv2.MetricTarget{Type: autoscalingv2.UtilizationMetricType},
			}}}
		}
		setHPATarget(hpaTarget(&h.Metrics[i]), target)
	}
	if chosen.MinReplicas != today.MinReplicas {
		h.MinReplicas = new(chosen.MinReplicas)
	}
	h.Behavior = withWindow(h.Behavior, today, chosen)
	return h
}

// withWindow returns an HPA's behavior, which may be nil, or a copy with the chosen window if that is not today's.
func withWindow(b *autoscalingv2.HorizontalPodAutoscalerBehavior, today, chosen Settings) *autoscalingv2.HorizontalPodAutoscalerBehavior {
	if chosen.ScaleDownWindow == today.ScaleDownWindow {
		return b
	}
	b = cmp.Or(b.DeepCopy(), &autoscalingv2.HorizontalPodAutoscalerBehavior{})
	b.ScaleDown = cmp.Or(b.ScaleDown, &autoscalingv2.HPAScalingRules{})
	b.ScaleDown.StabilizationWindowSeconds = seconds(chosen.ScaleDownWindow)
	return b
}

// hpaTarget returns the target of a valid metric.
func hpaTarget(m *autoscalingv2.MetricSpec) *autoscalingv2.MetricTarget {
	switch {
	case m.Resource != nil:
		return &m.Resource.Target
	case m.ContainerResource != nil:
		return &m.ContainerResource.Target
	case m.Pods != nil:
		return &m.Pods.Target
	case m.Object != nil:
		return &m.Object.Target
	}
	return &m.External.Target
}

// setHPATarget writes the field that the controller reads, which is the one that is set, whatever the type says.
func setHPATarget(t *autoscalingv2.MetricTarget, target float64) {
	switch {
	case t.AverageValue != nil:
		t.AverageValue = new(quantity(target))
	case t.Value != nil && t.AverageUtilization == nil:
		t.Value = new(quantity(target))
	default:
		t.AverageUtilization = new(int32(target))
	}
}

// decimal writes a target as the API accepts it, with at most 12 digits before the point.
func decimal(target float64) string {
	const tera = 1e12
	if target >= tera {
		return strconv.FormatFloat(target/tera, 'f', -1, 64) + "T"
	}
	return strconv.FormatFloat(target, 'f', -1, 64)
}

func quantity(target float64) resource.Quantity { return resource.MustParse(decimal(target)) }

func seconds(d time.Duration) *int32 { return new(int32(d.Seconds())) }
