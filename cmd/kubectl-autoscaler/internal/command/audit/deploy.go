package audit

import (
	"slices"
	"strings"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
)

// cpuInitializationPeriod is the HPA controller's default for the time in which it sets the CPU of a new pod aside.
const cpuInitializationPeriod = 5 * time.Minute

// noPodMeasured has the HPA controller's errors for pods that are set aside, not scraped yet, or not created yet. Their
// condition has the same reason as for a missing request or a metrics API that is down.
var noPodMeasured = []string{"did not receive metrics for", "no metrics returned from resource metrics API", "no pods returned by selector"}

// awaitsNewPods reports whether a recent deploy explains all that an HPA lacks. The template has to tell a missing
// request, because the controller looks at the requests only once it has a usable sample.
func (f *facts) awaitsNewPods(m *manager) bool {
	return m.lacksOnlyCPU && !f.lacksCPURequest && f.now.Sub(f.target.progressed) < cpuInitializationPeriod
}

// lacksOnlyCPU reports whether an HPA has no CPU sample, and nothing else is wrong with it.
func lacksOnlyCPU(hpa *autoscalingv2.HorizontalPodAutoscaler) bool {
	for _, c := range hpa.Status.Conditions {
		hasNoSample := slices.ContainsFunc(noPodMeasured, func(text string) bool { return strings.Contains(c.Message, text) })
		if isFailing(c) && !hasNoSample {
			return false
		}
	}
	unknown := unknownMetrics(hpa)
	others := metricNames(slices.DeleteFunc(slices.Clone(hpa.Spec.Metrics), measuresCPU))
	return len(unknown) > 0 && !slices.ContainsFunc(unknown, func(name string) bool { return slices.Contains(others, name) })
}

func measuresCPU(metric autoscalingv2.MetricSpec) bool {
	if metric.ContainerResource != nil {
		return metric.ContainerResource.Name == corev1.ResourceCPU
	}
	return metric.Resource != nil && metric.Resource.Name == corev1.ResourceCPU
}

// lastProgress returns when a workload's latest rollout last advanced. It is zero if that rollout is paused or has
// timed out.
func lastProgress(w *workload.Workload) time.Time {
	var fields struct {
		Status struct {
			Conditions []struct {
				Type           string
				Status         metav1.ConditionStatus
				LastUpdateTime metav1.Time
			}
		}
	}
	_ = decode.Into(w.Object, &fields) // a custom resource's status of another shape stays empty
	for _, c := range fields.Status.Conditions {
		switch {
		case c.Type != "Progressing" || c.LastUpdateTime.IsZero():
		case c.Status == metav1.ConditionTrue:
			return c.LastUpdateTime.Time
		default:
			return time.Time{}
		}
	}
	return lastDeploy(w)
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
