package convert

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/robfig/cron/v3"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// addCronTrigger translates a cron trigger to schedules with minReplicas.
func (d *Draft) addCronTrigger(t *trigger) error {
	start, end, zone := t.takeRequired("start"), t.takeRequired("end"), t.take("timezone")
	text := t.takeRequired("desiredReplicas")
	replicas, err := strconv.ParseInt(text, 10, 32)
	if err != nil || replicas < 0 {
		return fmt.Errorf("metadata.desiredReplicas is %q, but must be a number of replicas", text)
	}
	recurrences, exact, err := translateCron(start, end)
	if err != nil {
		return err
	}
	s := &d.AutoScaler.Spec
	if len(s.Schedules)+len(recurrences) > maxSchedules {
		return errIrregular
	}
	floor := min(max(int32(replicas), 1), s.MaxReplicas) // KEDA's HPA has the same bounds
	if d.scalesToZero() {
		floor = max(floor, s.ScaleToZero.MinActiveReplicas)
	}
	for _, r := range recurrences {
		s.Schedules = append(s.Schedules, v1alpha1.Schedule{Name: d.scheduleName(t.id), Start: r.start, TimeZone: zone, DurationSeconds: int32(r.duration.Seconds()), MinReplicas: &floor})
	}
	if len(recurrences) > 1 || recurrences[0].start != start {
		d.note(Remark, "KEDA keeps trigger %s active whenever its next end comes before its next start. Its schedules cover those periods; check that they are the ones you intended.", t.id)
	}
	if zone == "" || replicas == 0 {
		d.note(NeedsReview, "KEDA rejects trigger %s, because it needs a timezone and desiredReplicas above 0, and then does not scale at all. The draft does, and its schedule has a minimum of %d in %s.", t.id, floor, cmp.Or(zone, "UTC"))
	}
	if !exact {
		d.note(NeedsReview, "The periods of trigger %s differ from year to year. Its schedules cover the longest of them.", t.id)
	}
	if t.MetricType == autoscalingv2.ValueMetricType {
		d.note(NeedsReview, "metricType Value of trigger %s is not translated: KEDA multiplies the count by desiredReplicas, while the schedule sets a minimum.", t.id)
	}
	if zone != "" && !strings.HasSuffix(zone, "UTC") {
		d.note(Remark, "If the clocks go forward while a schedule is active, it ends that much later than the cron trigger.")
	}
	return nil
}

// noteStartOfCron must be called after the pause annotations have changed the behavior.
func (d *Draft) noteStartOfCron() {
	s := &d.AutoScaler.Spec
	if len(s.Schedules) > 0 && s.Behavior != nil && s.Behavior.ScaleUp != nil && s.Behavior.ScaleUp.SelectPolicy == v1alpha1.SelectDisabled {
		d.note(NeedsReview, "A schedule raises the count even while scale-ups are disabled or paused, whereas a cron trigger does not. To prevent that, set paused: true.")
	}
}

// noteEndOfCron is about the scale-down window, which in a draft with metrics remembers only what those asked for.
func (d *Draft) noteEndOfCron() {
	s := &d.AutoScaler.Spec
	window := int32(v1alpha1.DefaultScaleDownStabilizationSeconds)
	if s.Behavior != nil {
		window = ptr.Deref(s.Behavior.ScaleDownStabilizationSeconds, window)
	}
	if len(s.Schedules) > 0 && len(s.Metrics) > 0 && window > 0 {
		d.note(NeedsReview, "KEDA keeps the replicas of a cron trigger for up to %d s after its end. The draft goes to what the metrics need at once. To keep them, add that time to the schedule's durationSeconds.", window)
	}
}

func (d *Draft) scheduleName(wanted string) string {
	return unique(dnsLabel(wanted), func(name string) bool {
		return slices.ContainsFunc(d.AutoScaler.Spec.Schedules, func(other v1alpha1.Schedule) bool { return other.Name == name })
	})
}

// recurrence is the timing of a schedule.
type recurrence struct {
	start    string
	duration time.Duration
}

// period is one span of time in which a trigger is active.
type period struct {
	start    time.Time
	duration time.Duration
}

const (
	week = 7 * 24 * time.Hour
	// maxDuration is the API's limit for a schedule.
	maxDuration = week
	// leapCycleYears is how long it takes for all dates to repeat.
	leapCycleYears = 4
	// maxCronEvents bounds the time that a translation takes. Every minute of a week fits.
	maxCronEvents = 100_000
	// maxCronLength is the API's limit for the start of a schedule.
	maxCronLength = 100
)

// calendarStart is where the search for periods begins. It is fixed, so that a draft does not depend on today's date.
var calendarStart = time.Date(2028, 1, 1, 0, 0, 0, 0, time.UTC)

const errIrregular unsupportedError = "its periods are too irregular, so write spec.schedules for it (docs/tasks/surges.md#schedules)"

// translateCron returns recurrences that cover the periods in which KEDA considers the trigger active. They cover
// more than that unless exact is true. Clock changes are ignored.
func translateCron(start, end string) (recurrences []recurrence, exact bool, err error) {
	starts, err := parseCron(start)
	if err != nil {
		return nil, false, fmt.Errorf("metadata.start: %w", err)
	}
	ends, err := parseCron(end)
	if err != nil {
		return nil, false, fmt.Errorf("metadata.end: %w", err)
	}
	isWeekly := onEveryDate(starts) && onEveryDate(ends)
	from := calendarStart
	until := from.AddDate(leapCycleYears, 0, 0)
	if isWeekly {
		until = from.Add(week)
	}
	periods, everyStart, err := activePeriods(starts, ends, from, until)
	if err != nil {
		return nil, false, err
	}
	duration := periods[0].duration
	switch {
	case everyStart && duration <= maxDuration && !slices.ContainsFunc(periods, func(p period) bool { return p.duration != duration }):
		return []recurrence{{start, duration}}, true, nil
	case !isWeekly && (!covers(starts.Dow, 0, 6) || !covers(ends.Dow, 0, 6)):
		return nil, false, errIrregular // it depends on both the date and the day of the week
	}
	return groupPeriods(periods, isWeekly)
}

var (
	// cronParser is configured like KEDA's.
	cronParser = cron.NewParser(cron.Minute | cron.Hour | cron.Dom | cron.Month | cron.Dow)
	// The library panics on some time zone prefixes, and searches for years if a field is empty.
	unsafeCron = regexp.MustCompile(`TZ=|(^|\s),+(\s|$)`)
)

func parseCron(text string) (*cron.SpecSchedule, error) {
	if unsafeCron.MatchString(text) {
		return nil, errors.New("must be five cron fields without a time zone")
	}
	schedule, err := cronParser.Parse(text)
	if err != nil {
		return nil, err
	}
	fields, ok := schedule.(*cron.SpecSchedule)
	if !ok {
		return nil, errors.New("must be five cron fields")
	}
	return fields, nil
}

func onEveryDate(s *cron.SpecSchedule) bool { return covers(s.Dom, 1, 31) && covers(s.Month, 1, 12) }

// covers reports whether a cron field has the bits from first to last.
func covers(field uint64, first, last int) bool {
	all := uint64(1)<<(last+1) - uint64(1)<<first
	return field&all == all
}

// activePeriods applies KEDA's rule that a trigger is active unless its next start comes before its next end. A
// period therefore lasts from a start to the last end that is not after the next start.
func activePeriods(starts, ends cron.Schedule, from, until time.Time) (periods []period, everyStart bool, err error) {
	everyStart = true
	start := starts.Next(from.Add(-time.Second))
	end := ends.Next(cmp.Or(start, from))
	for events := 0; !start.IsZero() && start.Before(until); events++ {
		next, last := starts.Next(start), start
		for ; !end.IsZero() && !end.After(next) && events <= maxCronEvents; events++ {
			last, end = end, ends.Next(end)
		}
		if events > maxCronEvents {
			return nil, false, errIrregular
		}
		if last.After(start) {
			periods = append(periods, period{start, last.Sub(start)})
		} else {
			everyStart = false
		}
		start = next
	}
	if len(periods) == 0 {
		return nil, false, unsupportedError("it is never active")
	}
	return periods, everyStart, nil
}

// cronFields are minute, hour, day of the month, month and day of the week.
type cronFields [5]string

// groupPeriods splits periods that are too long for a schedule, and then joins those of equal duration into as
// few cron expressions as it can.
func groupPeriods(periods []period, isWeekly bool) (recurrences []recurrence, exact bool, err error) {
	durations := map[cronFields][]time.Duration{}
	for _, p := range periods {
		for offset := time.Duration(0); offset < p.duration; offset += maxDuration {
			at := p.start.Add(offset)
			fields := cronFields{strconv.Itoa(at.Minute()), strconv.Itoa(at.Hour()), strconv.Itoa(at.Day()), strconv.Itoa(int(at.Month())), "*"}
			if isWeekly {
				fields[2], fields[3], fields[4] = "*", "*", strconv.Itoa(int(at.Weekday()))
			}
			durations[fields] = append(durations[fields], min(p.duration-offset, maxDuration))
		}
	}
	exact = true
	byDuration := map[time.Duration][]cronFields{}
	for fields, all := range durations {
		longest := slices.Max(all)
		exact = exact && (isWeekly || len(all) == leapCycleYears && slices.Min(all) == longest)
		byDuration[longest] = append(byDuration[longest], fields)
	}
	for _, duration := range slices.Sorted(maps.Keys(byDuration)) {
		starts := byDuration[duration]
		for field := range len(cronFields{}) {
			starts = joinField(starts, field)
		}
		for _, fields := range starts {
			start := strings.Join(fields[:], " ")
			if len(start) > maxCronLength {
				return nil, false, errIrregular
			}
			recurrences = append(recurrences, recurrence{start, duration})
		}
	}
	return recurrences, exact, nil
}

// joinField joins expressions that differ only in one field, which must hold a single number or "*".
func joinField(starts []cronFields, field int) []cronFields {
	values := map[cronFields][]string{}
	for _, fields := range starts {
		value := fields[field]
		fields[field] = ""
		values[fields] = append(values[fields], value)
	}
	var joined []cronFields
	for fields, list := range values {
		slices.SortFunc(list, func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) })
		fields[field] = strings.Join(list, ",")
		if sizes := [...]int{60, 24, 31, 12, 7}; len(list) == sizes[field] {
			fields[field] = "*"
		}
		joined = append(joined, fields)
	}
	slices.SortFunc(joined, func(a, b cronFields) int { return slices.Compare(a[:], b[:]) })
	return joined
}
