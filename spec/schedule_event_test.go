package spec

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

func event(start, zone string) v1alpha1.Schedule {
	return v1alpha1.Schedule{Name: "sale", Start: start, TimeZone: zone, DurationSeconds: 3600, MinReplicas: number(15)}
}

func TestSingleEvent(t *testing.T) {
	begins := time.Date(2027, 11, 26, 7, 0, 0, 0, time.UTC)
	ends := begins.Add(time.Hour)

	t.Run("is in force once, at the time in its zone", func(t *testing.T) {
		for _, s := range []v1alpha1.Schedule{
			event("2027-11-26T08:00", "Europe/Berlin"),
			event("2027-11-26 08:00:00", "Europe/Berlin"),
			event("2027-11-26T07:00", ""),
			event("2027-11-26T07:00:00Z", ""),
			event("2027-11-26T02:00-05:00", ""),
			event("2027-11-26T08:00:00+01:00", "Europe/Berlin"),
		} {
			a := scheduled(s)
			require.Empty(t, ValidateAutoScaler(a, v1alpha1.DefaultLimits), s.Start)
			require.NoError(t, ValidateStored(a), s.Start)
			for _, want := range []struct {
				at, change time.Time
				minimum    int32
			}{
				{begins.AddDate(-1, 0, 0), begins, 2},
				{begins.Add(-time.Nanosecond), begins, 2},
				{begins, ends, 15},
				{ends.Add(-time.Nanosecond), ends, 15},
				{ends, time.Time{}, 2},
				{begins.AddDate(1, 0, 0), time.Time{}, 2},
			} {
				got, err := ScheduleAt(a, want.at)
				require.NoError(t, err)
				assert.Equal(t, want.minimum, got.MinReplicas, "%s at %s", s.Start, want.at)
				assert.True(t, want.change.Equal(got.Change), "%s at %s changes at %s", s.Start, want.at, got.Change)
				assert.Equal(t, !want.at.Before(ends), HasEnded(&s, want.at), "%s at %s", s.Start, want.at)
			}
		}
	})

	t.Run("does not hide the next change of another schedule when it is over", func(t *testing.T) {
		past, recurring := event("2020-01-01T00:00", ""), daily("a", floorOf(3))
		for _, a := range []*v1alpha1.AutoScaler{scheduled(past, recurring), scheduled(recurring, past)} {
			got, err := ScheduleAt(a, noon.Add(-time.Hour))
			require.NoError(t, err)
			assert.True(t, noon.Equal(got.Change), got.Change)
		}
		assert.False(t, HasEnded(&recurring, noon))
	})

	t.Run("takes place even if the clocks skip or repeat its start", func(t *testing.T) {
		for start, want := range map[string]string{
			"2026-03-29T02:30": "03:30 CEST – 04:30 CEST",
			"2026-10-25T02:30": "02:30 CET – 03:30 CET",
		} {
			day, err := time.Parse(time.DateOnly, start[:10])
			require.NoError(t, err)
			assert.Equal(t, want, spans(t, event(start, "Europe/Berlin"), day.Add(-3*time.Hour), day.Add(6*time.Hour)))
		}
	})

	t.Run("is rejected with an example if its date is wrong", func(t *testing.T) {
		const example = `write it like "2027-11-26T08:00"`
		for start, want := range map[string]string{
			"2027-11-26":           example,
			"2027-02-30T08:00":     example,
			"2027-11-26T24:00":     example,
			"2027/11/26 08:00":     example,
			"26.11.2027 08:00":     example,
			"2027-11-26 08:00 CET": example,
			"2027-11-26T08:00:00Z": "remove the offset",
		} {
			errs := ValidateAutoScaler(scheduled(event(start, "Europe/Berlin")), v1alpha1.DefaultLimits)
			require.Len(t, errs, 1, start)
			assert.Equal(t, "spec.schedules[0].start", errs[0].Field)
			assert.Contains(t, errs[0].Detail, want, start)
		}
	})
}
