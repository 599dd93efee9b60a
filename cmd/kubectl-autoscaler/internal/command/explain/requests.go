package explain

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// addMissingRequests names the containers that keep pods from being measured. It reads the pods, because the
// workload's template does not show an injected sidecar.
func (g *gatherer) addMissingRequests(ctx context.Context, v *View, a *v1alpha1.AutoScaler, w *workload.Workload, profiles []*v1alpha1.MetricProfile) {
	lacksRequest := func(s Source) bool { return v.lacksRequest(s.Metric) }
	if w == nil || !slices.ContainsFunc(v.Sources, lacksRequest) {
		return
	}
	pods, err := g.pods(ctx, w)
	if err != nil {
		return // the condition still says what to do
	}
	for i := range v.Sources {
		if lacksRequest(v.Sources[i]) {
			v.Sources[i].missingRequest = describeMissingRequest(pods, spec.PodRequest(&a.Spec.Metrics[i], profiles[i]))
		}
	}
}

// lacksRequest reports whether the last decision skipped pods of a metric for lack of a request.
func (v *View) lacksRequest(metric string) bool {
	if v.Decision == nil {
		return false
	}
	isNoRequest := func(s v1alpha1.SkippedPods) bool { return s.Reason == string(scaling.SkipNoRequest) }
	return slices.ContainsFunc(v.Decision.Metrics, func(m v1alpha1.MetricTrace) bool {
		return m.Name == metric && m.Pods != nil && slices.ContainsFunc(m.Pods.Skipped, isNoRequest)
	})
}

// describeMissingRequest returns "" if the pods have their requests by now.
func describeMissingRequest(pods []corev1.Pod, wanted scaling.PodRequest) string {
	if wanted.Resource == "" {
		return ""
	}
	names := sets.New[string]()
	for i := range pods {
		if kubepods.Describe(&pods[i], wanted).Request == 0 {
			names.Insert(containersWithoutRequest(&pods[i], wanted)...)
		}
	}
	if names.Len() == 0 {
		return ""
	}
	noun := "container"
	if names.Len() > 1 {
		noun = "containers"
	}
	return fmt.Sprintf("resources.requests.%s is missing in %s %s", wanted.Resource, noun, human.List(sets.List(names), " and "))
}

// containersWithoutRequest leaves out the containers that the metric does not measure, such as init containers that exit.
func containersWithoutRequest(pod *corev1.Pod, wanted scaling.PodRequest) []string {
	var names []string
	for _, c := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
		_, hasRequest := c.Resources.Requests[corev1.ResourceName(wanted.Resource)]
		isWanted := wanted.Container == "" || wanted.Container == c.Name
		keepsRunning := !kubepods.Describe(pod, scaling.PodRequest{Container: c.Name}).NoContainer
		if isWanted && keepsRunning && !hasRequest {
			names = append(names, c.Name)
		}
	}
	return names
}
