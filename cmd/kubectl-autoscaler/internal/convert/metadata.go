package convert

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// toolAnnotations are the prefixes of annotations that a tool keeps about the source object. They would be wrong
// on an AutoScaler. A hook, for example, is recreated at each deploy, which would end a pause.
var toolAnnotations = []string{
	"meta.helm.sh/", "helm.sh/hook", "argocd.argoproj.io/tracking-id", "argocd.argoproj.io/hook",
	"autoscaling.alpha.kubernetes.io/", "autoscaling.keda.sh/", "scaledobject.keda.sh/", "validations.keda.sh/",
}

// setMetadata copies the name, the namespace, the labels and the user's own annotations. It skips the
// annotations that the caller translates.
func (d *Draft) setMetadata(from *metav1.ObjectMeta, translated ...string) {
	a := d.AutoScaler
	a.Name, a.Namespace, a.Labels = from.Name, from.Namespace, from.Labels
	for _, key := range slices.Sorted(maps.Keys(from.Annotations)) {
		switch {
		case key == corev1.LastAppliedConfigAnnotation || slices.Contains(translated, key) || strings.HasPrefix(key, downscalerPrefix):
		case strings.HasPrefix(key, "metric-config."):
			d.note(NeedsReview, "Annotation %s configures kube-metrics-adapter, which reads it from HPAs only. The metric disappears with the HPA, so replace it with a MetricProfile first.", key)
		case slices.ContainsFunc(toolAnnotations, func(prefix string) bool { return strings.HasPrefix(key, prefix) }):
			d.note(Remark, "Annotation %s applies only to the old object and is not copied.", key)
		default:
			metav1.SetMetaDataAnnotation(&a.ObjectMeta, key, from.Annotations[key])
		}
	}
	for _, owner := range from.OwnerReferences {
		if owner.Kind == "Canary" && strings.HasPrefix(owner.APIVersion, "flagger.app/") {
			d.note(NeedsReview, "Flagger recreates the %s for Canary %q. Follow docs/tasks/workloads.md#flagger to replace it.", d.Source.GetKind(), owner.Name)
			continue
		}
		d.note(NeedsReview, "The %s is owned by %s %q, which may recreate it. Hand over the owner instead, or turn off its autoscaling.", d.Source.GetKind(), owner.Kind, owner.Name)
	}
}
