// Package ceiling computes the most CPU that a pod can show, and which targets that leaves an autoscaler.
//
// A pod that is throttled at its limit looks the same however overloaded it is. If that level is within the
// tolerance of the target, the autoscaler never scales up again:
//
//	ceiling        = the container that reaches its limit first, at that limit, plus the use of the others
//	out of reach   = target * (1 + tolerance) >= ceiling
//	highest target = capacity * (1 - reserve) / (1 + tolerance)
package ceiling

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// DefaultReserve is the share of the pods that a default rollout takes away.
const DefaultReserve = 0.25

// minGrowth is the share of its use by which a container must vary with the load to be more than constant.
const minGrowth = 0.05

// Use is the CPU that a container uses while its pod is least and most busy, in cores.
type Use struct{ Quiet, Busy float64 }

// Cores returns the ceiling of a pod, or of one of its containers if that is not "". It is 0 if there is no limit.
//
// use has the recorded use by container, and may be nil. Without it, the container with the largest request is taken
// to do the work and the others to use nothing, because a sidecar's limit is often far above anything that it uses.
func Cores(pod *corev1.PodSpec, container string, use map[string]Use) float64 {
	all := Containers(pod, container)
	if len(all) == 0 {
		return 0
	}
	growth := func(c *corev1.Container) float64 { return use[c.Name].Busy - use[c.Name].Quiet }
	worker := slices.MaxFunc(all, func(a, b *corev1.Container) int {
		return cmp.Or(cmp.Compare(growth(a), growth(b)), cmp.Compare(use[a.Name].Busy, use[b.Name].Busy), cmp.Compare(request(a), request(b)))
	})
	var quiet, totalGrowth float64
	for _, c := range all {
		quiet, totalGrowth = quiet+use[c.Name].Quiet, totalGrowth+growth(c)
	}
	var ceilings []float64
	if pod.Resources != nil && !pod.Resources.Limits.Cpu().IsZero() {
		ceilings = append(ceilings, pod.Resources.Limits.Cpu().AsApproximateFloat64())
	}
	for _, c := range all {
		limit := c.Resources.Limits.Cpu().AsApproximateFloat64()
		switch room := limit - use[c.Name].Quiet; {
		case limit == 0:
		case c == worker:
			ceilings = append(ceilings, quiet+room)
		case growth(c) > minGrowth*use[c.Name].Busy:
			// A sidecar that grows with the load can be first. The worker has grown in proportion by then.
			ceilings = append(ceilings, quiet+totalGrowth*max(1, room/growth(c)))
		}
	}
	if len(ceilings) == 0 {
		return 0
	}
	return slices.Min(ceilings)
}

// OutOfReach reports whether saturated pods stay within the tolerance of a target. The target and the ceiling have the
// same unit, and a ceiling of 0 means that there is none.
func OutOfReach(target, tolerance, ceiling float64) bool {
	const noise = 1e-9
	return ceiling > 0 && target*(1+tolerance) >= ceiling*(1-noise)
}

// HighestTarget returns the target at which pods at the upper end of the tolerance can still take over the load of the
// reserve, which is the share of them that may be missing.
func HighestTarget(capacity, reserve, tolerance float64) float64 {
	return capacity * (1 - reserve) / (1 + tolerance)
}

// request falls back to the limit, as the API server does when it creates a pod from a template.
func request(c *corev1.Container) float64 {
	if amount, isSet := c.Resources.Requests[corev1.ResourceCPU]; isSet {
		return amount.AsApproximateFloat64()
	}
	return c.Resources.Limits.Cpu().AsApproximateFloat64()
}

// Containers returns those that run for the pod's whole life, or only the one with the name if that is not "".
func Containers(pod *corev1.PodSpec, name string) []*corev1.Container {
	var all []*corev1.Container
	for i := range pod.Containers {
		all = append(all, &pod.Containers[i])
	}
	for i := range pod.InitContainers {
		if c := &pod.InitContainers[i]; c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways {
			all = append(all, c)
		}
	}
	return slices.DeleteFunc(all, func(c *corev1.Container) bool { return name != "" && c.Name != name })
}
