// Package vertical tells which requests a VerticalPodAutoscaler changes.
package vertical

import (
	"slices"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/scaling"
)

// Autoscaler has the fields of a VerticalPodAutoscaler that say which requests it changes.
type Autoscaler struct {
	Metadata struct {
		Name string `json:"name"`
	} `json:"metadata"`
	Spec struct {
		TargetRef    autoscalingv1.CrossVersionObjectReference `json:"targetRef"`
		UpdatePolicy struct {
			UpdateMode string `json:"updateMode"`
		} `json:"updatePolicy"`
		ResourcePolicy struct {
			ContainerPolicies []containerPolicy `json:"containerPolicies"`
		} `json:"resourcePolicy"`
	} `json:"spec"`
}

type containerPolicy struct {
	ContainerName       string   `json:"containerName"`
	Mode                string   `json:"mode"`
	ControlledResources []string `json:"controlledResources"`
}

// Updates reports whether it changes the pods of a workload.
func (v *Autoscaler) Updates(target workload.Key) bool {
	ref := v.Spec.TargetRef
	return v.Spec.UpdatePolicy.UpdateMode != "Off" && workload.NewKey(schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind(), ref.Name) == target
}

// controls reports whether it changes a request of a container. The container's own policy replaces that of "*".
func (v *Autoscaler) controls(container, resource string) bool {
	policies := v.Spec.ResourcePolicy.ContainerPolicies
	for _, name := range []string{container, "*"} {
		if i := slices.IndexFunc(policies, func(p containerPolicy) bool { return p.ContainerName == name }); i >= 0 {
			p := policies[i]
			return p.Mode != "Off" && (p.ControlledResources == nil || slices.Contains(p.ControlledResources, resource))
		}
	}
	return true
}

// Changes reports whether it changes a request that a metric is relative to. The pod is asked for only if that depends
// on its containers. If it is nil, the policies are taken to name them all.
func (v *Autoscaler) Changes(request scaling.PodRequest, pod func() *corev1.Pod) bool {
	policies := v.Spec.ResourcePolicy.ContainerPolicies
	if request.Container != "" || len(policies) == 0 {
		return v.controls(request.Container, request.Resource)
	}
	if p := pod(); p != nil {
		return slices.ContainsFunc(p.Spec.Containers, func(c corev1.Container) bool { return v.controls(c.Name, request.Resource) })
	}
	return slices.ContainsFunc(policies, func(p containerPolicy) bool { return v.controls(p.ContainerName, request.Resource) })
}
