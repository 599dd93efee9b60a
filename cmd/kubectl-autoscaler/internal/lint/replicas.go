package lint

import (
	"cmp"
	"fmt"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

const removeSafely = "; simply removing it drops the count to 1 with a client-side apply or Helm 3, so follow docs/tasks/remove-replicas.md"

func (l *Linter) checkReplicas(a *autoscaler) []Finding {
	if a.isDryRun || !every(a.copies, func(w *target) bool { return l.appliesCount(w, a.isOurs()) }) {
		return nil
	}
	w, verb := a.copies[0], "owns"
	if a.isOurs() {
		verb = "will own"
	}
	message := fmt.Sprintf("%s %s this count; %s", describe(a.Document), verb, w.countAdvice(a.atZero)) + l.syncAdvice(w, a.isOurs())
	for _, other := range a.copies[1:] {
		if other.Position != w.Position {
			message += "; the workload's other copies set it too, as in " + other.File
			break
		}
	}
	return []Finding{{Check: SetsReplicas, Autoscaler: a.Document, Document: w.Document, Field: w.replicasField, Message: message, Related: a.Document}}
}

// AppliesCount reports whether deploying a workload would set the count that an AutoScaler owns. It is for a caller
// that knows the workload's AutoScaler itself, such as one in a cluster.
func (l *Linter) AppliesCount(d *manifest.Document) bool {
	return l.appliesCount(l.newTarget(l.objectOf(d)), true)
}

// CountAdvice says what to do about a workload for which AppliesCount is true.
func (l *Linter) CountAdvice(a *v1alpha1.AutoScaler, d *manifest.Document) string {
	w := l.newTarget(l.objectOf(d))
	return w.countAdvice(effectOfZero(a)) + l.syncAdvice(w, true)
}

// syncAdvice continues the advice on a count that Argo CD ignores but still applies. It is empty for any other count.
func (l *Linter) syncAdvice(w *target, hasAutoScaler bool) string {
	rule := l.ignoreRules.find(w, hasAutoScaler, func(r ignoreRule) bool { return r.isDiffOnly })
	if rule == nil {
		return ""
	}
	return fmt.Sprintf("; %s ignores it only in its diff, so you can instead add %s to its syncOptions", describe(rule.source), respectOption)
}

// objectOf also accepts a document that the linter has only in its rendered form.
func (l *Linter) objectOf(d *manifest.Document) *object {
	if o := l.objects[d]; o != nil {
		return o
	}
	return newObject(d, &manifest.Group{}, l.options)
}

// appliesCount reports whether deploying a workload sets its count. A field without a value, as a chart renders it for
// null, requests the default of 1. A custom resource may have another default, or none.
func (l *Linter) appliesCount(w *target, hasAutoScaler bool) bool {
	setsCount := w.replicas != "" || w.hasReplicas && w.apiGroup() == appsGroup
	return setsCount && !l.ignoreRules.cover(w, hasAutoScaler)
}

func (w *target) countAdvice(atZero string) string {
	advice := fmt.Sprintf("remove it from the manifest, or every apply requests %s again", cmp.Or(w.replicas, "1"))
	switch w.replicas {
	case "":
		advice = "an empty value counts as 1, so " + advice
	case "0":
		advice += ", which " + atZero
	}
	return advice + removeSafely
}
