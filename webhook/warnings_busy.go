package webhook

import (
	"fmt"
	"slices"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// Warnings about sparing busy pods.
const (
	warnNoMarks = "spec.metrics: with a busyThreshold, this workload shrinks only while none of its pods is busy; " +
		"to let the other pods go first, ask the platform's administrator to set config.markPods in the chart's values [unmarked-pods]"
	warnKindWithoutOrder = "spec.metrics: the operator cannot choose which pods a %s removes, so with a busyThreshold it shrinks only " +
		"while none of its pods is busy, or after maxBusyWaitSeconds [no-removal-order]"
	warnAboveMaxWhileBusy = scaledDownToMax + ", but busy pods can delay that by up to %d s (maxBusyWaitSeconds); " +
		"to do it now, run this only after the deploy, and only if running jobs may be lost: %s [above-maximum-while-busy]"
	warnRunningJobsUncounted = "spec.metrics[%d]: has no target, so unless another metric counts running jobs, workers that keep up with their queue " +
		"are removed after maxBusyWaitSeconds, busy or not; give it a target, such as the jobs that one pod runs at a time [uncounted-jobs]"

	warnBusyInPercent    = "spec.metrics[%d].busyThreshold: is %g%% of the request, so almost every pod counts as busy; write a percentage, such as 20 [busy-threshold-unit]"
	warnBusyInCores      = "spec.metrics[%d].busyThreshold: is %g cores, so hardly any pod counts as busy; without a Utilization target, write an amount such as 200m [busy-threshold-unit]"
	warnBusyInBytes      = "spec.metrics[%d].busyThreshold: is %g bytes, so every pod counts as busy; without a Utilization target, write an amount such as 200Mi [busy-threshold-unit]"
	warnBusyAboveRequest = "spec.metrics[%d].busyThreshold: %s is read as a percentage of the request, so no pod counts as busy; write a percentage, such as 20 [busy-threshold-unit]"
	warnBusyAtAnyCPU     = "spec.metrics[%d].busyThreshold: is 0, but pods without work use some CPU too and would count as busy; write an amount above their usage, such as 200m [busy-at-any-cpu]"
)

// Thresholds and targets beyond these bounds were probably meant in another unit.
const (
	implausibleCores   = 5
	implausibleBytes   = 1e6
	implausiblePercent = 1e6
)

// orderWarnings says what is lost if the operator cannot choose the pods that a scale-down removes.
func (v *AutoScalerValidator) orderWarnings(a *v1alpha1.AutoScaler) []string {
	switch kind, err := v.Kinds.Of(a.Spec.TargetRef); {
	case err != nil, !a.SparesBusyPods(), kind.HasOrdinals():
	case !kind.HonorsDeletionCost():
		return []string{fmt.Sprintf(warnKindWithoutOrder, kind.Kind)}
	case !v.MarkPods:
		return []string{warnNoMarks}
	}
	return nil
}

// runningJobsWarnings warns if the count follows metrics of which none measures the work in the pods. measures has
// an entry for each metric.
func runningJobsWarnings(a *v1alpha1.AutoScaler, measures []*scaling.PodMetric) []string {
	var followsMetrics bool
	for i, measure := range measures {
		m := &a.Spec.Metrics[i]
		if m.IsBusyOnly() {
			continue
		}
		if m.BusyThreshold != "" || measure != nil && !measure.Memory {
			return nil
		}
		followsMetrics = true
	}
	busyOnly := slices.IndexFunc(a.Spec.Metrics, func(m v1alpha1.MetricSpec) bool { return m.IsBusyOnly() })
	if !followsMetrics || busyOnly < 0 {
		return nil
	}
	return []string{fmt.Sprintf(warnRunningJobsUncounted, busyOnly)}
}

// busyUnitWarnings finds a threshold of metric i that seems to be in the wrong unit.
func busyUnitWarnings(i int, m *v1alpha1.MetricSpec, measure *scaling.PodMetric, request scaling.PodRequest) []string {
	threshold, err := v1alpha1.ParseThreshold(m.BusyThreshold)
	if err != nil || measure == nil {
		return nil
	}
	var warnings warningList
	switch resource := v1alpha1.ResourceName(request.Resource); {
	case measure.RelativeToRequest:
		warnings.addIf(threshold < 1, warnBusyInPercent, i, threshold)
		warnings.addIf(threshold >= implausiblePercent, warnBusyAboveRequest, i, m.BusyThreshold)
	case resource == v1alpha1.ResourceCPU:
		warnings.addIf(threshold == 0, warnBusyAtAnyCPU, i)
		warnings.addIf(threshold >= implausibleCores, warnBusyInCores, i, threshold)
	case resource == v1alpha1.ResourceMemory:
		warnings.addIf(threshold < implausibleBytes, warnBusyInBytes, i, threshold)
	}
	return warnings
}
