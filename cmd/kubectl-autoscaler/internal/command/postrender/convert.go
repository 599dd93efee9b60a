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

// renderer decides what happens to each HPA of a chart.
type renderer struct {
	trial    bool
	accepted []string
	patches  []*manifest.Document
	// objects are all that the chart has rendered.
	objects []*unstructured.Unstructured
}

// outcome is what happens to one HPA.
type outcome struct {
	// autoScaler is nil if none is added.
	autoScaler *v1alpha1.AutoScaler
	summary    string
	reasons    []string
}

// keepsHPA is also true if a patch has made the AutoScaler a dry run, so that the workload always has an autoscaler.
func (o *outcome) keepsHPA() bool { return o.autoScaler == nil || o.autoScaler.Spec.DryRun }

func isHPA(u *unstructured.Unstructured) bool {
	return u.GetKind() == input.KindHPA && u.GroupVersionKind().Group == autoscalingv2.GroupName
}

// convert returns an error only for a wrong patch. The user cannot correct the chart, so its problems do not fail the release.
func (r *renderer) convert(ctx context.Context, from *manifest.Document) (*outcome, error) {
	hpa := input.Object{Unstructured: from.Object, Document: from}
	name := hpa.Reference()
	d, err := convert.Complete(ctx, hpa, convert.Settings{Neighbors: r.objects}, nil)
	if err != nil {
		return &outcome{summary: fmt.Sprintf("%s stays, because it cannot be converted: %v", name, err)}, nil
	}
	if rival := r.rivalOf(hpa); rival != "" {
		return &outcome{summary: name + " stays, because " + rival + " has the same workload or name. Turn one of them off in the chart's values."}, nil
	}
	d.AutoScaler.Spec.DryRun = false
	if err := applyPatches(ctx, d, r.patches); err != nil {
		return nil, err
	}
	a := d.AutoScaler
	a.Spec.DryRun = a.Spec.DryRun || r.trial

	var open []string
	if !slices.Contains(r.accepted, hpa.GetName()) {
		open = openPoints(d)
	}
	untilAccepted := "until you have checked these points and pass --accept=" + hpa.GetName() + ":"
	switch {
	case len(open) == 0 && a.Spec.DryRun:
		return &outcome{autoScaler: a, summary: name + " stays, and its AutoScaler is a dry run."}, nil
	case len(open) == 0:
		return &outcome{autoScaler: a, summary: name + " is replaced by an AutoScaler.", reasons: r.countInManifest(hpa)}, nil
	case a.Spec.DryRun && !d.Has(convert.Prerequisite): // admission would reject even a dry run that lacks one
		return &outcome{autoScaler: a, summary: name + " stays, and its AutoScaler is a dry run. It will not be replaced " + untilAccepted, reasons: open}, nil
	}
	return &outcome{summary: name + " stays " + untilAccepted, reasons: open}, nil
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

// countInManifest returns a note if the chart sets the replica count of the HPA's workload.
func (r *renderer) countInManifest(hpa input.Object) []string {
	for _, u := range r.objects {
		_, hasCount, _ := unstructured.NestedFieldNoCopy(u.Object, "spec", "replicas")
		if hasCount && u.GetName() == hpa.WorkloadName() && strings.EqualFold(u.GetKind(), hpa.WorkloadKind()) && mayShareNamespace(u, hpa.Unstructured) {
			return []string{fmt.Sprintf("%s %s sets replicas, so the upgrade that replaces the HPA applies that count until the AutoScaler restores its own. "+
				"To lose no pods, set the chart's count to the current one for that upgrade.", u.GetKind(), u.GetName())}
		}
	}
	return nil
}

// rivalOf names another autoscaler of the chart that the HPA's replacement would wait for or overwrite, or returns "".
func (r *renderer) rivalOf(hpa input.Object) string {
	for _, u := range r.objects {
		other := input.Object{Unstructured: u}
		isAutoscaler := slices.Contains([]string{input.KindHPA, input.KindScaledObject, input.KindAutoScaler}, u.GetKind())
		if u == hpa.Unstructured || !isAutoscaler || !mayShareNamespace(u, hpa.Unstructured) {
			continue
		}
		sharesWorkload := other.WorkloadName() == hpa.WorkloadName() && strings.EqualFold(other.WorkloadKind(), hpa.WorkloadKind())
		if sharesWorkload || u.GetKind() == input.KindAutoScaler && u.GetName() == hpa.GetName() {
			return other.Reference()
		}
	}
	return ""
}

// mayShareNamespace is true for an object without a namespace, because the release's namespace is unknown.
func mayShareNamespace(a, b *unstructured.Unstructured) bool {
	return a.GetNamespace() == "" || b.GetNamespace() == "" || a.GetNamespace() == b.GetNamespace()
}
