package lint

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
)

// checkSelector finds pods that the workloads of two HPAs both select. The HPA controller then stops both, with the
// reason AmbiguousSelector. An AutoScaler tells such pods apart by their owner.
func (l *Linter) checkSelector(a *autoscaler) []Finding {
	if !a.usesHPA() || len(a.copies) != 1 || !a.copies[0].runsPods() {
		return nil
	}
	w := a.copies[0]
	selector := w.selector()
	for _, other := range l.neighborsOf(w, selector) {
		if !w.mayRunNextTo(other) || !selector.Matches(other.podLabels) {
			continue
		}
		// Workloads that select each other's pods are reported once, for the later autoscaler.
		rival := l.hpaOf(other)
		if rival == nil || a.isSameObject(rival) || rival.order > a.order && other.selector().Matches(w.podLabels) {
			continue
		}
		message := fmt.Sprintf("it also selects the pods of %s, so %s and %s both stop scaling; a selector cannot be changed, "+
			"so deploy a copy with its own labels and the current count, and remove this one once the copy serves", describe(other.Document), describe(a.Document), describe(rival.Document))
		f := Finding{Check: TwoOwners, Autoscaler: a.Document, Document: w.Document, Field: "spec.selector", Message: message, Related: other.Document}
		if !w.isDeployedWith(other.object) || !a.isDeployedWith(rival.object) {
			f.inDoubt()
		}
		return []Finding{f}
	}
	return nil
}

// neighborsOf returns the workloads whose pods the selector of w may match, or none if they are too many to compare.
func (l *Linter) neighborsOf(w *target, selector labels.Selector) []*target {
	if candidates := l.candidatesFor(w.object, selector); len(candidates) <= maxCopies {
		return candidates
	}
	return nil
}

// runsPods is true only for the built-in kinds, because a custom resource may give its HPA another selector.
func (w *target) runsPods() bool {
	return w.apiGroup() == appsGroup && w.replicas != "0" && !w.LacksPatches
}

func (w *target) mayRunNextTo(other *target) bool {
	return other.reference() != w.reference() && other.runsPods() && other.namespace == w.namespace && mayEqual(other.environment, w.environment) &&
		!hasVariable(w.Object.GetNamespace()+other.Object.GetNamespace())
}

// selector matches nothing if it is missing or invalid, as it is with a variable.
func (w *target) selector() labels.Selector {
	var spec struct {
		Selector *metav1.LabelSelector `json:"selector"`
	}
	if decode.Into(w.Object.Object["spec"], &spec) != nil {
		return labels.Nothing()
	}
	selector, err := metav1.LabelSelectorAsSelector(spec.Selector)
	if err != nil || selector.Empty() {
		return labels.Nothing()
	}
	return selector
}

// hpaOf returns the HPA or the ScaledObject of exactly this manifest, or nil.
func (l *Linter) hpaOf(w *target) *autoscaler {
	for _, a := range l.byTarget.nearest(w.object, w.reference()) {
		if a.usesHPA() && slices.Equal(a.copies, []*target{w}) {
			return a
		}
	}
	return nil
}
