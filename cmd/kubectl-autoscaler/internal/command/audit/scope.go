package audit

import (
	"fmt"
	"slices"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/lint"
	"example.com/platform/autoscale-operator/spec"
)

// unscopedProfile is a stored MetricProfile that selects by the workload's name in all namespaces.
type unscopedProfile struct {
	message string
	// isAccepted depends only on the profile, because a tenant must not accept a leak of other teams' series.
	isAccepted bool
}

func unscopedProfiles(profiles []v1alpha1.MetricProfile) map[string]unscopedProfile {
	byName := map[string]unscopedProfile{}
	for i := range profiles {
		p := &profiles[i]
		if errs := spec.UnscopedQueries(p); len(errs) > 0 {
			message := fmt.Sprintf("MetricProfile %q, %s: %s", p.Name, errs[0].Field, errs[0].Detail)
			byName[p.Name] = unscopedProfile{message: message, isAccepted: spec.AcceptsUnscopedQueries(p)}
		}
	}
	return byName
}

// addUnscopedQueries includes dry runs, because their status shows what they read.
func (e *Entry) addUnscopedQueries(autoscalers []*v1alpha1.AutoScaler, profiles map[string]unscopedProfile) {
	var reported []string
	for _, a := range autoscalers {
		for i := range a.Spec.Metrics {
			name := a.Spec.Metrics[i].MetricProfileRef
			if p, found := profiles[name]; found && !slices.Contains(reported, name) {
				reported = append(reported, name)
				e.add(Finding{lint.UnscopedQuery, p.message}, p.isAccepted)
			}
		}
	}
}
