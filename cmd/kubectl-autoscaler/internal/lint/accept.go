package lint

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// Acceptance returns the reason with which either of the finding's objects accepts it, or "".
func (f *Finding) Acceptance() string {
	return cmp.Or(acceptance(f.Document, f.Check), acceptance(f.Related, f.Check))
}

// CountAcceptance returns the reason with which a workload's AutoScaler accepts SetsReplicas, or "". The annotation may
// be on the live AutoScaler, or on a manifest that is not deployed yet.
func (l *Linter) CountAcceptance(live *v1alpha1.AutoScaler, d *manifest.Document) string {
	w := l.newTarget(l.objectOf(d))
	for _, a := range l.byTarget.nearest(w.object, w.reference()) {
		isOwner := a.isOurs() && !a.isDryRun && mayEqual(a.namespace, live.Namespace)
		if reason := acceptance(a.Document, SetsReplicas); isOwner && reason != "" {
			return reason
		}
	}
	return strings.TrimSpace(live.Annotations[SetsReplicas.Annotation()])
}

func acceptance(d *manifest.Document, check Check) string {
	if d == nil {
		return ""
	}
	return strings.TrimSpace(textAt(d, "metadata", "annotations", check.Annotation()))
}

// CheckAnnotations returns a finding without a check for each annotation that fails to accept anything.
func CheckAnnotations(d *manifest.Document) []Finding {
	var findings []Finding
	for _, key := range slices.Sorted(maps.Keys(fieldsAt[map[string]scalar](d, "metadata", "annotations"))) {
		name, isOurs := strings.CutPrefix(key, v1alpha1.AcceptAnnotationPrefix)
		f := Finding{Document: d, Field: "metadata.annotations[" + key + "]"}
		switch {
		case isOurs && !slices.Contains(Checks, Check(name)):
			f.Message = fmt.Sprintf("there is no check %q, so this accepts nothing; use one of %q", name, Checks)
		case isOurs && acceptance(d, Check(name)) == "":
			f.Message = "this accepts nothing without a reason; write the reason as the annotation's value"
		default:
			continue
		}
		findings = append(findings, f)
	}
	return findings
}
