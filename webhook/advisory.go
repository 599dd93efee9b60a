package webhook

import (
	"regexp"
	"slices"
)

// failingNames are the names of the warnings that fail validate --warnings-as-errors. Adding one needs an upgrade step.
var failingNames = []string{
	"above-maximum",
	"controlled-target",
	"deletes-volumes",
	"deprecated-budget",
	"dry-run",
	"fixed-count",
	"flagger-target",
	"forecast-without-history",
	"frozen-before-bound",
	"invalid-number",
	"missing-container",
	"missing-kind",
	"missing-profile",
	"missing-request",
	"missing-target",
	"no-effect",
	"other-writer",
	"pause-expired",
	"platform-rule",
	"profile-users-lost",
	"schedule-below-minimum",
	"schedule-raises-maximum",
	"short-window",
	"similar-target",
	"stopped-target",
	"stops-scaling",
	"unknown-endpoint",
	"unset-replicas",
	"waits-for-owner",
	"wide-tolerance",
	"zero-without-freshness",
}

var namePattern = regexp.MustCompile(`(?s)^(.*) \[([a-z][a-z0-9-]*)\]$`)

// CutName splits a warning into its text and the name in brackets that ends it. The text may change in any version, but
// the name stays. It is empty if the warning has none, as those of other webhooks do.
func CutName(warning string) (text, name string) {
	if match := namePattern.FindStringSubmatch(warning); match != nil {
		return match[1], match[2]
	}
	return warning, ""
}

// IsAdvisory reports whether a check of manifests shows an admission warning as a note. That includes every unknown
// name, so that a newer operator does not fail the pipelines of an older plugin.
func IsAdvisory(warning string) bool {
	_, name := CutName(warning)
	return name != "" && !slices.Contains(failingNames, name)
}
