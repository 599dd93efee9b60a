package webhook

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

const warnOutOfReach = "spec.metrics[%d]: scaling up needs more than %s, but a pod that is throttled at its CPU limit may show only %s; lower the target or raise the limit [unreachable-target]"

// ceilingWarnings warns if saturated pods stay within the tolerance of metric i, which then never scales up. The
// pod is nil if it is not known.
func ceilingWarnings(a *v1alpha1.AutoScaler, i int, measure *scaling.PodMetric, request scaling.PodRequest, pod func() *corev1.Pod) []string {
	if measure == nil || a.Spec.Metrics[i].IsBusyOnly() || request.Resource != string(v1alpha1.ResourceCPU) || pod() == nil {
		return nil
	}
	// Targets and tolerances depend neither on the profiles nor on the time.
	policy, _, err := spec.Policy(a, nil, time.Unix(0, 0))
	if err != nil {
		return nil
	}
	most, format := ceiling.Cores(&pod().Spec, request.Container, nil), formatCores
	if measure.RelativeToRequest {
		requested := kubepods.Describe(pod(), request).Request
		if requested == 0 {
			return nil
		}
		most, format = 100*most/requested, formatPercent
	}
	target, tolerance := policy.Metrics[i].TargetPerReplica, policy.Metrics[i].Behavior.ToleranceUp
	if !ceiling.OutOfReach(target, tolerance, most) {
		return nil
	}
	return []string{fmt.Sprintf(warnOutOfReach, i, format(target*(1+tolerance)), format(most))}
}

func formatCores(cores float64) string {
	if text := fmt.Sprintf("%.4g", cores); text != "1" {
		return text + " cores"
	}
	return "1 core"
}

func formatPercent(percent float64) string { return fmt.Sprintf("%.0f%%", percent) }
