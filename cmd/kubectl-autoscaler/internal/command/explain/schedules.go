package explain

import (
	"fmt"
	"io"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/spec"
)

// ScheduleStart is the next start of a schedule.
type ScheduleStart struct {
	Schedule string    `json:"schedule"`
	Time     time.Time `json:"time"`
}

// nextStarts lists the schedules that will start again, the earliest first.
func nextStarts(schedules []v1alpha1.Schedule, now time.Time) []ScheduleStart {
	var starts []ScheduleStart
	for i := range schedules {
		if start := spec.NextStart(&schedules[i], now); !start.IsZero() {
			starts = append(starts, ScheduleStart{Schedule: schedules[i].Name, Time: start})
		}
	}
	slices.SortStableFunc(starts, func(a, b ScheduleStart) int { return a.Time.Compare(b.Time) })
	return starts
}

func (v *View) printSchedules(w io.Writer, now time.Time) {
	for _, s := range v.NextStarts {
		fmt.Fprintf(w, "Schedule    %s next starts in %s, on %s\n", cli.Escape(s.Schedule), duration.HumanDuration(s.Time.Sub(now)), s.Time.Format("Mon 2006-01-02 at 15:04 MST"))
	}
}
