package advice

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/scaling"
)

// pods is what is known about the pods of a workload, which may be nothing.
type pods struct {
	// items are running pods if areRunning is set. Otherwise there is at most one, made from the pod template,
	// and it lacks whatever admission would add.
	items      []corev1.Pod
	areRunning bool
	// workload is the scaled object, or nil. budgets are those that select its pods.
	workload *unstructured.Unstructured
	budgets  []policyv1.PodDisruptionBudget
	// problem says why the workload or its pods could not be read, and budgetProblem why the budgets could not.
	problem, budgetProblem string
}

// readPods returns the running pods of an autoscaler's workload, or else its template.
func (a *analyzer) readPods(ctx context.Context, of *autoscaler) (*pods, error) {
	kind, name := of.target()
	target, err := a.Inventory.ReadTarget(ctx, of.GetNamespace(), kind, name)
	if errors.Is(err, input.ErrNoTarget) {
		return nil, skip("Its target does not exist.")
	}
	if err != nil {
		return nil, err
	}
	p := &pods{}
	if target.Workload != nil {
		p = podsFromTemplate(target.Workload)
	}
	p.workload, p.budgets, p.problem, p.budgetProblem = target.Workload, target.Budgets, target.Problem, target.BudgetProblem
	p.setRunning(target.Pods)
	return p, nil
}

func podsFromTemplate(target *unstructured.Unstructured) *pods {
	w, _ := workload.Kind{}.View(target) // any kind can be unstructured
	template := w.Template()
	if template == nil {
		return &pods{}
	}
	pod := corev1.Pod{Spec: template.Spec}
	for _, c := range ceiling.Containers(&pod.Spec, "") {
		defaultRequests(&c.Resources)
	}
	return &pods{items: []corev1.Pod{pod}}
}

// defaultRequests sets a missing request to the limit, as the API server does for a pod.
func defaultRequests(r *corev1.ResourceRequirements) {
	if r.Requests == nil {
		r.Requests = corev1.ResourceList{}
	}
	for name, limit := range r.Limits {
		if _, isSet := r.Requests[name]; !isSet {
			r.Requests[name] = limit
		}
	}
}

// setRunning replaces the template with the pods that are not ending, if there are any.
func (p *pods) setRunning(all []corev1.Pod) {
	running := slices.DeleteFunc(all, func(pod corev1.Pod) bool {
		return kubepods.Describe(&pod, scaling.PodRequest{}).Phase == scaling.PodTerminating
	})
	if len(running) > 0 {
		p.items, p.areRunning = running, true
	}
}

// typical returns the pod with the median request, or an empty one.
func (p *pods) typical(wanted scaling.PodRequest) *corev1.Pod {
	if len(p.items) == 0 {
		return &corev1.Pod{}
	}
	sorted := slices.SortedFunc(slices.Values(p.items), func(a, b corev1.Pod) int {
		return cmp.Compare(kubepods.Describe(&a, wanted).Request, kubepods.Describe(&b, wanted).Request)
	})
	return &sorted[len(sorted)/2]
}

// request returns the request of the typical pod in cores or bytes, or 0 if it is not known.
func (p *pods) request(wanted scaling.PodRequest) float64 {
	return kubepods.Describe(p.typical(wanted), wanted).Request
}

func (p *pods) hasPodLevelRequest(resource string) bool {
	wanted := scaling.PodRequest{Resource: resource}
	return kubepods.Describe(p.typical(wanted), wanted).PodLevel
}

// ceiling returns the cores that the typical pod, or one of its containers, uses when it is throttled, or 0 without
// a limit. use may be nil.
func (p *pods) ceiling(container string, use map[string]ceiling.Use) float64 {
	return ceiling.Cores(&p.typical(cpuOf(container)).Spec, container, use)
}

// cores returns the CPU that the typical pod requests, or 0 if that is not known.
func (p *pods) cores() float64 { return p.request(cpuOf("")) }

func cpuOf(container string) scaling.PodRequest {
	return scaling.PodRequest{Resource: string(corev1.ResourceCPU), Container: container, Partial: true}
}

// maxUnavailable returns what a rollout takes away: a share or a number of the pods, whichever is more.
func (p *pods) maxUnavailable() (share float64, count int32) {
	if p.workload == nil {
		return 0, 0
	}
	w, _ := workload.Kind{Kind: p.workload.GetKind()}.View(p.workload) // any kind can be unstructured
	count, percent := w.MaxUnavailable()
	return float64(percent) / 100, count
}

// allowsEviction reports whether every PodDisruptionBudget lets one of so many pods be evicted.
func (p *pods) allowsEviction(replicas int32) bool {
	return !slices.ContainsFunc(p.budgets, func(b policyv1.PodDisruptionBudget) bool {
		return !lint.AllowsEviction(&b.Spec, int(replicas))
	})
}

// readyAfter returns the median time from a pod's creation until it was Ready. A pod records only its last change
// to Ready, so those that have restarted, or became Ready implausibly late, are left out.
func (p *pods) readyAfter() (median time.Duration, known bool) {
	var times []time.Duration
	for i := range p.items {
		pod := &p.items[i]
		state := kubepods.Describe(pod, scaling.PodRequest{})
		hasRestarted := slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.RestartCount > 0 })
		took := state.ReadyChanged.Sub(pod.CreationTimestamp.Time)
		if state.Ready && !hasRestarted && took >= 0 && took <= MaxReadyAfter {
			times = append(times, took)
		}
	}
	if len(times) == 0 {
		return 0, false
	}
	slices.Sort(times)
	return times[len(times)/2], true
}
