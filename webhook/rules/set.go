package rules

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/lru"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/internal/expr"
)

// Timeout is for all rules together.
const Timeout = expr.Timeout

// maxMaps bounds Set.maps, in which an AutoScaler takes about 6 KB.
const maxMaps = 5000

// Set has the rules of a configuration. It is safe for concurrent use, and nil is a Set without rules.
type Set struct {
	rules    []*rule
	defaults v1alpha1.Defaults
	timeout  time.Duration
	maps     *lru.Cache
}

// Uses reports whether a rule reads a variable.
func (s *Set) Uses(variable string) bool {
	return s != nil && slices.ContainsFunc(s.rules, func(r *rule) bool { return r.uses(variable) })
}

// Check returns the errors of rules that deny and the warnings of the others. A rule that cannot be
// evaluated, or not in time, is violated.
//
// A violated rule only warns about an update that
//   - only pauses the AutoScaler or makes it a dry run, because that is how a person takes over; or
//   - changes nothing that the rule reads, unless the rule reads oldObject or request, or the update asks
//     for another workload.
func (s *Set) Check(ctx context.Context, in Input) (field.ErrorList, []string) {
	if s == nil || len(s.rules) == 0 {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	e, err := s.newEvaluation(&in)
	if err != nil {
		return field.ErrorList{field.InternalError(field.NewPath(defaultField), fmt.Errorf("the platform's rules cannot be evaluated: %w", err))}, nil
	}
	onlyStops, hasNewTarget := e.onlyStops(), e.hasNewTarget()
	var errs field.ErrorList
	var warnings []string
	for _, r := range s.rules {
		message := r.check(ctx, e.vars)
		switch {
		case message == "":
		case r.Action == Warn:
			warnings = append(warnings, r.Field+": "+message)
		case onlyStops:
			warnings = append(warnings, r.Field+": "+message+" (admitted, because pauses and dry runs are never denied)")
		case in.OldObject != nil && !hasNewTarget && r.readsNoChange(e.vars):
			warnings = append(warnings, r.Field+": "+message+" (admitted, because the stored object already violates the rule)")
		default:
			errs = append(errs, field.Forbidden(field.NewPath(r.Field), message))
		}
	}
	return errs, warnings
}
