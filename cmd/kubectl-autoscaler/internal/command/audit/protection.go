package audit

import (
	"context"
	"fmt"
	"io"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/kube/guard"
)

// addProtection looks up what the API server enforces for a workload whose binding asks for a closed guard. If that is
// nothing, the guard is open.
func (c *collector) addProtection(ctx context.Context, e *Entry, t *target) {
	if e.Binding == nil || e.Binding.Guard != v1alpha1.GuardClosed {
		return
	}
	c.readPolicies(ctx)
	e.Binding.Protection = c.policies.For(t.namespace, t.resource)
	if e.Binding.Protection.IsAbsent() {
		e.Binding.Guard = v1alpha1.GuardOpen
		e.Why = append(e.Why, "no admission policy enforces the guard")
		return
	}
	c.readGuards(ctx)
	if !c.guards.mayHold(t) {
		e.Binding.Guard = v1alpha1.GuardOpen
		e.Binding.Protection = guard.Absent()
		e.Why = append(e.Why, "no ScaleGuard lists the workload yet, so others can change its count")
	}
}

func (c *collector) readPolicies(ctx context.Context) {
	if c.policies == nil && c.policiesErr == nil {
		c.policies, c.policiesErr = guard.Read(ctx, c.client)
	}
}

// writeProtection says what the closed guards let through. That is usually the same for all, so it is not in each row.
func (c *collector) writeProtection(w io.Writer, entries []Entry) {
	var closed, unknown, openToScale, openToDeploys int
	for i := range entries {
		b := entries[i].Binding
		if b == nil || b.Guard != v1alpha1.GuardClosed {
			continue
		}
		closed++
		if b.Protection.Scale == guard.Unknown {
			unknown++
		}
		if b.Protection.Scale == guard.Allowed {
			openToScale++
		}
		if b.Protection.Deploy == guard.Allowed {
			openToDeploys++
		}
	}
	if unknown > 0 && c.policiesErr != nil {
		fmt.Fprintln(w, "note: it is unknown whether the API server enforces the closed guards, because", cli.Escape(c.policiesErr.Error()))
	}
	const note = "note: %s can change the count of %d of %d workloads with a closed guard\n"
	if openToScale > 0 {
		fmt.Fprintf(w, note, "kubectl scale", openToScale, closed)
	}
	if openToDeploys > 0 {
		fmt.Fprintf(w, note, "a deploy", openToDeploys, closed)
	}
}
