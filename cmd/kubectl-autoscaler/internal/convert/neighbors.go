package convert

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/internal/keda"
)

// Canary is the kind of Flagger's objects.
var Canary = schema.GroupVersionKind{Group: "flagger.app", Version: "v1beta1", Kind: "Canary"}

const flaggerSuffix = "-primary"

func isCanary(u *unstructured.Unstructured) bool {
	return u.GroupVersionKind().GroupKind() == Canary.GroupKind()
}

func isAtZero(u *unstructured.Unstructured) bool {
	replicas, found, _ := unstructured.NestedInt64(u.Object, "spec", "replicas")
	return found && replicas == 0
}

func textAt(u *unstructured.Unstructured, path ...string) string {
	text, _, _ := unstructured.NestedString(u.Object, path...)
	return text
}

// neighbor returns the first of the other objects in a source's namespace that matches, or nil. A file without a
// namespace may end up in any.
func (s Settings) neighbor(of input.Object, matches func(*unstructured.Unstructured) bool) *unstructured.Unstructured {
	for _, u := range s.Neighbors {
		if a, b := u.GetNamespace(), of.GetNamespace(); (a == b || a == "" || b == "") && matches(u) {
			return u
		}
	}
	return nil
}

// canaryOf returns the Flagger Canary of the workload that a source scales, or nil.
func (s Settings) canaryOf(source input.Object) *unstructured.Unstructured {
	return s.neighbor(source, func(u *unstructured.Unstructured) bool {
		return isCanary(u) && source.WorkloadName() != "" &&
			textAt(u, "spec", "targetRef", "name") == source.WorkloadName() && cmp.Or(textAt(u, "spec", "targetRef", "kind"), "Deployment") == source.WorkloadKind()
	})
}

// forPrimary returns the autoscaler that Flagger derives from a source for the copy of the workload that serves.
func forPrimary(source input.Object, canary *unstructured.Unstructured) input.Object {
	name := source.WorkloadName()
	source.Unstructured = source.DeepCopy()
	spec := source.Object["spec"].(map[string]any) // canaryOf has read the name from there
	spec["scaleTargetRef"].(map[string]any)["name"] = name + flaggerSuffix
	for bound, ofKEDA := range map[string]string{"minReplicas": "minReplicaCount", "maxReplicas": "maxReplicaCount"} {
		value, _, _ := unstructured.NestedFieldNoCopy(canary.Object, "spec", "autoscalerRef", "primaryScalerReplicas", bound)
		if source.GetKind() == input.KindScaledObject {
			bound = ofKEDA
		}
		if value != nil {
			spec[bound] = value
		}
	}
	if source.GetKind() == input.KindScaledObject {
		unstructured.RemoveNestedField(source.Object, "metadata", "annotations", keda.PausedReplicas) // Flagger's own pause
		queries, _, _ := unstructured.NestedStringMap(canary.Object, "spec", "autoscalerRef", "primaryScalerQueries")
		triggers, _ := spec["triggers"].([]any)
		for _, item := range triggers {
			fields, _ := item.(map[string]any)
			setPrimaryQuery(&unstructured.Unstructured{Object: fields}, name, queries)
		}
	}
	return source
}

// setPrimaryQuery follows Flagger, which replaces the workload's name in a query unless the Canary has its own queries.
func setPrimaryQuery(trigger *unstructured.Unstructured, name string, queries map[string]string) {
	query := textAt(trigger, "metadata", "query")
	if query == "" {
		return
	}
	if queries == nil {
		query = strings.NewReplacer(name+"-canary", name+flaggerSuffix, name, name+flaggerSuffix).Replace(query)
	}
	_ = unstructured.SetNestedField(trigger.Object, cmp.Or(queries[textAt(trigger, "name")], query), "metadata", "query") // metadata is a map
}

func (d *Draft) noteCanary(canary *unstructured.Unstructured) {
	d.note(NeedsReview, "Flagger keeps the workload of Canary %q at 0 between releases, so the draft scales %q, which serves. Before you take over, remove autoscalerRef from the Canary, and then also delete the copy of this %s that Flagger made (docs/tasks/workloads.md#flagger).",
		canary.GetName(), d.AutoScaler.Spec.TargetRef.Name, d.Source.GetKind())
}

// noteManifestZero is about a workload whose manifest says replicas: 0, which KEDA undoes after every deploy.
func (d *Draft) noteManifestZero() {
	atZero := d.neighbor(d.Source, func(u *unstructured.Unstructured) bool {
		return isAtZero(u) && u.GetKind() == d.Source.WorkloadKind() && u.GetName() == d.Source.WorkloadName()
	})
	if atZero != nil && d.Source.GetKind() == input.KindScaledObject && !d.scalesToZero() {
		d.note(NeedsReview, "The manifest of %s %q has replicas: 0, which KEDA raises again. After the handover, every deploy would stop the workload for good, so remove the field first (docs/tasks/gitops.md#remove-replicas).", atZero.GetKind(), atZero.GetName())
	}
}
