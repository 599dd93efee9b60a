package webhook

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// Warnings about a target that was probably meant in another unit.
const (
	warnTargetInBytes = "spec.metrics[%d]: the target is %g bytes for each pod, so the count goes to the maximum; write it in Mi or Gi, such as 512Mi [target-unit]"
	warnTargetInCores = "spec.metrics[%d]: the target is %g cores for each pod, so this metric calls for hardly any replicas; " +
		"write it in millicores, such as 500m, or use a target that is a percentage of the request [target-unit]"
)

const (
	// implausibleRequestMultiple tells a mistaken target from that of a large pod.
	implausibleRequestMultiple = 10
	// assumedCores stands in for a CPU request that is unknown or not set.
	assumedCores = 1
)

// targetUnitWarnings finds a target of metric i that seems to be in the wrong unit. The pod is nil if it is not known.
func targetUnitWarnings(a *v1alpha1.AutoScaler, i int, measure *scaling.PodMetric, request scaling.PodRequest, pod func() *corev1.Pod) []string {
	if measure == nil || measure.RelativeToRequest || request.Resource == "" || a.Spec.Metrics[i].IsBusyOnly() {
		return nil
	}
	// Targets depend neither on the profiles nor on the time.
	policy, _, err := spec.Policy(a, nil, time.Unix(0, 0))
	if err != nil {
		return nil
	}
	switch target := policy.Metrics[i].TargetPerReplica; {
	case measure.Memory && target < implausibleBytes:
		return []string{fmt.Sprintf(warnTargetInBytes, i, target)}
	case !measure.Memory && target >= implausibleCores && target >= implausibleRequestMultiple*requestedCores(pod(), request):
		return []string{fmt.Sprintf(warnTargetInCores, i, target)}
	}
	return nil
}

func requestedCores(pod *corev1.Pod, request scaling.PodRequest) float64 {
	if pod == nil {
		return assumedCores
	}
	request.Partial = true // A sidecar without a request does not make a large pod small.
	return cmp.Or(kubepods.Describe(pod, request).Request, assumedCores)
}
