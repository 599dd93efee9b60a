package webhook

import (
	"regexp"
	"slices"
	"sync"
)

// advisories are the formats of the warnings that must not fail a check of manifests.
var advisories = []string{
	warnAboveMaxInRollout,
	warnAboveMaxWhileBusy,
	warnBusyAboveRequest,
	warnBusyAtAnyCPU,
	warnBusyInBytes,
	warnBusyInCores,
	warnBusyInPercent,
	warnKindWithoutOrder,
	warnNoMarks,
	warnOutOfReach,
	warnPauseEnds,
	warnRunningJobsUncounted,
	warnScheduleEnded,
	warnTargetInBytes,
	warnTargetInCores,
	warnTerraformZero,
	warnVertical,
}

var advisoryPatterns = sync.OnceValue(func() []*regexp.Regexp {
	verb := regexp.MustCompile(`%%|%[^a-zA-Z%]*[a-zA-Z]`)
	patterns := make([]*regexp.Regexp, len(advisories))
	for i, format := range advisories {
		patterns[i] = regexp.MustCompile("^" + verb.ReplaceAllString(regexp.QuoteMeta(format), ".*") + "$")
	}
	return patterns
})

// IsAdvisory reports whether a check of manifests shows an admission warning as a note.
func IsAdvisory(warning string) bool {
	return slices.ContainsFunc(advisoryPatterns(), func(p *regexp.Regexp) bool { return p.MatchString(warning) })
}
