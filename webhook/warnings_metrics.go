package webhook

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// Warnings about metrics. Other webhooks and LimitRanges can still add containers and requests to pods, so
// what the template lacks is no error.
const (
	warnProfileMissing   = "spec.metrics[%d].metricProfileRef: MetricProfile %q does not exist yet; this metric is not used until it does [missing-profile]"
	warnNoContainer      = "spec.metrics[%d].containerResource.container: the pod template has no container %q; unless it is injected, this metric is not used [missing-container]"
	warnNoRequest        = "spec.metrics[%d]: the pod template lacks a %s request; unless a LimitRange adds it, this metric is not used [missing-request]"
	warnNoForecastSource = "spec.forecast: no metric has a history; a forecast needs a MetricProfile, such as the chart's cpu [forecast-without-history]"
)

// metricWarnings finds what will keep a metric from being used.
func (v *AutoScalerValidator) metricWarnings(ctx context.Context, a *v1alpha1.AutoScaler) []string {
	// The cache keeps no pod templates, so this is a request, and is made only for a metric that needs it.
	template := sync.OnceValue(func() *corev1.Pod { return v.podOfTarget(ctx, a) })
	var warnings []string
	measures := make([]*scaling.PodMetric, len(a.Spec.Metrics))
	for i := range a.Spec.Metrics {
		m := &a.Spec.Metrics[i]
		profile := &v1alpha1.MetricProfile{}
		if name := m.MetricProfileRef; name != "" && apierrors.IsNotFound(v.get(ctx, types.NamespacedName{Name: name}, profile)) {
			warnings = append(warnings, fmt.Sprintf(warnProfileMissing, i, name))
		}
		measure, request := spec.PodMetric(a, m, profile), spec.PodRequest(m, profile)
		measures[i] = measure
		warnings = append(warnings, targetUnitWarnings(a, i, measure, request, template)...)
		warnings = append(warnings, ceilingWarnings(a, i, measure, request, template)...)
		warnings = append(warnings, busyUnitWarnings(i, m, measure, request)...)
		if measure == nil || !measure.RelativeToRequest && request.Container == "" || template() == nil {
			continue
		}
		switch pod := kubepods.Describe(template(), request); {
		case pod.NoContainer:
			warnings = append(warnings, fmt.Sprintf(warnNoContainer, i, request.Container))
		case measure.RelativeToRequest && pod.Request == 0:
			warnings = append(warnings, fmt.Sprintf(warnNoRequest, i, request.Resource))
		}
	}
	warnings = append(warnings, runningJobsWarnings(a, measures)...)
	hasProfile := slices.ContainsFunc(a.Spec.Metrics, func(m v1alpha1.MetricSpec) bool { return m.MetricProfileRef != "" })
	if a.ForecastMode() != v1alpha1.ForecastOff && !hasProfile {
		warnings = append(warnings, warnNoForecastSource)
	}
	return warnings
}

// podOfTarget returns nil if the workload cannot be read or has no pod template.
func (v *AutoScalerValidator) podOfTarget(ctx context.Context, a *v1alpha1.AutoScaler) *corev1.Pod {
	kind, err := v.Kinds.Of(a.Spec.TargetRef)
	if err != nil {
		return nil
	}
	w, err := workload.Get(ctx, v.Live, kind, workloadOf(a))
	if err != nil || w.Template() == nil {
		return nil
	}
	return podOf(w.Template())
}

// podOf returns a pod of a template as the API server would default it: a limit stands in for a
// missing request.
func podOf(template *corev1.PodTemplateSpec) *corev1.Pod {
	pod := &corev1.Pod{Spec: *template.Spec.DeepCopy()}
	defaultRequests := func(r *corev1.ResourceRequirements) {
		requests := corev1.ResourceList{}
		maps.Copy(requests, r.Limits)
		maps.Copy(requests, r.Requests)
		r.Requests = requests
	}
	for _, containers := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
		for i := range containers {
			defaultRequests(&containers[i].Resources)
		}
	}
	if pod.Spec.Resources != nil {
		defaultRequests(pod.Spec.Resources)
	}
	return pod
}
