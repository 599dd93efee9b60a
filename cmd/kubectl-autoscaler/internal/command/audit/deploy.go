package audit

import (
	"slices"
	"strings"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
)

// cpuInitializationPeriod is the HPA controller's default for the time in which it sets the CPU of a new pod aside.
const cpuInitializationPeriod = 5 * time.Minute

// noPodMeasured has the HPA controller's errors for pods that are set aside, not scraped yet, or not created yet. Their
// condition has the same reason as for a missing request or a metrics API that is down.
var noPodMeasured = []string{"did not receive metrics for", "no metrics returned from resource metrics API", "no pods returned by selector"}

// sampleGap describes an HPA whose only trouble is that it lacks samples which new pods do not have yet.
type sampleGap struct {
	// resources have no value. Memory is among them only if a condition says that no pod is measured.
	resources sets.Set[string]
	// since is when that condition became false. It is zero if another metric keeps the conditions healthy.
	since time.Time
	// wasStopped is true if the HPA has worked before, and its last decision was to leave the workload at 0.
	wasStopped bool
	// scaled is when an HPA that has worked before last changed the count, as it does after a wake below its minimum.
	scaled time.Time
}

// awaitsNewPods reports whether a recent deploy explains all that an HPA lacks. The template has to tell a missing
// request, because the controller looks at the requests only once it has a usable sample.
func (f *facts) awaitsNewPods(m *manager) bool {
	isRecent := func(t time.Time) bool { return f.now.Sub(t) < cpuInitializationPeriod }
	gap := m.gap
	if gap == nil || gap.resources.HasAny(f.missingRequests...) || !isRecent(f.target.progressed) {
		return false
	}
	// The condition is false at 0 replicas too, so a wake does not change its time. Available does not show every wake:
	// a StatefulSet lacks it, and it stays true if maxUnavailable covers all pods.
	hasWoken := isRecent(f.target.availabilityChanged) || gap.wasStopped || isRecent(gap.scaled)
	return gap.since.IsZero() || isRecent(gap.since) || hasWoken
}

// findSampleGap returns nil if the HPA lacks no sample, or if something else is wrong with it.
func findSampleGap(hpa *autoscalingv2.HorizontalPodAutoscaler) *sampleGap {
	gap := &sampleGap{resources: unknownResources(hpa)}
	excusable := sets.New(string(corev1.ResourceCPU))
	for _, c := range hpa.Status.Conditions {
		hasNoSample := slices.ContainsFunc(noPodMeasured, func(text string) bool { return strings.Contains(c.Message, text) })
		switch {
		case c.Type == autoscalingv2.ScalingLimited: // the controller adds it when it first computes a count
			gap.wasStopped = hpa.Status.DesiredReplicas == 0
			gap.scaled = ptr.Deref(hpa.Status.LastScaleTime, metav1.Time{}).Time
		case isFailing(c) && hasNoSample:
			gap.since = c.LastTransitionTime.Time
			excusable.Insert(string(corev1.ResourceMemory))
		case isFailing(c):
			return nil
		}
	}
	if len(gap.resources) == 0 || !excusable.IsSuperset(gap.resources) {
		return nil
	}
	return gap
}

// unknownResources returns the resources of the metrics that have no value, or nil if a metric of another type has none.
func unknownResources(hpa *autoscalingv2.HorizontalPodAutoscaler) sets.Set[string] {
	unknown := unknownMetrics(hpa)
	resources := sets.New[string]()
	for n, name := range metricNames(hpa.Spec.Metrics) {
		switch metric := hpa.Spec.Metrics[n]; {
		case !slices.Contains(unknown, name):
		case metric.Resource != nil:
			resources.Insert(string(metric.Resource.Name))
		case metric.ContainerResource != nil:
			resources.Insert(string(metric.ContainerResource.Name))
		default:
			return nil
		}
	}
	return resources
}

func (g *sampleGap) describe() string {
	resources := strings.Join(sets.List(g.resources), " and ")
	return "has no value for the " + strings.Replace(resources, "cpu", "CPU", 1) + " of the new pods yet"
}

type workloadCondition struct {
	Type                               string
	Status                             metav1.ConditionStatus
	LastUpdateTime, LastTransitionTime metav1.Time
}

// conditionsOf returns a workload's conditions by their type.
func conditionsOf(w *workload.Workload) map[string]workloadCondition {
	var fields struct {
		Status struct{ Conditions []workloadCondition }
	}
	_ = decode.Into(w.Object, &fields) // a custom resource's status of another shape stays empty
	byType := map[string]workloadCondition{}
	for _, c := range fields.Status.Conditions {
		byType[c.Type] = c
	}
	return byType
}

// lastProgress returns when a workload's latest rollout last advanced. It is zero if that rollout is paused or has
// timed out.
func lastProgress(w *workload.Workload, progressing workloadCondition) time.Time {
	switch {
	case progressing.LastUpdateTime.IsZero():
		return lastDeploy(w)
	case progressing.Status == metav1.ConditionTrue:
		return progressing.LastUpdateTime.Time
	}
	return time.Time{}
}

// lastDeploy returns the latest change by a writer of the pod template. It stands in for the progress of a kind that
// records none, such as a StatefulSet.
func lastDeploy(w *workload.Workload) time.Time {
	var last time.Time
	for _, entry := range w.GetManagedFields() {
		ownsTemplate := entry.FieldsV1 != nil && strings.Contains(entry.FieldsV1.GetRawString(), `"f:template"`)
		if ownsTemplate && entry.Time != nil && entry.Time.After(last) {
			last = entry.Time.Time
		}
	}
	return last
}
