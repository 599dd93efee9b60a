package kubepods

import (
	"cmp"
	"slices"
	"time"
	"unique"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"example.com/platform/autoscale-operator/scaling"
)

// maxRoundingMillicores is the most that a kubelet loses when it reads a pod-level CPU request back from the
// cgroup's cpu.weight, as those of 1.36 do (kubernetes/kubernetes#137628).
const maxRoundingMillicores = 27

// pod is what is kept of a Pod. It never changes.
type pod struct {
	scaling.Pod
	labels     labels.Set
	controller unique.Handle[controller]
	// version is the resourceVersion, and hasCost is set if the pod has a deletion cost apart from a mark.
	version string
	hasCost bool
	// own are the pod-level requests.
	own requests
	// containers are those that run for the pod's whole life, including native sidecars.
	containers []container
}

type container struct {
	name string
	requests
}

// requests are in cores and bytes. A resource that is not requested is missing.
type requests struct {
	cpu, memory request
	// cpuLimit is 0 without a limit.
	cpuLimit float64
}

type request struct {
	amount float64
	set    bool
}

// Describe returns a Pod as the pod stage sees it.
func Describe(p *corev1.Pod, wanted scaling.PodRequest) scaling.Pod {
	return reduce(p).forStage(wanted)
}

func reduce(from *corev1.Pod) *pod {
	p := &pod{Pod: scaling.Pod{Name: from.Name, Phase: phaseOf(from), Started: from.CreationTimestamp.Time}, labels: from.Labels}
	if from.Status.StartTime != nil {
		p.Started = from.Status.StartTime.Time
	}
	for _, c := range from.Status.Conditions {
		if c.Type == corev1.PodReady {
			p.Ready, p.ReadyChanged = c.Status == corev1.ConditionTrue, c.LastTransitionTime.Time
		}
	}
	p.controller, p.version = controllerOf(from), from.ResourceVersion
	p.Controller = p.controller.Value().name
	p.readMark(from.Annotations)
	p.Crashed = !p.Ready && slices.ContainsFunc(from.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool { return hasCrashed(&c, p.ReadyChanged) })
	p.readObstacles(from)
	p.RunningSince = runningSince(from.Status.ContainerStatuses, p.Started)
	if from.Spec.Resources != nil {
		p.own = podLevelRequests(from.Spec.Resources, from.Status.Resources)
	}
	for i := range from.Spec.Containers {
		p.containers = append(p.containers, reduceContainer(&from.Spec.Containers[i], from.Status.ContainerStatuses))
	}
	for i := range from.Spec.InitContainers {
		if c := &from.Spec.InitContainers[i]; c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways {
			p.containers = append(p.containers, reduceContainer(c, from.Status.InitContainerStatuses))
		}
	}
	return p
}

// hasCrashed reports whether a container is down, or has exited since its pod became unready. The latter
// covers the short runs of a crash loop.
func hasCrashed(c *corev1.ContainerStatus, unreadySince time.Time) bool {
	last := c.LastTerminationState.Terminated
	return c.State.Terminated != nil || last != nil && (c.State.Running == nil || last.FinishedAt.After(unreadySince))
}

// runningSince returns the start of the oldest running container, or zero.
func runningSince(statuses []corev1.ContainerStatus, podStarted time.Time) (oldest time.Time) {
	for i := range statuses {
		running := statuses[i].State.Running
		if running == nil {
			continue
		}
		if started := cmp.Or(running.StartedAt.Time, podStarted); oldest.IsZero() || started.Before(oldest) {
			oldest = started
		}
	}
	return oldest
}

func phaseOf(p *corev1.Pod) scaling.PodPhase {
	switch phase := p.Status.Phase; {
	case p.DeletionTimestamp != nil, phase == corev1.PodFailed, phase == corev1.PodSucceeded:
		return scaling.PodTerminating
	case phase == corev1.PodPending:
		return scaling.PodPending
	}
	return scaling.PodRunning
}

func reduceContainer(c *corev1.Container, statuses []corev1.ContainerStatus) container {
	var enacted *corev1.ResourceRequirements
	if i := slices.IndexFunc(statuses, func(s corev1.ContainerStatus) bool { return s.Name == c.Name }); i >= 0 {
		enacted = statuses[i].Resources
	}
	return container{name: c.Name, requests: requestsOf(&c.Resources, enacted)}
}

// podLevelRequests is requestsOf, but does not mistake the kubelet's rounding for a resize.
func podLevelRequests(desired, enacted *corev1.ResourceRequirements) requests {
	r := requestsOf(desired, enacted)
	if enacted == nil {
		return r
	}
	cpu := desired.Requests.Cpu()
	if lost := cpu.MilliValue() - enacted.Requests.Cpu().MilliValue(); lost > 0 && lost <= maxRoundingMillicores {
		r.cpu.amount = cpu.AsApproximateFloat64()
	}
	return r
}

// requestsOf prefers the amounts in the status, because they differ from the spec until an in-place
// resize is done. enacted may be nil.
func requestsOf(desired, enacted *corev1.ResourceRequirements) requests {
	of := func(resource corev1.ResourceName) request {
		amount, set := desired.Requests[resource]
		if set && enacted != nil {
			if actual, ok := enacted.Requests[resource]; ok {
				amount = actual
			}
		}
		return request{amount: amount.AsApproximateFloat64(), set: set}
	}
	limit := desired.Limits.Cpu()
	if enacted != nil && !enacted.Limits.Cpu().IsZero() {
		limit = enacted.Limits.Cpu()
	}
	return requests{cpu: of(corev1.ResourceCPU), memory: of(corev1.ResourceMemory), cpuLimit: limit.AsApproximateFloat64()}
}

func (r *requests) of(resource corev1.ResourceName) request {
	switch resource {
	case corev1.ResourceCPU:
		return r.cpu
	case corev1.ResourceMemory:
		return r.memory
	}
	return request{}
}

// forStage adds the request of one container, or that of the whole pod: its own if it has one, else the
// sum of its containers'.
func (p *pod) forStage(wanted scaling.PodRequest) scaling.Pod {
	described, resource := p.Pod, corev1.ResourceName(wanted.Resource)
	switch own := p.own.of(resource); {
	case wanted.Container != "":
		i := slices.IndexFunc(p.containers, func(c container) bool { return c.name == wanted.Container })
		if described.NoContainer = i < 0; i >= 0 {
			described.Request = p.containers[i].of(resource).amount
		}
	case own.set:
		described.Request, described.PodLevel = own.amount, true
	default:
		described.Request = p.containersRequest(resource, wanted.Partial)
	}
	if resource == corev1.ResourceCPU {
		described.Saturation = p.saturation(wanted.Container)
	}
	return described
}

// saturation returns the CPU usage of a container, or of the pod, at its limit. A pod's sample does not tell
// its containers apart, so the one with the largest request is taken to do the work, and the others to use
// what they request.
func (p *pod) saturation(name string) float64 {
	var main *container
	var requested float64
	for i := range p.containers {
		c := &p.containers[i]
		if name != "" && c.name != name {
			continue
		}
		if requested += c.cpu.amount; main == nil || c.cpu.amount > main.cpu.amount {
			main = c
		}
	}
	if main == nil || main.cpuLimit == 0 {
		return p.own.cpuLimit
	}
	usage := main.cpuLimit + requested - main.cpu.amount
	return min(usage, cmp.Or(p.own.cpuLimit, usage))
}

// containersRequest is 0 if a container has no request, because its usage would then count against
// the requests of the others, unless that is accepted.
func (p *pod) containersRequest(resource corev1.ResourceName, partial bool) float64 {
	var sum float64
	for i := range p.containers {
		r := p.containers[i].of(resource)
		if !r.set && !partial {
			return 0
		}
		sum += r.amount
	}
	return sum
}
