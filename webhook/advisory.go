package webhook

import (
	"regexp"
	"slices"
	"sync"
)

// advisories are the formats of the warnings that must not fail a check of manifests. Every warning that is added
// after the first release belongs here, because a pipeline that treats warnings as errors has to keep passing.
// Released plugins recognize an advisory by its format, so rewording one makes them treat it as a warning.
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
