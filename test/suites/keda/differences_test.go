//go:build release

package keda

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// difference is a known way in which a draft behaves differently from its source.
type difference struct {
	// row is the first cell of its row in the docs, and note is a pattern for its Review comment or general note.
	row, note string
}

var (
	emptyResult      = &difference{"A query is empty, and `ignoreNullValues` is not set", "KEDA treats an empty result of trigger|KEDA counts an empty result as 0"}
	emptyFallsBack   = &difference{"The same, with a `fallback`", "also applies its fallback while a query is empty"}
	divisionByZero   = &difference{"A formula divides by 0", "divides by a trigger"}
	negativeFormula  = &difference{"A formula is negative", "If the formula is negative"}
	redisOutage      = &difference{"Redis is unreachable", "While Redis is unreachable"}
	unusedTerm       = &difference{"A trigger that the formula does not use fails", "formula of scalingModifiers does not use it.*If it fails"}
	unusedCron       = &difference{"A formula does not use a cron trigger", "KEDA ignores trigger"}
	lostQueue        = &difference{"A queue in a formula cannot be read", "the other triggers can still scale the draft up"}
	wakesOnFailure   = &difference{"A metric fails at 0 replicas", "The draft wakes it when a metric fails"}
	stoppedByHand    = &difference{"`kubectl scale --replicas=0`", "kubectl scale --replicas=0"}
	stoppedByDeploy  = &difference{"A deploy sets `replicas: 0`, and the minimum is above 0", "a deploy with replicas: 0"}
	alwaysActive     = &difference{"The workload is at 0, and `force-activation` or a negative threshold keeps it active", "at 0 when it is handed over stays there"}
	busyPods         = &difference{"The queue is empty, but CPU is high or unknown", "does not scale to zero while cpu asks for more .* or has no data"}
	limitedScaleDown = &difference{"The behavior limits scale-downs", "KEDA scales to zero even with|KEDA goes to 0 in one step"}
	endOfCron        = &difference{"A cron trigger ends, and there are other triggers", "KEDA keeps the replicas of a cron trigger"}
	unpausedCron     = &difference{"A cron trigger begins while scale-ups are disabled or paused", "even while scale-ups are disabled"}
	rejectedCron     = &difference{"A cron trigger has no `timezone`, or `desiredReplicas: 0`", "KEDA rejects trigger"}
	idleAboveZero    = &difference{"`idleReplicaCount` is above 0", "an idle workload always has 0 replicas"}
	initialCooldown  = &difference{"A new autoscaler finds no work", "A new AutoScaler waits for its cooldown"}
	loweringFallback = &difference{"`fallback` is below the count", "KEDA also lowers the count|With fallback.replicas: 0, KEDA scales|behavior currentReplicasIfLower is not translated"}
	lateFallback     = &difference{"`fallback` has a low `failureThreshold`", "KEDA falls back about"}
	partialFallback  = &difference{"One of several triggers fails, with a `fallback`", "KEDA applies its fallback when one trigger fails"}
	formulaFallback  = &difference{"A formula has `??` for a trigger that fails", "behavior scalingModifiers is not translated"}
	ignoredFallback  = &difference{"A formula with a `fallback` has a fractional target", "KEDA ignores the fallback"}
	limitedFallback  = &difference{"The behavior limits scale-ups, with a `fallback`", "goes to its fallback in one step"}
	pausedReplicas   = &difference{"`paused-replicas`", "paused at .* replicas"}
	pausedScaleOut   = &difference{"`paused-scale-out` at 0 replicas", "still wakes an idle workload"}
	negativeValue    = &difference{"An adapter reports a negative value", "reports a negative value"}
	lastValue        = &difference{"An `Object` or `External` metric has failed for less than a minute", "goes on with its last value"}
	lastPod          = &difference{"An HPA scales to zero, and its last pod uses a little CPU", "The HPA keeps its last pod"}
)

// rowsWithoutCase need a broker that this test does not run. The unit tests of the drafts check their notes.
var rowsWithoutCase = []string{
	"The queue is empty, but an AMQP message is unacknowledged",
	"SQS, or a trigger that is not translated",
	"A list in a Redis cluster has been empty for a week",
}

func TestDifferences(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/handover-differences.md")
	require.NoError(t, err)
	var documented []string
	for _, match := range regexp.MustCompile(`(?m)^\| (.+?) \|`).FindAllStringSubmatch(string(page), -1)[1:] {
		documented = append(documented, match[1])
	}

	shown := slices.Clone(rowsWithoutCase)
	for _, c := range slices.Concat(kedaCases(), adapterCases()) {
		for i, s := range c.steps {
			assert.Equal(t, s.original != s.draft || s.isLate, s.because != nil, "%s: step %d must name a difference exactly if the twins differ", c.name, i)
			if s.because != nil && !slices.Contains(shown, s.because.row) {
				shown = append(shown, s.because.row)
			}
		}
	}
	assert.ElementsMatch(t, shown, documented, "each difference needs a row, and each row a case")
}

// generalNotes matches the part of a report that applies to every draft of a kind.
var generalNotes = regexp.MustCompile(`(?s)General differences.*?\n\n`)

// reviewComments returns the "Review" comments of a draft, one on each line.
func reviewComments(manifests string) string {
	unwrapped := strings.ReplaceAll(manifests, "\n#   ", " ")
	return strings.Join(regexp.MustCompile(`(?m)^# Review: .*`).FindAllString(unwrapped, -1), "\n")
}
