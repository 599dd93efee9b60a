package audit

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/operator"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// operatorStatuses has the status of each namespace in which a reported workload has an AutoScaler.
type operatorStatuses map[string]operator.Status

// checkOperators reads nothing if no reported workload has an AutoScaler.
func (c *collector) checkOperators(ctx context.Context, known map[targetID]facts) operatorStatuses {
	statuses := operatorStatuses{}
	for id, f := range known {
		if c.isReported(&f) && len(f.autoscalers) > 0 {
			statuses[id.namespace] = operator.Status{}
		}
	}
	if len(statuses) == 0 {
		return nil
	}
	installations, err := operator.Read(ctx, c.client, c.serverTime)
	if err != nil {
		if !errors.Is(err, operator.ErrNoTime) && listError("Leases", err) != nil {
			c.noteFailure(err, string(Failing))
		}
		c.coverage.addGap("whether an operator runs, because " + operator.Unread(err).WhyUnknown)
		return nil
	}
	decided := lastDecisions(known)
	for namespace := range statuses {
		statuses[namespace] = installations.For(namespace, decided[namespace])
	}
	for _, group := range statuses.groups() {
		if group.WhyUnknown != "" {
			c.coverage.addGap(fmt.Sprintf("whether an operator runs for %s, because %s", group.namespaces, group.WhyUnknown))
		}
	}
	return statuses
}

// lastDecisions returns the time of the newest decision in each namespace.
func lastDecisions(known map[targetID]facts) map[string]time.Time {
	newest := map[string]time.Time{}
	for id, f := range known {
		for _, a := range f.autoscalers {
			if d := a.Status.LastDecision; d != nil && d.Time.After(newest[id.namespace]) {
				newest[id.namespace] = d.Time.Time
			}
		}
	}
	return newest
}

// statusGroup is a status, and a description of the namespaces that have it.
type statusGroup struct {
	operator.Status
	namespaces string
}

// groups are in the order of their first namespace.
func (s operatorStatuses) groups() []statusGroup {
	var groups []statusGroup
	members := map[operator.Status][]string{}
	for _, namespace := range slices.Sorted(maps.Keys(s)) {
		status := s[namespace]
		if members[status] == nil {
			groups = append(groups, statusGroup{Status: status})
		}
		members[status] = append(members[status], namespace)
	}
	for i := range groups {
		names := members[groups[i].Status]
		noun := "namespace "
		if len(names) > 1 {
			noun = "namespaces "
		}
		groups[i].namespaces = noun + human.Abbreviate(names)
	}
	return groups
}

func (s operatorStatuses) writeOutages(w io.Writer) {
	for _, group := range s.groups() {
		if group.Outage != "" {
			text := fmt.Sprintf("%s. AutoScalers scale nothing in %s; see %s", group.Outage, group.namespaces, lint.Manual("docs/runbooks.md#autoscaleoperatordown"))
			fmt.Fprintln(w, cli.NewColor(w).Red("warning:"), cli.Escape(text))
		}
	}
}

// addOutage fails the AutoScalers that would scale the workload if an operator ran.
func (e *Entry) addOutage(f *facts) {
	if f.outage == "" {
		return
	}
	for _, a := range f.autoscalers {
		if f.shouldScale(a) {
			e.add(Finding{Failing, fmt.Sprintf("AutoScaler/%s is failing: %s", a.Name, f.outage)}, false)
		}
	}
}

// shouldScale is also true for an AutoScaler without a confirmed claim, which only an operator could give it.
func (f *facts) shouldScale(a *v1alpha1.AutoScaler) bool {
	if a.Spec.DryRun || a.PausedAt(f.now) || f.isStopped() {
		return false
	}
	if f.binding != nil {
		if f.binding.Spec.OwnerUID == a.UID && f.binding.Confirmed(f.target.uid) {
			return true
		}
		isOtherOwner := func(other *v1alpha1.AutoScaler) bool { return other != a && other.UID == f.binding.Spec.OwnerUID }
		if slices.ContainsFunc(f.autoscalers, isOtherOwner) {
			return false
		}
	}
	return len(f.managers) == 0
}
