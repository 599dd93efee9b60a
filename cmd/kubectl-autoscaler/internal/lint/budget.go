package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/decode"
)

// checkBudget adds up the fewest pods of all the workloads that a PodDisruptionBudget selects.
func (l *Linter) checkBudget(o *object) []Finding {
	selector := budgetSelector(o)
	if selector == nil || o.LacksPatches {
		return nil
	}
	candidates := l.candidatesFor(o, selector)
	selected := selectedAmong(candidates, selector)
	var budget policyv1.PodDisruptionBudgetSpec
	if err := decode.Into(o.Object.Object["spec"], &budget); err != nil {
		return l.skipBudget(o, selected, "it cannot be decoded, so the budget was not checked: "+err.Error())
	}
	if len(candidates) > maxCopies {
		return l.skipBudget(o, selected, fmt.Sprintf("it may select more than %d workloads, so the budget was not checked", maxCopies))
	}
	var owner *autoscaler
	total := 0
	for _, ref := range selected {
		pods, a := l.fewestPods(o, ref)
		if pods == unknownCount {
			return nil
		}
		total, owner = total+pods, cmp.Or(owner, a)
	}
	if owner == nil {
		return nil
	}
	if field := quotedCount(&budget); field != "" {
		return []Finding{{Autoscaler: owner.Document, Document: o.Document, Field: field, Message: "a string must be a percentage, so the budget was not checked; remove the quotes"}}
	}
	if AllowsEviction(&budget, total) || l.coversOtherPods(o, selected) {
		return nil
	}
	field, fix := budgetFix(&budget, total)
	message := fmt.Sprintf("no pod may be evicted while %s is at its minimum of %d, which blocks every drain of their nodes; %s", describe(owner.Document), owner.minimum, fix)
	return []Finding{{Check: BlocksDrains, Autoscaler: owner.Document, Document: o.Document, Field: field, Message: message, Related: owner.Document}}
}

// skipBudget notes a budget that cannot be checked, if it concerns an autoscaler.
func (l *Linter) skipBudget(o *object, selected []reference, message string) []Finding {
	for _, ref := range selected {
		if _, owner := l.fewestPods(o, ref); owner != nil {
			return []Finding{{Autoscaler: owner.Document, Document: o.Document, Field: "spec", Message: message}}
		}
	}
	return nil
}

// quotedCount returns the field that has a number of pods as a string, or "".
func quotedCount(budget *policyv1.PodDisruptionBudgetSpec) string {
	field, value := "spec.minAvailable", budget.MinAvailable
	if budget.MaxUnavailable != nil {
		field, value = "spec.maxUnavailable", budget.MaxUnavailable
	}
	if value == nil {
		return ""
	}
	if _, err := strconv.Atoi(value.StrVal); err != nil {
		return ""
	}
	return field
}

func budgetFix(budget *policyv1.PodDisruptionBudgetSpec, pods int) (field, fix string) {
	field, fix = "spec.minAvailable", "replace it with maxUnavailable: 1"
	switch {
	case budget.MaxUnavailable != nil && pods == 1:
		field, fix = "spec.maxUnavailable", "set it to 1, with a minimum of 2"
	case budget.MaxUnavailable != nil:
		field, fix = "spec.maxUnavailable", "set it to at least 1"
	case pods == 1 && AllowsEviction(budget, 2):
		fix = "raise the minimum to 2" // a looser budget would let a drain evict the only pod
	case pods == 1:
		fix += ", with a minimum of 2"
	}
	return field, fix
}

// AllowsEviction reports whether a budget lets one of so many healthy pods be evicted. Percentages are rounded up.
func AllowsEviction(budget *policyv1.PodDisruptionBudgetSpec, pods int) bool {
	if budget.MaxUnavailable != nil {
		spare, err := intstr.GetScaledValueFromIntOrPercent(budget.MaxUnavailable, pods, true)
		return err != nil || spare > 0
	}
	needed, err := intstr.GetScaledValueFromIntOrPercent(budget.MinAvailable, pods, true)
	return err != nil || needed < pods
}

// budgetSelector returns nil if a budget's selector is invalid or selects nothing.
func budgetSelector(budget *object) labels.Selector {
	var spec struct {
		Selector *metav1.LabelSelector `json:"selector"`
	}
	if decode.Into(budget.Object.Object["spec"], &spec) != nil || spec.Selector == nil {
		return nil
	}
	selector, err := metav1.LabelSelectorAsSelector(spec.Selector)
	if err != nil || (selector.Empty() && budget.Object.GetAPIVersion() == "policy/v1beta1") {
		return nil
	}
	return selector
}

// selectedAmong returns the workloads whose pods match, among the first maxCopies candidates.
func selectedAmong(candidates []*target, selector labels.Selector) []reference {
	var selected []reference
	for _, w := range candidates[:min(len(candidates), maxCopies)] {
		if selector.Matches(w.podLabels) && !slices.Contains(selected, w.reference()) {
			selected = append(selected, w.reference())
		}
	}
	return selected
}

// candidatesFor returns the workloads that have the selector's rarest label. It looks beyond the budget's group only
// if that has no workloads.
func (l *Linter) candidatesFor(budget *object, selector labels.Selector) []*target {
	where, candidates := budget.group, l.byLabel.within(budget.group, budget.namespace, label{})
	if len(candidates) == 0 {
		where = everywhere
	}
	requirements, _ := selector.Requirements()
	for _, r := range requirements {
		if value, isExact := selector.RequiresExactMatch(r.Key()); isExact {
			if found := l.byLabel.within(where, budget.namespace, label{r.Key(), value}); len(candidates) == 0 || len(found) < len(candidates) {
				candidates = found
			}
		}
	}
	return candidates
}

// fewestPods returns a workload's lowest count, and the autoscaler with that minimum, if any. Where manifests differ it
// takes the highest, so that a fault is one for all of them. A workload that scales to 0 gets unknownCount, because its
// pods leave by themselves.
func (l *Linter) fewestPods(budget *object, ref reference) (pods int, owner *autoscaler) {
	copies := l.workloads.nearest(budget, ref)
	for _, a := range l.byTarget.nearest(budget, ref) {
		switch {
		case a.isDryRun || len(copies) == 0 || !slices.Equal(a.copies, copies):
		case a.minimum <= 0:
			return unknownCount, nil
		case a.minimum > pods:
			pods, owner = a.minimum, a
		}
	}
	if owner != nil {
		return pods, owner
	}
	for _, w := range copies {
		count := w.replicas.count(1)
		if count == unknownCount || w.Object.GetKind() == daemonSetKind {
			return unknownCount, nil
		}
		pods = max(pods, count)
	}
	return pods, nil
}
