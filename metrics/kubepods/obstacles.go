package kubepods

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// startErrors are the reasons with which the kubelet says that it cannot pull, configure or create a container.
var startErrors = []string{
	"ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName", "ImageInspectError", "RegistryUnavailable",
	"SignatureValidationFailed", "CreateContainerConfigError", "CreateContainerError", "RunContainerError",
	"PreCreateHookError", "PreStartHookError", "PostStartHookError",
}

// readObstacles records what keeps a pod from getting a node, or its containers from running.
func (p *pod) readObstacles(from *corev1.Pod) {
	hasNode := from.Spec.NodeName != ""
	if hasNode {
		p.Scheduled = from.CreationTimestamp.Time
	}
	for _, c := range from.Status.Conditions {
		switch {
		case c.Type != corev1.PodScheduled:
		case !hasNode:
			p.Unschedulable = c.Status == corev1.ConditionFalse
		case c.LastTransitionTime.After(p.Scheduled):
			p.Scheduled = c.LastTransitionTime.Time
		}
	}
	for i := range from.Status.ContainerStatuses {
		c := &from.Status.ContainerStatuses[i]
		p.CannotStart = p.CannotStart || hasStartError(c)
		p.Restarted = p.Restarted || c.LastTerminationState.Terminated != nil
	}
	p.Retrying = (p.Crashed || p.Restarted) && !slices.ContainsFunc(from.Status.ContainerStatuses, isCrashLooping)
	for i := range from.Status.InitContainerStatuses {
		c := &from.Status.InitContainerStatuses[i]
		p.CannotStart = p.CannotStart || hasStartError(c) || initContainerFailed(c) && isCrashLooping(*c)
	}
}

func hasStartError(c *corev1.ContainerStatus) bool {
	return c.State.Waiting != nil && slices.Contains(startErrors, c.State.Waiting.Reason)
}

// isCrashLooping is true once a container has exited twice or, while it runs again, three times. Healthy ones often
// exit once as they start, for example because a proxy is not up yet.
func isCrashLooping(c corev1.ContainerStatus) bool {
	return c.RestartCount >= 3 || c.RestartCount >= 1 && c.State.Running == nil
}

// initContainerFailed is false once the container has completed or, as a sidecar, is ready.
func initContainerFailed(c *corev1.ContainerStatus) bool {
	if exit := c.State.Terminated; exit != nil {
		return exit.ExitCode != 0
	}
	return !c.Ready && c.LastTerminationState.Terminated != nil
}
