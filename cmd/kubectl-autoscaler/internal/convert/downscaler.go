package convert

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input"
)

// The annotations of kube-downscaler. During downtime it lowers the minimum of an HPA, or pauses a ScaledObject at 0.
const (
	downscalerPrefix           = "downscaler/"
	uptimeAnnotation           = downscalerPrefix + "uptime"
	downtimeAnnotation         = downscalerPrefix + "downtime"
	downtimeReplicasAnnotation = downscalerPrefix + "downtime-replicas"
	originalReplicasAnnotation = downscalerPrefix + "original-replicas"
	excludeAnnotation          = downscalerPrefix + "exclude"
)

// followDownscaler replaces kube-downscaler, which does not know AutoScalers.
func (d *Draft) followDownscaler() {
	annotations := d.Source.GetAnnotations()
	maps.DeleteFunc(annotations, func(key, _ string) bool { return !strings.HasPrefix(key, downscalerPrefix) })
	if len(annotations) == 0 {
		return
	}
	names := strings.Join(slices.Sorted(maps.Keys(annotations)), ", ")
	d.undoDowntime(annotations[originalReplicasAnnotation])
	delete(annotations, originalReplicasAnnotation)
	exclude, hasExclude := annotations[excludeAnnotation]
	delete(annotations, excludeAnnotation)
	switch s := &d.AutoScaler.Spec; {
	case hasExclude && !strings.EqualFold(exclude, "false"):
		d.note(Remark, "kube-downscaler does not act on AutoScalers, so the draft needs none of %s.", names)
	case d.scheduleUptime(annotations):
		d.note(NeedsReview, "kube-downscaler does not act on AutoScalers, so its annotations (%s) have become schedules, outside of which the minimum is %d. If it did not act on this HPA either, remove them and set minReplicas: %d.", names, s.MinReplicas, *s.Schedules[0].MinReplicas)
	default:
		d.note(NeedsReview, "kube-downscaler does not act on AutoScalers, and its annotations (%s) are not translated, so the draft also runs during downtime. For the alternatives, see docs/tasks/workloads.md.", names)
	}
}

// undoDowntime corrects the draft of an object that was read from a cluster during downtime. Nothing would ever restore
// its minimum or end its pause.
func (d *Draft) undoDowntime(originalReplicas string) {
	original, err := strconv.ParseInt(originalReplicas, 10, 32)
	switch s := &d.AutoScaler.Spec; {
	case err != nil:
	case d.Source.GetKind() == input.KindHPA:
		if low := min(int32(original), s.MaxReplicas); low > s.MinReplicas {
			s.MinReplicas, s.ScaleToZero = low, nil
			d.note(Remark, "kube-downscaler has lowered the HPA's minimum for now. The draft starts from the original one, %d.", low)
		}
	case s.Paused:
		s.Paused, s.PauseReason = false, ""
		d.Notes = slices.DeleteFunc(d.Notes, func(n Note) bool { return n == d.pauseNote })
		d.note(NeedsReview, "kube-downscaler has paused the ScaledObject for now, so the draft is not paused. Take over during uptime, while the workload has replicas.")
	}
}

// scheduleUptime lowers the minimum to that of the downtime, and adds schedules that raise it during uptime. It
// reports whether the annotations could be expressed that way.
func (d *Draft) scheduleUptime(annotations map[string]string) bool {
	s := &d.AutoScaler.Spec
	low, err := strconv.ParseInt(annotations[downtimeReplicasAnnotation], 10, 32)
	if d.Source.GetKind() != input.KindHPA || err != nil || low < 1 || low >= int64(s.MinReplicas) {
		return false
	}
	w := &uptime{}
	if _, hasUptime := annotations[uptimeAnnotation]; !hasUptime {
		w.set(0, minutesPerWeek, true)
	}
	understood := 1
	for _, key := range []string{uptimeAnnotation, downtimeAnnotation} {
		if spans, found := annotations[key]; found && w.mark(spans, key == uptimeAnnotation) {
			understood++
		}
	}
	schedules := w.schedules(s.MinReplicas)
	_, err = time.LoadLocation(w.zone)
	if err != nil || w.zone == "Local" || understood < len(annotations) || len(schedules) == 0 || len(schedules) > maxSchedules {
		return false
	}
	s.MinReplicas, s.Schedules = int32(low), schedules
	return true
}

const (
	minutesPerDay  = 24 * 60
	minutesPerWeek = 7 * minutesPerDay
)

// uptime says for each minute of a week, from Sunday midnight, whether the workload is up.
type uptime struct {
	up   [minutesPerWeek]bool
	zone string
}

var (
	weekdays   = []string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}
	weeklySpan = regexp.MustCompile(`^([a-zA-Z]{3})-([a-zA-Z]{3}) (\d\d):(\d\d)-(\d\d):(\d\d) ([a-zA-Z/_]+)$`)
)

func (w *uptime) set(from, to int, up bool) {
	for minute := from; minute < to; minute++ {
		w.up[minute] = up
	}
}

// mark reads spans such as "Mon-Fri 07:00-19:00 Europe/Berlin". It reports whether all have that form and one zone.
func (w *uptime) mark(spans string, up bool) bool {
	for span := range strings.SplitSeq(spans, ",") {
		parts := weeklySpan.FindStringSubmatch(strings.TrimSpace(span))
		if len(parts) == 0 || w.zone != "" && w.zone != parts[7] {
			return false
		}
		w.zone = parts[7]
		first, last := slices.Index(weekdays, strings.ToLower(parts[1])), slices.Index(weekdays, strings.ToLower(parts[2]))
		from, to := minuteOfDay(parts[3], parts[4]), minuteOfDay(parts[5], parts[6])
		if first < 0 || last < 0 || from >= to {
			return false
		}
		for i := range (last-first+7)%7 + 1 {
			midnight := (first + i) % 7 * minutesPerDay
			w.set(midnight+from, midnight+to, up)
		}
	}
	return true
}

func minuteOfDay(hour, minute string) int {
	h, _ := strconv.Atoi(hour) // the pattern allows only digits
	m, _ := strconv.Atoi(minute)
	return min(h*60+m, minutesPerDay)
}

// schedules returns one schedule for all periods of uptime that start at the same time of day and are equally long.
func (w *uptime) schedules(replicas int32) []v1alpha1.Schedule {
	type period struct{ start, minutes int }
	var periods []period
	days := map[period][]string{}
	isUp := func(minute int) bool { return w.up[(minute+minutesPerWeek)%minutesPerWeek] }
	for minute := range minutesPerWeek {
		if !isUp(minute) || isUp(minute-1) {
			continue
		}
		p := period{start: minute % minutesPerDay}
		for isUp(minute + p.minutes) {
			p.minutes++
		}
		if days[p] == nil {
			periods = append(periods, p)
		}
		days[p] = append(days[p], strconv.Itoa(minute/minutesPerDay))
	}
	schedules := make([]v1alpha1.Schedule, len(periods))
	for i, p := range periods {
		schedules[i] = v1alpha1.Schedule{
			Name:  "uptime-" + strconv.Itoa(i+1),
			Start: fmt.Sprintf("%d %d * * %s", p.start%60, p.start/60, strings.Join(days[p], ",")), TimeZone: w.zone,
			DurationSeconds: int32(p.minutes * 60), MinReplicas: &replicas, //nolint:gosec // at most a week
		}
	}
	return schedules
}
