package convert

import (
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// RejectionError says why admission would reject a draft.
type RejectionError struct {
	ofAutoScaler field.ErrorList
	// ofProfiles are clauses that name their profile.
	ofProfiles []string
}

func (e *RejectionError) Error() string { return e.Describe("the AutoScaler would be rejected: ") }

// Describe lists the errors, with a prefix before each one of the AutoScaler.
func (e *RejectionError) Describe(prefix string) string {
	return strings.Join(append(describe(prefix, e.ofAutoScaler), e.ofProfiles...), "; ")
}

func describe(prefix string, errs field.ErrorList) []string {
	var problems []string
	for _, err := range errs {
		problems = append(problems, prefix+strings.TrimPrefix(err.Error(), "<nil>: "))
	}
	return problems
}
