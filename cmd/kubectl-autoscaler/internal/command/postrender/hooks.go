package postrender

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
)

const (
	hookAnnotation = "helm.sh/hook"
	hooksPage      = "docs/tasks/helm-charts.md#helm-hooks"
)

// hookNotes points out an autoscaler or its workload that is a Helm hook. Helm creates a hook apart from the
// release's other objects, and does not delete it when it leaves the chart.
func hookNotes(source input.Object, neighbors []*unstructured.Unstructured) []string {
	var notes []string
	if hook := source.GetAnnotations()[hookAnnotation]; hook != "" {
		notes = append(notes, fmt.Sprintf("%s is a Helm hook (%s), so it stays in charge: Helm 3 does not replace it, and Helm 4 does not delete it. Follow %s.", source.Reference(), hook, hooksPage))
	}
	for _, u := range neighbors {
		isWorkload := u.GetName() == source.WorkloadName() && strings.EqualFold(u.GetKind(), source.WorkloadKind())
		if hook := u.GetAnnotations()[hookAnnotation]; isWorkload && hook != "" {
			notes = append(notes, fmt.Sprintf("%s %s is a Helm hook (%s), so with Helm 4, make the first install without --wait. See %s.", u.GetKind(), u.GetName(), hook, hooksPage))
		}
	}
	return notes
}
