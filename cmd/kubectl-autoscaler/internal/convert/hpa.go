package convert

import (
	"errors"
	"fmt"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
)

// defaultCPUUtilization is the target of an HPA without metrics.
const defaultCPUUtilization = 80

func (d *Draft) fromHPAv2() error {
	hpa, err := decodeSource[autoscalingv2.HorizontalPodAutoscaler](d)
	if err != nil {
		return err
	}
	d.setMetadata(&hpa.ObjectMeta)
	return d.fromHPASpec(&hpa.ObjectMeta, &hpa.Spec)
}

func (d *Draft) fromHPASpec(metadata *metav1.ObjectMeta, hpa *autoscalingv2.HorizontalPodAutoscalerSpec) error {
	d.HPA = &autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: *metadata, Spec: *hpa}
	d.HPA.SetGroupVersionKind(input.KindNamed(input.KindHPA).GroupVersionKind)
	if err := d.setTarget(hpa.ScaleTargetRef); err != nil {
		return err
	}
	if err := d.setBounds("minReplicas", ptr.Deref(hpa.MinReplicas, 1), "maxReplicas", hpa.MaxReplicas); err != nil {
		return err
	}
	metrics := hpa.Metrics
	if len(metrics) == 0 {
		metrics = []autoscalingv2.MetricSpec{cpuUtilization(defaultCPUUtilization)}
		d.HPA.Spec.Metrics = metrics
		d.note(Remark, "The HPA has no metrics, so the draft has Kubernetes' default: a CPU utilization of %d%%.", defaultCPUUtilization)
	}
	if len(metrics) > maxMetrics {
		return fmt.Errorf("it has %d metrics, and an AutoScaler can have %d: remove some", len(metrics), maxMetrics)
	}
	if ptr.Deref(hpa.MinReplicas, 1) == 0 {
		d.setHPAZero(metrics)
	}
	for i := range metrics {
		err := d.addHPAMetric("", &metrics[i])
		if err == nil && wakesHPA(metrics[i]) {
			err = d.setActivation(0) // an HPA asks for a replica as soon as the metric is above 0
		}
		if err != nil {
			return fmt.Errorf("spec.metrics[%d]: %w", i, err)
		}
	}
	d.setBehavior(hpa.Behavior)
	d.noteWakeOnFailure(NeedsReview)
	d.noteWakeDespiteBehavior()
	return d.addAlwaysOn()
}

// noteWakeDespiteBehavior is for an HPA, whose behavior also applies at 0 replicas.
func (d *Draft) noteWakeDespiteBehavior() {
	b := d.AutoScaler.Spec.Behavior
	if d.scalesToZero() && b != nil && b.ScaleUp != nil && b.ScaleUp.SelectPolicy == v1alpha1.SelectDisabled {
		d.note(NeedsReview, "With scaleUp.selectPolicy: Disabled, the HPA leaves the workload at 0, but the draft wakes it. To keep it at 0, set paused: true.")
	}
}

func cpuUtilization(percent int32) autoscalingv2.MetricSpec {
	target := autoscalingv2.MetricTarget{Type: autoscalingv2.UtilizationMetricType, AverageUtilization: &percent}
	return autoscalingv2.MetricSpec{Resource: &autoscalingv2.ResourceMetricSource{Name: corev1.ResourceCPU, Target: target}}
}

// addHPAMetric carries a metric over. If name is empty, the metric is named after what it measures.
func (d *Draft) addHPAMetric(name string, from *autoscalingv2.MetricSpec) error {
	m, target, err := copySource(from)
	if err != nil {
		return err
	}
	if from.Type != "" && string(from.Type) != string(m.SourceType()) {
		return fmt.Errorf("type is %s, but the source is of type %s: correct one of them", from.Type, m.SourceType())
	}
	if name != "" {
		m.Name = name
	}
	if *m.SourceTarget(), err = d.effectiveTarget(&m, target); err != nil {
		return err
	}
	if d.UseProfiles {
		return d.addAsProfile(&m)
	}
	d.followAdapter(&m)
	d.addMetric(m)
	return nil
}

// copySource copies everything but the target, which it returns.
func copySource(from *autoscalingv2.MetricSpec) (m v1alpha1.MetricSpec, target autoscalingv2.MetricTarget, err error) {
	sources := 0
	if s := from.Resource; s != nil {
		sources, m.Name, target = sources+1, string(s.Name), s.Target
		m.Resource = &v1alpha1.ResourceMetricSource{Name: v1alpha1.ResourceName(s.Name)}
	}
	if s := from.ContainerResource; s != nil {
		sources, m.Name, target = sources+1, s.Container+"-"+string(s.Name), s.Target
		m.ContainerResource = &v1alpha1.ContainerResourceMetricSource{Name: v1alpha1.ResourceName(s.Name), Container: s.Container}
	}
	if s := from.Pods; s != nil {
		sources, m.Name, target = sources+1, s.Metric.Name, s.Target
		m.Pods = &v1alpha1.PodsMetricSource{Metric: v1alpha1.MetricIdentifier(s.Metric)}
	}
	if s := from.Object; s != nil {
		sources, m.Name, target = sources+1, s.Metric.Name, s.Target
		object := v1alpha1.ObjectReference{APIVersion: s.DescribedObject.APIVersion, Kind: s.DescribedObject.Kind, Name: s.DescribedObject.Name}
		m.Object = &v1alpha1.ObjectMetricSource{Metric: v1alpha1.MetricIdentifier(s.Metric), DescribedObject: object}
	}
	if s := from.External; s != nil {
		sources, m.Name, target = sources+1, s.Metric.Name, s.Target
		m.External = &v1alpha1.ExternalMetricSource{Metric: v1alpha1.MetricIdentifier(s.Metric)}
	}
	if sources != 1 {
		err = errors.New("set exactly one of resource, containerResource, pods, object and external")
	}
	return m, target, err
}

// effectiveTarget returns the target that the HPA controller uses. Except for an Object metric, it goes by the
// field that is set and ignores the type, whereas an AutoScaler goes by the type.
func (d *Draft) effectiveTarget(m *v1alpha1.MetricSpec, from autoscalingv2.MetricTarget) (target v1alpha1.MetricTarget, err error) {
	isResource := m.Resource != nil || m.ContainerResource != nil
	wantsValue := m.Object != nil && from.Type == autoscalingv2.ValueMetricType && from.Value != nil
	switch {
	case from.AverageValue != nil && !wantsValue:
		target.Type = v1alpha1.TargetAverageValue
		target.AverageValue, err = formatQuantity(from.AverageValue)
		from.AverageValue = nil
	case isResource && ptr.Deref(from.AverageUtilization, 0) > 0:
		target.Type, target.AverageUtilization = v1alpha1.TargetUtilization, *from.AverageUtilization
		from.AverageUtilization = nil
	case !isResource && m.Pods == nil && from.Value != nil:
		target.Type = v1alpha1.TargetValue
		target.Value, err = formatQuantity(from.Value)
		from.Value = nil
	default:
		return target, errors.New("it has no usable target: set target.averageValue, target.averageUtilization for a resource, or target.value for an object or external metric")
	}
	if from != (autoscalingv2.MetricTarget{Type: autoscalingv2.MetricTargetType(target.Type)}) {
		d.note(Remark, "The target of metric %q has the type %q, or fields, that the HPA does not use. The draft has what it does use: a target of type %s.", m.Name, from.Type, target.Type)
	}
	return target, err
}
