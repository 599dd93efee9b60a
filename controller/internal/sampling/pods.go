package sampling

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/memo"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// PodsForbiddenMessage tells an administrator how to let the operator see pods.
const PodsForbiddenMessage = "the operator may not list and watch pods in this namespace; add these permissions to its role (docs/concepts/security.md#permissions)"

// selectorTimeout bounds the read of a custom resource's scale, which a conversion webhook can hold up.
const selectorTimeout = 5 * time.Second

// PodSource knows the pods of workloads. [kubepods.Cache] documents the methods.
type PodSource interface {
	Pods(ctx context.Context, user types.NamespacedName, q kubepods.Query) ([]scaling.Pod, error)
	Release(user types.NamespacedName)
}

// gatherPods finds the pods for each metric of pods. It returns an invalid sample for each metric whose
// pods are unknown.
func (r *Reader) gatherPods(ctx context.Context, e *reading) map[int]scaling.Sample {
	problems, needed := map[int]scaling.Sample{}, r.findReadiness(ctx, e)
	for i := range e.Inputs {
		in := &e.Inputs[i]
		if e.Policy.Metrics[i].PerPod == nil || e.Samples[i].Reason != "" || e.lacksPods(i) {
			continue
		}
		needed = true
		var problem scaling.Sample
		switch in.Pods, problem = r.findPods(ctx, e, in.request); {
		case problem.Reason == v1alpha1.ReasonPodsForbidden && in.Profile != nil:
			in.UsesTotal = true
		case e.selector == nil:
			e.Samples[i] = problem // nothing can be queried
		case problem.Reason != "":
			problems[i] = problem
		}
	}
	if findsBusyPods := r.findAllPods(ctx, e); !needed && !findsBusyPods && !e.state.inspected {
		r.releasePods(client.ObjectKeyFromObject(e.AutoScaler))
	}
	return problems
}

// setPodProblems replaces the samples that are of no use without the pods. Their queries go on meanwhile,
// so that the first sample and the first list of pods are awaited together.
func (e *reading) setPodProblems(problems map[int]scaling.Sample) {
	for i, problem := range problems {
		e.Samples[i] = problem
		if problem.Reason == v1alpha1.ReasonAwaitingSamples {
			e.Awaiting, e.Again = true, min(e.Again, retry.Soon)
		}
	}
}

// findAllPods lists the pods among which busy ones are spared, and reports whether it watches them.
func (r *Reader) findAllPods(ctx context.Context, e *reading) (watchesPods bool) {
	if !e.AutoScaler.SparesBusyPods() || e.Target.Replicas == 0 {
		return false
	}
	pods, problem := r.findPods(ctx, e, scaling.PodRequest{})
	e.Pods, e.PodsUnknown = pods, problem.Message
	return true
}

// lacksPods reports whether a metric is measured in the pods while there are none, so that it is not queried.
func (e *reading) lacksPods(metric int) bool {
	return e.Target.Replicas == 0 && e.Policy.Metrics[metric].Activation == nil
}

// findSelector sets the target's selector, or returns an invalid sample that says why there is none. For
// a custom resource that is a request, which is made once for each of its versions.
func (r *Reader) findSelector(ctx context.Context, e *reading) scaling.Sample {
	w, known := e.Target.Object, &e.state.selector
	if !known.IsFor(memo.VersionOf(w)) {
		ctx, cancel := context.WithTimeout(ctx, selectorTimeout)
		defer cancel()
		selector, err := w.PodSelector(ctx, r.Client)
		if err != nil {
			return invalid(v1alpha1.ReasonPodsUnavailable, "the selector of the pods cannot be read: "+apierror.Message(err))
		}
		known.Set(memo.VersionOf(w), selector)
	}
	if e.selector = known.Value(); known.Value() == nil {
		if e.Now.Sub(e.Target.Created) < target.SetupTime {
			return invalid(v1alpha1.ReasonAwaitingSamples, "waiting for the workload's selector")
		}
		return invalid(v1alpha1.ReasonInvalidSelector, fmt.Sprintf("the %s has no valid selector, so its pods are unknown; "+
			"give spec.selector matchLabels or, for a custom resource, set labelSelectorPath in its CRD", e.Target.Key.Kind()))
	}
	return scaling.Sample{}
}

// findPods returns the workload's pods, or an invalid sample that says why they are unknown.
func (r *Reader) findPods(ctx context.Context, e *reading, request scaling.PodRequest) ([]scaling.Pod, scaling.Sample) {
	switch problem := r.findSelector(ctx, e); {
	case problem.Reason != "":
		return nil, problem
	case r.Pods == nil:
		return nil, invalid(v1alpha1.ReasonPodsForbidden, PodsForbiddenMessage)
	}
	return r.selectPods(ctx, e, e.selector, request)
}

func (r *Reader) selectPods(ctx context.Context, e *reading, selector labels.Selector, request scaling.PodRequest) ([]scaling.Pod, scaling.Sample) {
	pods, err := r.Pods.Pods(ctx, client.ObjectKeyFromObject(e.AutoScaler), kubepods.Query{Selector: selector, Request: request, Workload: e.Target.Object})
	switch {
	case errors.Is(err, kubepods.ErrNotSynced):
		return nil, invalid(v1alpha1.ReasonAwaitingSamples, "the pods are being listed for the first time")
	case apierrors.IsForbidden(err):
		return nil, invalid(v1alpha1.ReasonPodsForbidden, PodsForbiddenMessage)
	case err != nil:
		return nil, invalid(v1alpha1.ReasonPodsUnavailable, "the pods cannot be listed: "+apierror.Message(err))
	}
	return pods, scaling.Sample{}
}

// measurePods joins a sample of usage with the pods. Freshness counts from the sample's arrival, because
// the sampler decides how long a sample may be used after that.
func (e *reading) measurePods(metric int, s scaling.Sample) scaling.Sample {
	load := e.Policy.Metrics[metric].PerPod.Measure(e.Inputs[metric].Pods, s.Usage, e.Target.Replicas, s.At)
	if m := &e.Policy.Metrics[metric]; m.Busy != nil {
		load.Levels = m.PerPod.Levels(e.Inputs[metric].Pods, s.Usage, s.At)
	}
	average, measured := load.Average()
	switch {
	case len(e.Inputs[metric].Pods) == 0:
		s = invalid(v1alpha1.ReasonNoMeasuredPods, fmt.Sprintf("the selector %q matches no pod of the workload (see kubectl get pods --show-labels)", e.selector))
	case measured == 0:
		s = e.Inputs[metric].whyUnmeasured(load.Skipped)
	}
	s.Usage, s.Pods, s.Value = nil, load, average*float64(measured)
	return s
}

// explainNoData adds the pods to a sample without data, which shows whether they are down. It prefers a
// mistake in the specs to the source's own guess at the cause.
func (e *reading) explainNoData(metric int, s scaling.Sample) scaling.Sample {
	unmeasured := e.measurePods(metric, scaling.Sample{Usage: &scaling.Usage{}, At: e.Now})
	if NeedsFix(unmeasured) {
		return unmeasured
	}
	if len(e.Inputs[metric].Pods) == 0 {
		s.Message = unmeasured.Message + "; " + s.Message
	}
	s.Pods = unmeasured.Pods
	return s
}

func (e *reading) notePods() {
	if slices.ContainsFunc(e.Inputs, func(in Input) bool { return len(in.Pods) > 0 }) {
		e.state.podsSeen = e.Now
	}
	e.hadPods = e.Now.Sub(e.state.podsSeen) <= scaling.Patience
}

// AwaitsNewPods reports whether a metric of pods has no value only because all pods are new, as after a wake.
func (r *Result) AwaitsNewPods(metric int, workloadCreated, now time.Time) bool {
	s := &r.Samples[metric]
	if s.Pods == nil || s.Reason != v1alpha1.ReasonNoMeasuredPods && s.Reason != prometheus.ReasonNoData {
		return false
	}
	// A new workload's first pods and its first status can be seen in either order.
	pods, isNew := r.Inputs[metric].Pods, now.Sub(workloadCreated) <= scaling.Patience
	if len(pods) == 0 {
		return r.Starting || r.hadPods || isNew
	}
	// Unlike ReadyChanged, Scheduled does not depend on the node's clock.
	isOverdue := func(p scaling.Pod) bool {
		return isServing(&p) && min(now.Sub(p.ReadyChanged), now.Sub(p.Scheduled)) > scaling.Patience
	}
	hasStatus := r.Starting || r.Ready > 0
	return (hasStatus || isNew) && !slices.ContainsFunc(pods, isOverdue)
}

// whyUnmeasured explains a metric without a measured pod. A mistake in the specs is blamed only if no pod
// is free of it, because a rollout may be about to correct it.
func (in *Input) whyUnmeasured(skipped []scaling.SkippedPod) scaling.Sample {
	some := func(reason scaling.SkipReason) bool {
		return slices.ContainsFunc(skipped, func(p scaling.SkippedPod) bool { return p.Reason == reason })
	}
	hasContainer := slices.ContainsFunc(in.Pods, func(p scaling.Pod) bool { return !p.NoContainer })
	hasRequest := slices.ContainsFunc(in.Pods, func(p scaling.Pod) bool { return p.Request > 0 })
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
