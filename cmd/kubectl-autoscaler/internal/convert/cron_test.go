package convert_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/convert"
	"example.com/platform/autoscale-operator/spec"
)

func cronTrigger(start, end string) string {
	return fmt.Sprintf("type: cron, metadata: {timezone: UTC, start: %q, end: %q, desiredReplicas: '6'}", start, end)
}

func TestCronTrigger(t *testing.T) {
	t.Run("alone becomes a schedule without metrics", func(t *testing.T) {
		manifest := keda("type: cron, metadata: {timezone: Europe/Berlin, start: 0 8 * * 1-5, end: 0 18 * * 1-5, desiredReplicas: '6'}")
		a, _, advice := drafted(t, manifest)
		out, _, _ := run(t, manifest)

		assertYAML(t, "[{name: cron-0, start: 0 8 * * 1-5, timeZone: Europe/Berlin, durationSeconds: 36000, minReplicas: 6}]", a.Spec.Schedules)
		assert.NotContains(t, out, "metrics")
		assertReview(t, advice)
	})
	for name, tc := range map[string]struct {
		start, end string
		schedules  int
	}{
		"overnight":                 {"0 22 * * *", "0 6 * * *", 1},
		"over the weekend":          {"0 20 * * 5", "0 6 * * 1", 1},
		"once a year":               {"0 0 24 12 *", "0 0 27 12 *", 1},
		"on weekdays in December":   {"0 8 * 12 1-5", "0 18 * 12 1-5", 1},
		"on the nights of weekdays": {"0 22 * * 1-5", "0 6 * * 1-5", 2},
		"with two durations":        {"0 8,14 * * *", "0 10,17 * * *", 2},
		"with more starts":          {"0 * * * *", "0 18 * * *", 1},
		"with more ends":            {"0 8 * * 1-5", "0 18 * * *", 2},
		"for longer than a week":    {"0 0 1 * *", "0 0 20 * *", 2},
		"over the end of a month":   {"0 0 20 11 *", "0 0 6 1 *", 3},
		"until the next start":      {"0 0 * * *", "0 0,12 * * *", 1},
	} {
		t.Run("is active when KEDA's is, "+name, func(t *testing.T) {
			a, _, advice := drafted(t, keda(cronTrigger(tc.start, tc.end)))
			assert.Len(t, a.Spec.Schedules, tc.schedules)
			assertReview(t, advice)

			starts, err := convert.CronParser.Parse(tc.start)
			require.NoError(t, err)
			ends, err := convert.CronParser.Parse(tc.end)
			require.NoError(t, err)
			for at := time.Date(2026, 1, 1, 0, 0, 30, 0, time.UTC); at.Year() == 2026; at = at.Add(307 * time.Minute) {
				schedule, err := spec.ScheduleAt(a, at)
				require.NoError(t, err)
				activeInKEDA := !starts.Next(at).Before(ends.Next(at))
				require.Equal(t, activeInKEDA, schedule.MinReplicas == 6, at)
			}
		})
	}
	t.Run("covers the longer period if leap years differ", func(t *testing.T) {
		a, _, advice := drafted(t, keda(cronTrigger("0 0 27 2 *", "0 0 2 3 *")))
		assertYAML(t, "[{name: cron-0, start: 0 0 27 2 *, timeZone: UTC, durationSeconds: 345600, minReplicas: 6}]", a.Spec.Schedules)
		assert.Contains(t, advice, "differ from year to year")
	})
	for name, tc := range map[string]struct{ start, end, want string }{
		"an end that never comes":  {"0 0 1 * *", "0 0 30 2 *", "never active"},
		"a start that never comes": {"0 0 30 2 *", "0 0 1 * *", "never active"},
		"dates and weekdays":       {"0 0 1 * *", "0 0 * * 1", "too irregular"},
		"millions of events":       {"0 0 1 1 *", "* * * * *", "too irregular"},
		"other text":               {"often", "0 6 * * *", "metadata.start: expected exactly 5 fields"},
		"a time zone prefix":       {"0 6 * * *", "TZ=UTC", "metadata.end: must be five cron fields"},
	} {
		t.Run("fails for "+name, func(t *testing.T) {
			_, complaint, code := run(t, keda(cronTrigger(tc.start, tc.end)))
			assert.Equal(t, cli.ExitError, code)
			assert.Contains(t, complaint, tc.want)
		})
	}
}

func TestCronTriggerThatKEDARejects(t *testing.T) {
	for _, metadata := range []string{"desiredReplicas: '2'", "desiredReplicas: '0', timezone: UTC"} {
		_, _, advice := drafted(t, keda("type: cron, metadata: {start: 0 8 * * *, end: 0 9 * * *, "+metadata+"}"))
		assertReview(t, advice, "KEDA rejects trigger cron-0")
	}
}

func TestCronTriggerWithoutScaleUps(t *testing.T) {
	_, _, advice := drafted(t, withMetadata(keda(cronTrigger("0 8 * * *", "0 9 * * *")), "{name: web, annotations: {"+pausedScaleOutAnnotation+": 'true'}}"))
	assertReview(t, advice, "even while scale-ups are disabled")
}
