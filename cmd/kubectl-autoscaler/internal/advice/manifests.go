package advice

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/tune"
)

// behaviorPath is where a ScaledObject has the behavior of its HPA.
var behaviorPath = []string{"spec", "advanced", "horizontalPodAutoscalerConfig", "behavior"}

// ownManifest returns the existing autoscaler with other settings.
func (an *analysis) ownManifest(today, chosen tune.Settings) (string, error) {
	switch a := an.autoscaler; a.GetKind() {
	case input.KindHPA:
		spec := tune.ApplyToHPA(&a.draft.HPA.Spec, today, chosen)
		for i := range spec.Metrics { // a metric that stands for a default has no type yet
			spec.Metrics[i].Type = autoscalingv2.MetricSourceType(a.declared.Spec.Metrics[i].SourceType())
		}
		return convert.Marshal(&autoscalingv2.HorizontalPodAutoscaler{
			TypeMeta:   metav1.TypeMeta{APIVersion: autoscalingv2.SchemeGroupVersion.String(), Kind: input.KindHPA},
			ObjectMeta: a.authoredMetadata(),
			Spec:       *spec,
		})
	case input.KindScaledObject:
		return a.scaledObjectManifest(today, chosen)
	}
	a := an.withSettings(an.autoscaler.declared, today, chosen)
	a.ObjectMeta = an.autoscaler.authoredMetadata()
	return convert.Marshal(a)
}

// excerpt is like ownManifest, without the annotations and a ScaledObject's triggers, which can hold credentials.
// Of the triggers it keeps the types and the changed targets.
func (an *analysis) excerpt(today, chosen tune.Settings) (string, error) {
	redacted, object := *an, an.autoscaler.DeepCopy()
	redacted.autoscaler = new(*an.autoscaler)
	redacted.autoscaler.Unstructured = object
	object.SetAnnotations(nil)
	if object.GetKind() != input.KindScaledObject {
		return redacted.ownManifest(today, chosen)
	}
	triggers := an.autoscaler.triggers()
	types := make([]any, len(triggers))
	for i, t := range triggers {
		types[i] = map[string]any{"type": t.Type}
	}
	object.Object["spec"] = map[string]any{"triggers": types}
	text, err := redacted.ownManifest(today, chosen)
	_, spec, _ := strings.Cut(text, "\nspec:")
	return "# Change these fields of the ScaledObject, and keep the others.\nspec:" + spec, err
}

// withSettings returns a copy of the AutoScaler, or of a draft, with other settings.
func (an *analysis) withSettings(from *v1alpha1.AutoScaler, today, chosen tune.Settings) *v1alpha1.AutoScaler {
	a := tune.Apply(from, today, chosen)
	for i := range an.metrics {
		if m := &an.metrics[i]; chosen.Forecast && an.needsProfileForForecast(m) {
			a.Spec.Metrics[i] = withChartProfile(a.Spec.Metrics[i])
		}
	}
	return a
}

// draftManifest returns what handover would print for an HPA or a ScaledObject, with other settings.
func (an *analysis) draftManifest(ctx context.Context, today, chosen tune.Settings) (string, error) {
	source := an.autoscaler.Object
	if source.Document != nil {
		// Unlike handover, the advice takes the last of duplicate keys.
		source.Document = new(*source.Document)
		source.Document.Duplicates = nil
	}
	draft, err := convert.Complete(ctx, source, convert.Settings{Endpoint: an.Endpoint, Neighbors: an.neighbors}, func(a *v1alpha1.AutoScaler) error {
		// Only a Canary makes this draft differ from the one that was replayed, by bounds of its own.
		lowest, highest := a.Spec.MinReplicas, a.Spec.MaxReplicas
		if (lowest == 0) != (today.MinReplicas == 0) {
			return errors.New("only one of it and its Canary allows 0 replicas, so the replay does not apply; pass the autoscaler of the primary workload instead")
		}
		*a = *an.withSettings(a, today, chosen)
		a.Spec.MinReplicas = min(max(a.Spec.MinReplicas, lowest), highest)
		return nil
	})
	if err != nil {
		return "", err
	}
	documents, err := draft.Manifests()
	return strings.Join(documents, convert.DocumentSeparator), err
}

// authoredMetadata leaves out what the API server and kubectl maintain, and the annotations in which
// autoscaling/v1 keeps the fields of v2.
func (a *autoscaler) authoredMetadata() metav1.ObjectMeta {
	annotations := a.GetAnnotations()
	maps.DeleteFunc(annotations, func(key, _ string) bool {
		return key == corev1.LastAppliedConfigAnnotation || strings.HasPrefix(key, "autoscaling.alpha.kubernetes.io/")
	})
	return metav1.ObjectMeta{Name: a.GetName(), Namespace: a.GetNamespace(), Labels: a.GetLabels(), Annotations: annotations}
}

// scaledObjectManifest edits the object's own fields, so that those which this version does not know are kept.
func (a *autoscaler) scaledObjectManifest(today, chosen tune.Settings) (string, error) {
	metadata, err := runtime.DefaultUnstructuredConverter.ToUnstructured(new(a.authoredMetadata()))
	if err != nil {
		return "", err
	}
	edited := a.DeepCopy()
	edited.Object["metadata"] = metadata
	var errs []error
	for i, target := range chosen.Targets {
		if target != today.Targets[i] {
			errs = append(errs, a.setTriggerTarget(edited, i, human.Exact(target)))
		}
	}
	if chosen.MinReplicas != today.MinReplicas {
		errs = append(errs, setField(edited.Object, int64(chosen.MinReplicas), "spec", "minReplicaCount"))
	}
	if chosen.ScaleDownWindow != today.ScaleDownWindow {
		path := slices.Concat(behaviorPath, []string{"scaleDown", "stabilizationWindowSeconds"})
		errs = append(errs, setField(edited.Object, int64(chosen.ScaleDownWindow.Seconds()), path...))
	}
	if err := errors.Join(errs...); err != nil {
		return "", err
	}
	return convert.Marshal(edited)
}

func (a *autoscaler) setTriggerTarget(scaledObject *unstructured.Unstructured, metric int, target string) error {
	index, key := a.draft.Triggers[metric], a.draft.TargetKeys[metric]
	switch {
	case index == convert.FromFormula:
		return setField(scaledObject.Object, target, "spec", "advanced", "scalingModifiers", "target")
	case key == "": // the metric only wakes the workload
		return nil
	}
	// The draft was made from these triggers, so they have the right types.
	triggers, _, _ := unstructured.NestedFieldNoCopy(scaledObject.Object, "spec", "triggers")
	return setField(triggers.([]any)[index].(map[string]any), target, "metadata", key)
}

// setField also replaces a parent that is null, as YAML has it after a key with nothing below.
func setField[T string | int64](fields map[string]any, value T, path ...string) error {
	for end := 1; end < len(path); end++ {
		if parent, found, _ := unstructured.NestedFieldNoCopy(fields, path[:end]...); found && parent == nil {
			unstructured.RemoveNestedField(fields, path[:end]...)
		}
	}
	return unstructured.SetNestedField(fields, value, path...)
}
