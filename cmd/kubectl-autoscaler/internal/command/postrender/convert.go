package postrender

import (
	"context"
	"fmt"
	"slices"
	"strings"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// renderer decides what happens to each HPA and ScaledObject of a chart.
type renderer struct {
	*options
	patches *index
	// objects are all that the chart has rendered.
	objects *index
}

// outcome is what happens to one HPA or ScaledObject.
type outcome struct {
	// autoScaler is nil if none is added.
	autoScaler *v1alpha1.AutoScaler
	summary    string
	reasons    []string
	// notes are faults of the chart that do not affect the outcome.
	notes []string
}

// keepsSource is also true if a patch has made the AutoScaler a dry run, so that the workload always has an autoscaler.
func (o *outcome) keepsSource() bool { return o.autoScaler == nil || o.autoScaler.Spec.DryRun }

func isHPA(u *unstructured.Unstructured) bool {
	return u.GetKind() == input.KindHPA && u.GroupVersionKind().Group == autoscalingv2.GroupName
}

func isScaledObject(u *unstructured.Unstructured) bool {
	return u.GroupVersionKind().GroupKind() == input.KindNamed(input.KindScaledObject).GroupKind()
}

// convert returns an error only for a wrong patch. The user cannot correct the chart, so its problems do not fail the release.
func (r *renderer) convert(ctx context.Context, from *manifest.Document) (*outcome, error) {
	source := input.Object{Unstructured: from.Object, Document: from}
	name := source.Reference()
	var neighbors []*unstructured.Unstructured
	for _, d := range r.objects.find(source.GetNamespace(), source.GetName(), source.WorkloadName()) {
		neighbors = append(neighbors, d.Object)
	}
	// Any endpoint will do, because no MetricProfile is written.
	d, err := convert.Complete(ctx, source, convert.Settings{Endpoint: "main", Neighbors: neighbors}, nil)
	switch rival := rivalOf(source, neighbors); {
	case err != nil:
		return &outcome{summary: fmt.Sprintf("%s stays, because it cannot be converted: %v", name, err)}, nil
	case rival != "":
		return &outcome{summary: name + " stays, because " + rival + " has the same workload or name. First check that each names the right workload. If so, turn one of them off in the chart's values."}, nil
	case isScaledObject(from.Object) && d.NeedsProfile():
		return &outcome{summary: name + " stays, because its AutoScaler needs a MetricProfile. Run kubectl autoscaler handover for a draft, and for the patch that drops the ScaledObject."}, nil
	case isScaledObject(from.Object) && !r.scaledObjects:
		return &outcome{summary: name + " stays. To replace it with an AutoScaler, pass --scaled-objects."}, nil
	}
	d.AutoScaler.Spec.DryRun = false
	if err := applyPatches(ctx, d, r.patches.find(source.GetNamespace(), source.GetName(), "")); err != nil {
		return nil, err
	}
	o := r.decide(d)
	o.notes = hookNotes(source, neighbors)
	return o, nil
}

// decide returns the outcome for a draft that could replace its source.
func (r *renderer) decide(d *convert.Draft) *outcome {
	name := d.Source.Reference()
	a := d.AutoScaler
	a.Spec.DryRun = a.Spec.DryRun || r.trial

	var open []string
	if !slices.Contains(r.accepted, d.Source.GetName()) {
		open = openPoints(d)
	}
	untilAccepted := "until you have checked these points and pass --accept=" + d.Source.GetName() + ":"
	switch {
	case len(open) == 0 && a.Spec.DryRun:
		return &outcome{autoScaler: a, summary: name + " stays, and its AutoScaler is a dry run."}
	case len(open) == 0:
		return &outcome{autoScaler: a, summary: name + " is replaced by an AutoScaler."}
	case a.Spec.DryRun && !d.Has(convert.Prerequisite): // admission would reject even a dry run that lacks one
		return &outcome{autoScaler: a, summary: name + " stays, and its AutoScaler is a dry run. It will not be replaced " + untilAccepted, reasons: open}
	}
	return &outcome{summary: name + " stays " + untilAccepted, reasons: open}
}

// openPoints returns the notes that the user has to act on.
func openPoints(d *convert.Draft) []string {
	var points []string
	for _, note := range d.Notes {
		if note.Kind == convert.NeedsReview || note.Kind == convert.Prerequisite {
			points = append(points, note.Text)
		}
	}
	return points
}

// rivalOf names another autoscaler of the chart that the source's replacement would wait for or overwrite, or returns "".
func rivalOf(source input.Object, neighbors []*unstructured.Unstructured) string {
	for _, u := range neighbors {
		other := input.Object{Unstructured: u}
		isAutoscaler := slices.Contains([]string{input.KindHPA, input.KindScaledObject, input.KindAutoScaler}, u.GetKind())
		if u == source.Unstructured || !isAutoscaler {
			continue
		}
		sharesWorkload := other.WorkloadName() == source.WorkloadName() && strings.EqualFold(other.WorkloadKind(), source.WorkloadKind())
		// If an HPA and a ScaledObject have the same name, the HPA's AutoScaler gets it.
		hasPrecedence := u.GetKind() == input.KindAutoScaler || isHPA(u) && isScaledObject(source.Unstructured)
		if sharesWorkload || hasPrecedence && u.GetName() == source.GetName() {
			return other.Reference()
		}
	}
	return ""
}
