package controller

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/kubepods"
)

const podsForbiddenMessage = "the operator may not list and watch pods in this namespace; add these permissions to its role (docs/reference/rbac.md)"

// selectorTimeout bounds the read of a custom resource's scale, which a conversion webhook can hold up.
const selectorTimeout = 5 * time.Second

// findSelector sets the target's selector, or returns an invalid sample that says why there is none. For
// a custom resource that is a request, which is made once for each of its versions.
func (r *Reconciler) findSelector(ctx context.Context, e *evaluation) scaling.Sample {
	w, known := e.target.object, &e.state.selector
	if !known.isFor(versionOf(w)) {
		ctx, cancel := context.WithTimeout(ctx, selectorTimeout)
		defer cancel()
		selector, err := w.PodSelector(ctx, r.Client)
		if err != nil {
			return invalid(v1alpha1.ReasonPodsUnavailable, "the selector of the pods cannot be read: "+publicMessage(err))
		}
		known.set(versionOf(w), selector)
	}
	if e.target.selector = known.value; known.value == nil {
		return invalid(v1alpha1.ReasonInvalidSelector, fmt.Sprintf("the %s has no valid selector, so its pods are unknown; "+
			"give spec.selector matchLabels or, for a custom resource, set labelSelectorPath in its CRD", e.workload().Kind()))
	}
	return scaling.Sample{}
}

// findPods returns the workload's pods, or an invalid sample that says why they are unknown.
func (r *Reconciler) findPods(ctx context.Context, e *evaluation, request scaling.PodRequest) ([]scaling.Pod, scaling.Sample) {
	switch problem := r.findSelector(ctx, e); {
	case problem.Reason != "":
		return nil, problem
	case r.Pods == nil:
		return nil, invalid(v1alpha1.ReasonPodsForbidden, podsForbiddenMessage)
	}
	pods, err := r.Pods.Pods(ctx, nameOf(e.autoScaler), kubepods.Query{Selector: e.target.selector, Request: request, Workload: e.target.object})
	switch {
	case errors.Is(err, kubepods.ErrNotSynced):
		return nil, invalid(v1alpha1.ReasonAwaitingSamples, "the pods are being listed for the first time")
	case apierrors.IsForbidden(err):
		return nil, invalid(v1alpha1.ReasonPodsForbidden, podsForbiddenMessage)
	case err != nil:
		return nil, invalid(v1alpha1.ReasonPodsUnavailable, "the pods cannot be listed: "+publicMessage(err))
	}
	return pods, scaling.Sample{}
}

// measurePods joins a sample of usage with the pods. Freshness counts from the sample's arrival, because
// the sampler decides how long a sample may be used after that.
func (e *evaluation) measurePods(metric int, s scaling.Sample) scaling.Sample {
	load := e.policy.Metrics[metric].PerPod.Measure(e.inputs[metric].pods, s.Usage, e.target.replicas, s.At)
	if m := &e.policy.Metrics[metric]; m.Busy != nil {
		load.Levels = m.PerPod.Levels(e.inputs[metric].pods, s.Usage, s.At)
	}
	average, measured := load.Average()
	if measured == 0 {
		s = e.inputs[metric].whyUnmeasured(load.Skipped)
	}
	s.Usage, s.Pods, s.Value = nil, load, average*float64(measured)
	return s
}

// explainNoData adds the pods to a sample without data, which shows whether they are down. It prefers a
// mistake in the specs to the source's own guess at the cause.
func (e *evaluation) explainNoData(metric int, s scaling.Sample) scaling.Sample {
	unmeasured := e.measurePods(metric, scaling.Sample{Usage: &scaling.Usage{}, At: e.now})
	if needsFix(unmeasured) {
		return unmeasured
	}
	s.Pods = unmeasured.Pods
	return s
}

// whyUnmeasured explains a metric without a measured pod. A mistake in the specs is blamed only if no pod
// is free of it, because a rollout may be about to correct it.
func (in *metricInput) whyUnmeasured(skipped []scaling.SkippedPod) scaling.Sample {
	some := func(reason scaling.SkipReason) bool {
		return slices.ContainsFunc(skipped, func(p scaling.SkippedPod) bool { return p.Reason == reason })
	}
	hasContainer := slices.ContainsFunc(in.pods, func(p scaling.Pod) bool { return !p.NoContainer })
	hasRequest := slices.ContainsFunc(in.pods, func(p scaling.Pod) bool { return p.Request > 0 })
	switch {
	case some(scaling.SkipNoContainer) && !hasContainer:
		return invalid(v1alpha1.ReasonContainerNotFound, fmt.Sprintf("no pod has a container named %q; correct containerResource.container", in.request.Container))
	case some(scaling.SkipNoRequest) && !hasRequest:
		where := "every container, including sidecars"
		if in.request.Container != "" {
			where = fmt.Sprintf("container %q", in.request.Container)
		}
		return invalid(v1alpha1.ReasonMissingRequest, fmt.Sprintf(
			"the target is a percentage of the %s request, which the pods lack; set resources.requests.%[1]s for %s, or use an absolute target", in.request.Resource, where))
	case some(scaling.SkipWarmingUp):
		return invalid(v1alpha1.ReasonNoMeasuredPods, "the pods are still starting; each counts from its first sample after it became Ready")
	case some(scaling.SkipStaleSample):
		return invalid(v1alpha1.ReasonNoMeasuredPods, "the samples of all pods are too old; check the source, or raise maxAgeSeconds if it samples rarely")
	case some(scaling.SkipNoSample):
		return invalid(v1alpha1.ReasonNoMeasuredPods, "the source has no sample of any running pod; if the pods are not new, check that it has them, for metrics-server with kubectl top pods")
	}
	return invalid(v1alpha1.ReasonNoMeasuredPods, "no pod is running and has been Ready; see kubectl get pods")
}
