package audit

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
)

// failedList is a list that the audit can do without, unless --fail-on depends on it.
type failedList struct {
	err error
	// neededBy has the states and findings that the list could have revealed.
	neededBy []string
}

// noteFailure records the result of listError, unless the list is forbidden. That is no accident, and is only named.
func (c *collector) noteFailure(err error, neededBy ...string) {
	if err != nil && !apierrors.IsForbidden(err) {
		c.failed = append(c.failed, failedList{err, neededBy})
	}
}

// outcomesOfManaged returns the states and findings that the workload of another replica manager can have.
func outcomesOfManaged() []string {
	names := []string{string(Contested), string(Managed)}
	for _, check := range checks {
		names = append(names, string(check))
	}
	return names
}

// exitError returns the error that sets the exit status. An incomplete audit fails, whatever it has found.
func (o *options) exitError(c *collector, r report, partial error) error {
	errs := []error{partial, o.forbiddenError(c.forbidden)}
	for _, list := range c.failed {
		if i := slices.IndexFunc(o.failOn, func(name string) bool { return slices.Contains(list.neededBy, name) }); i >= 0 {
			errs = append(errs, fmt.Errorf("--fail-on %s cannot be decided: %w", o.failOn[i], list.err))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("the audit is incomplete: %w", err)
	}
	if slices.ContainsFunc(o.failOn, r.has) {
		return cli.ErrFound
	}
	return nil
}

// forbiddenError is nil if the audit may pass without these kinds of replica managers.
func (o *options) forbiddenError(resources []string) error {
	needsEveryOwner := slices.Contains(o.failOn, string(Unowned))
	if len(resources) == 0 || (o.skipForbidden && !needsEveryOwner) {
		return nil
	}
	problem := "you are not allowed to list " + strings.Join(resources, ", ")
	role := lint.Manual("docs/tasks/audit.md#permissions")
	if needsEveryOwner {
		return fmt.Errorf("%s, so --fail-on unowned could never fail; ask for the role in %s, or use --skip-forbidden without unowned", problem, role)
	}
	return fmt.Errorf("%s; pass --skip-forbidden to leave those unchecked, or ask for the role in %s", problem, role)
}
