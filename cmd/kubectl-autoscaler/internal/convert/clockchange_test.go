package convert_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/check"
	"example.com/platform/autoscale-operator/scaling/spec"
)

const berlin = "Europe/Berlin"

func cronIn(zone, start, end string, replicas int) string {
	return fmt.Sprintf("type: cron, metadata: {timezone: %s, start: %q, end: %q, desiredReplicas: '%d'}", zone, start, end, replicas)
}

// inTurns returns two triggers that cover all times, with 9 and 4 replicas.
func inTurns(zone, first, second string) []string {
	return []string{cronIn(zone, first, second, 9), cronIn(zone, second, first, 4)}
}

// timeBelow returns for how long the minimum is below a count, in some days from a date.
func timeBelow(t *testing.T, a *v1alpha1.AutoScaler, replicas int32, date string, days int) (total time.Duration) {
	t.Helper()
	from, err := time.Parse(time.DateOnly, date)
	require.NoError(t, err)
	for at := from; at.Before(from.AddDate(0, 0, days)); {
		bounds, err := spec.ScheduleAt(a, at)
		require.NoError(t, err)
		if bounds.MinReplicas < replicas {
			total += bounds.Change.Sub(at)
		}
		at = bounds.Change
	}
	return total
}

var gapAdvice = regexp.MustCompile(`clocks go back, schedule (\S+) .*(?:set its durationSeconds to (\d+)|add a copy of it that starts 60 minutes later)`)

func followGapAdvice(t *testing.T, a *v1alpha1.AutoScaler, note string) {
	t.Helper()
	advice := gapAdvice.FindStringSubmatch(note)
	require.NotNil(t, advice, note)
	s := &a.Spec.Schedules[slices.IndexFunc(a.Spec.Schedules, func(s v1alpha1.Schedule) bool { return s.Name == advice[1] })]
	if advice[2] != "" {
		seconds, err := strconv.ParseInt(advice[2], 10, 32)
		require.NoError(t, err)
		s.DurationSeconds = int32(seconds)
		return
	}
	days, startsAtMidnight := strings.CutPrefix(s.Start, "0 0 ")
	require.True(t, startsAtMidnight)
	later := *s
	later.Name += "-later"
	later.Start = "0 1 " + days
	a.Spec.Schedules = append(a.Spec.Schedules, later)
}

func TestClockChange(t *testing.T) {
	const morning, evening, newYear = "0 6 * * *", "0 20 * * *", "2027-01-01"
	night := cronIn(berlin, evening, morning, 4)

	for name, tc := range map[string]struct {
		triggers []string
		from     string
		days     int
		gap      time.Duration
	}{
		"between night and day":         {inTurns(berlin, morning, evening), newYear, 365, time.Hour},
		"after a busier night":          {inTurns(berlin, evening, morning), newYear, 365, time.Hour},
		"after a weekend":               {inTurns(berlin, "0 6 * * 1", "0 20 * * 5"), newYear, 365, time.Hour},
		"in the repeated hour":          {inTurns(berlin, "30 2 * * *", evening), newYear, 365, time.Hour},
		"in New York's repeated hour":   {inTurns("America/New_York", "30 1 * * *", evening), newYear, 365, time.Hour},
		"in New York's skipped hour":    {inTurns("America/New_York", "30 2 * * *", evening), newYear, 365, time.Hour},
		"at midnight in April":          {inTurns("America/Santiago", "0 0 * * *", evening), newYear, 365, time.Hour},
		"of half an hour":               {inTurns("Australia/Lord_Howe", morning, evening), newYear, 365, 30 * time.Minute},
		"between hourly triggers":       {inTurns(berlin, "0 * * * *", "30 * * * *"), "2027-10-30", 3, time.Hour},
		"despite a short overlap":       {[]string{night, cronIn(berlin, "45 5 * * *", evening, 9)}, newYear, 365, 45 * time.Minute},
		"between two zones":             {[]string{night, cronIn("Europe/London", "0 5 * * *", "0 19 * * *", 9)}, newYear, 365, time.Hour},
		"within one trigger of a month": {[]string{cronIn(berlin, "0 0 15 10 *", "0 0 15 11 *", 4)}, "2027-10-16", 28, time.Hour},
		"that only some years have":     {[]string{cronIn(berlin, "0 0 25 10 *", "0 6 25 10 *", 4), cronIn(berlin, "0 6 25 10 *", "0 6 26 10 *", 9)}, "2026-10-25", 1, time.Hour},
	} {
		t.Run("advises how to close a gap "+name, func(t *testing.T) {
			a, _, report := drafted(t, keda(tc.triggers...))
			require.Equal(t, tc.gap, timeBelow(t, a, 4, tc.from, tc.days))
			assertReview(t, report, "the minimum falls to 2 ")

			followGapAdvice(t, a, reviewNotes(report)[0])
			assert.Zero(t, timeBelow(t, a, 4, tc.from, tc.days))
			assert.Empty(t, check.Schema(t.Context(), a))
		})
	}
	t.Run("notes a gap at 0 replicas", func(t *testing.T) {
		_, _, report := drafted(t, strings.Replace(keda(inTurns(berlin, morning, evening)...), "minReplicaCount: 2", "minReplicaCount: 0", 1))
		assertReview(t, report, "schedule cron-1 ends 60 minutes early, and the minimum falls to 0 ")
	})
	for name, triggers := range map[string][]string{
		"in UTC":                            inTurns("UTC", morning, evening),
		"without daylight saving time":      inTurns("Asia/Tokyo", morning, evening),
		"for a trigger that none follows":   {night},
		"for a gap that every day has":      {night, cronIn(berlin, "30 6 * * *", evening, 9)},
		"for an overlap of an hour":         {night, cronIn(berlin, "0 5 * * *", evening, 9)},
		"in the daytime":                    {cronIn(berlin, morning, "0 12 * * *", 4), cronIn(berlin, "0 12 * * *", evening, 9)},
		"on the nights of weekdays":         {cronIn(berlin, "0 20 * * 1-4", "0 6 * * 2-5", 4), cronIn(berlin, morning, evening, 9)},
		"if a third trigger covers the gap": append(inTurns(berlin, morning, evening), cronIn(berlin, "0 4 * * *", "0 8 * * *", 4)),
		"if the minimum covers the gap":     {cronIn(berlin, evening, morning, 2), cronIn(berlin, morning, evening, 9)},
		"when the clocks go forward":        {cronIn(berlin, "0 0 15 3 *", "0 0 15 4 *", 4)},
	} {
		t.Run("needs no review "+name, func(t *testing.T) {
			_, _, report := drafted(t, keda(triggers...))
			assertReview(t, report)
		})
	}
}
