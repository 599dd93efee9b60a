package convert_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/spec"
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

func TestClockChange(t *testing.T) {
	const morning, evening, newYear = "0 6 * * *", "0 20 * * *", "2027-01-01"
	night := cronIn(berlin, evening, morning, 4)

	for name, tc := range map[string]struct {
		triggers []string
		from     string
		days     int
	}{
		"between night and day":         {inTurns(berlin, morning, evening), newYear, 365},
		"after a busier night":          {inTurns(berlin, evening, morning), newYear, 365},
		"after a weekend":               {inTurns(berlin, "0 6 * * 1", "0 20 * * 5"), newYear, 365},
		"in the repeated hour":          {inTurns(berlin, "30 2 * * *", evening), newYear, 365},
		"in New York's repeated hour":   {inTurns("America/New_York", "30 1 * * *", evening), newYear, 365},
		"in New York's skipped hour":    {inTurns("America/New_York", "30 2 * * *", evening), newYear, 365},
		"at midnight in April":          {inTurns("America/Santiago", "0 0 * * *", evening), newYear, 365},
		"of half an hour":               {inTurns("Australia/Lord_Howe", morning, evening), newYear, 365},
		"between hourly triggers":       {inTurns(berlin, "0 * * * *", "30 * * * *"), "2027-10-30", 3},
		"despite a short overlap":       {[]string{night, cronIn(berlin, "45 5 * * *", evening, 9)}, newYear, 365},
		"between two zones":             {[]string{night, cronIn("Europe/London", "0 5 * * *", "0 19 * * *", 9)}, newYear, 365},
		"within one trigger of a month": {[]string{cronIn(berlin, "0 0 15 10 *", "0 0 15 11 *", 4)}, "2027-10-16", 28},
		"that only some years have":     {[]string{cronIn(berlin, "0 0 25 10 *", "0 6 25 10 *", 4), cronIn(berlin, "0 6 25 10 *", "0 6 26 10 *", 9)}, "2026-10-25", 1},
	} {
		t.Run("leaves no gap "+name, func(t *testing.T) {
			a, _, report := drafted(t, keda(tc.triggers...))
			assert.Zero(t, timeBelow(t, a, 4, tc.from, tc.days))
			assertReview(t, report)
		})
	}
}
