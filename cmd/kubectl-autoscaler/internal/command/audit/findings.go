package audit

import (
	"fmt"
	"slices"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// Failing means that an autoscaler reports that it does not work, or has no operator. No manifest shows that.
const Failing lint.Check = "failing"

// checks never change the state of a workload. A cluster has no objects with values that it rejects.
var checks = slices.DeleteFunc(append([]lint.Check{Failing}, lint.Checks...), func(c lint.Check) bool { return c == lint.InvalidValue })

// Finding is a reason why the owner of a workload cannot do its job. Its JSON is stable.
type Finding struct {
	Check   lint.Check `json:"check"`
	Message string     `json:"message"`
}

// report is the result of an audit.
type report struct {
	entries   []Entry
	orphans   []Orphan
	coverage  Coverage
	operators operatorStatuses
}

// count returns the number of workloads and orphans with a finding. Every orphan counts as a missing target.
func (r report) count(check lint.Check) int {
	n := 0
	for _, o := range r.orphans {
		if !o.Accepted && (check == lint.MissingTarget || check == o.Check) {
			n++
		}
	}
	for i := range r.entries {
		if slices.ContainsFunc(r.entries[i].Findings, func(f Finding) bool { return f.Check == check }) {
			n++
		}
	}
	return n
}

// has reports whether a state or a finding of this name occurs.
func (r report) has(name string) bool {
	return r.count(lint.Check(name)) > 0 || slices.ContainsFunc(r.entries, func(e Entry) bool { return e.State == State(name) })
}

// addFindings needs the entry's binding and managers to be set.
func (e *Entry) addFindings(f *facts) {
	for _, m := range f.managers {
		if failure := m.failureAt(f.now); failure != "" && !f.isExplained(m) && !f.awaitsNewPods(m) {
			e.add(Finding{Failing, fmt.Sprintf("%s is failing: %s", m.Manager, failure)}, false)
		}
	}
	if applied := f.target.applied; e.isAutoscaled() && applied.count != "" && !f.isCountHarmless {
		e.add(Finding{lint.SetsReplicas, applied.describe(f.mayBeGuarded)}, f.isCountAccepted)
	}
	for _, fault := range f.faults {
		// A webhook may add the request to the pods, which the template does not show.
		if fault.Check != lint.MissingRequest || !slices.ContainsFunc(f.managers, func(m *manager) bool { return m.utilizations.HasAll(fault.Resources...) }) {
			e.add(Finding{fault.Check, fault.Clause()}, fault.Acceptance() != "")
		}
	}
}

func (e *Entry) add(finding Finding, isAccepted bool) {
	if isAccepted {
		e.Accepted = append(e.Accepted, finding)
		return
	}
	e.Findings, e.Why = append(e.Findings, finding), append(e.Why, finding.Message)
}

const rolloutKind = "Rollout"

// isAutoscaled ignores a Rollout, which only retires the Deployment that it refers to.
func (e *Entry) isAutoscaled() bool {
	return e.Binding != nil || slices.ContainsFunc(e.Managers, func(m Manager) bool { return m.Kind != rolloutKind })
}

// isExplained is true for the HPA of a ScaledObject that fails or is paused.
func (f *facts) isExplained(m *manager) bool {
	return slices.ContainsFunc(f.managers, func(creator *manager) bool {
		return m.isCreatedBy(creator.Manager) && (creator.Paused || creator.failure != "")
	})
}
