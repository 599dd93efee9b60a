package convert

import (
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// weekdayCycleYears is long enough for a date to fall on every day of the week, and so for a rule such as "the last
// Sunday of October" to fall on each of its dates.
const weekdayCycleYears = 12

// setback is a time at which the clocks go back.
type setback struct {
	at time.Time
	by time.Duration
}

// noteClockGaps finds the schedules that no longer reach the next one when the clocks go back. A cron trigger ends
// at a local time, but a schedule after a duration.
func (d *Draft) noteClockGaps() {
	for i := range d.AutoScaler.Spec.Schedules {
		s := &d.AutoScaler.Spec.Schedules[i]
		zone, err := time.LoadLocation(s.TimeZone)
		if err != nil || s.MinReplicas == nil {
			continue
		}
		for _, change := range setbacksIn(zone) {
			if lowest, found := d.gapAfter(s, change); found {
				d.note(NeedsReview, "When the clocks go back, schedule %s ends %.0f minutes early, and the minimum falls to %d until the next schedule starts. To close that gap, %s. It then lasts that much longer on other days too.",
					s.Name, change.by.Minutes(), lowest, howToExtend(s, change.by))
				break
			}
		}
	}
}

func setbacksIn(zone *time.Location) []setback {
	var setbacks []setback
	until := calendarStart.AddDate(weekdayCycleYears, 0, 0)
	for at := calendarStart.In(zone); at.Before(until); at = at.Add(week) {
		_, before := at.Add(-week).Zone()
		if _, after := at.Zone(); after < before {
			since, _ := at.ZoneBounds()
			setbacks = append(setbacks, setback{at: since, by: time.Duration(before-after) * time.Second})
		}
	}
	return setbacks
}

// gapAfter looks for a dip in the time that a setback takes from the end of a schedule, and returns its minimum.
func (d *Draft) gapAfter(s *v1alpha1.Schedule, change setback) (lowest int32, found bool) {
	duration := time.Duration(s.DurationSeconds) * time.Second
	start := spec.NextStart(s, change.at.Add(-duration-change.by-time.Second))
	for ; !start.IsZero() && start.Before(change.at); start = spec.NextStart(s, start) {
		endByClock := time.Date(start.Year(), start.Month(), start.Day(), start.Hour(), start.Minute(), int(s.DurationSeconds), 0, start.Location())
		if lowest, found = d.dipBelow(*s.MinReplicas, start.Add(duration), endByClock); found {
			return lowest, true
		}
	}
	return 0, false
}

// dipBelow reports whether the minimum is below floor and then rises again, between two times inclusive.
func (d *Draft) dipBelow(floor int32, from, until time.Time) (lowest int32, found bool) {
	lowest = floor
	for at := from; !at.IsZero() && !at.After(until); {
		bounds, err := spec.ScheduleAt(d.AutoScaler, at)
		if err != nil {
			break // validation reports it
		}
		if lowest < min(floor, bounds.MinReplicas) {
			return lowest, true
		}
		lowest = min(lowest, bounds.MinReplicas)
		at = bounds.Change
	}
	return 0, false
}

func howToExtend(s *v1alpha1.Schedule, by time.Duration) string {
	extended := time.Duration(s.DurationSeconds)*time.Second + by
	if extended > maxDuration {
		return fmt.Sprintf("add a copy of it that starts %.0f minutes later, under another name", by.Minutes())
	}
	return fmt.Sprintf("set its durationSeconds to %.0f", extended.Seconds())
}
