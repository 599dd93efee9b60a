package lint

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
	"example.com/platform/autoscale-operator/webhook/vertical"
)

// checkVertical needs no manifest of the workload if the two autoscalers are applied together.
func (l *Linter) checkVertical(o *object) []Finding {
	var vpa vertical.Autoscaler
	if err := decode.Into(o.Object.Object, &vpa); err != nil || hasVariable(vpa.Spec.UpdatePolicy.UpdateMode) {
		return nil
	}
	ref := newReference(vpa.Spec.TargetRef.Kind, vpa.Spec.TargetRef.Name)
	copies := l.workloads.nearest(o, ref)
	pod := func() *corev1.Pod {
		if len(copies) == 0 {
			return nil
		}
		return l.templateOf(copies[0]).pod()
	}
	var findings []Finding
	for _, a := range l.byTarget.nearest(o, ref) {
		isTogether := a.group == o.group || len(copies) == 1 && (copies[0].group == o.group || o.Origin == nil)
		if !isTogether || !slices.Equal(a.copies, copies) || !vpa.Updates(a.targetKey()) {
			continue
		}
		if resources := a.requestsChangedBy(&vpa, pod); len(resources) > 0 {
			message := fmt.Sprintf("%s scales on the utilization of %s, whose request this object changes; %s", describe(a.Document), strings.Join(resources, " and "), verticalFix(resources))
			findings = append(findings, Finding{Check: VPAConflict, Autoscaler: a.Document, Document: o.Document, Field: "spec.updatePolicy.updateMode", Message: message, Related: a.Document})
		}
	}
	return findings
}

func (a *autoscaler) requestsChangedBy(vpa *vertical.Autoscaler, pod func() *corev1.Pod) []string {
	var resources []string
	for _, u := range a.utilizations {
		if !slices.Contains(resources, u.Resource) && vpa.Changes(u.PodRequest, pod) {
			resources = append(resources, u.Resource)
		}
	}
	return resources
}

func verticalFix(resources []string) string {
	switch {
	case len(resources) > 1:
		return `set updateMode: "Off"`
	case resources[0] == string(corev1.ResourceCPU):
		return "set controlledResources: [memory] in its containerPolicies"
	}
	return "set controlledResources: [cpu] in its containerPolicies"
}
