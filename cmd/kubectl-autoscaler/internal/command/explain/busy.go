package explain

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// printBusy shows the busy pods, and until when a scale-down waits for them.
func (v *View) printBusy(w io.Writer, now time.Time, c cli.Color) {
	b := v.Busy
	if b == nil {
		return
	}
	text := human.Count(int(b.Count), "pod")
	if b.Unmeasured > 0 {
		text += fmt.Sprintf(" (%d for lack of a fresh sample)", b.Unmeasured)
	}
	if d := v.Decision; d != nil { // pods that become busy or idle can take minutes to reach the status
		text += fmt.Sprintf(", as of %s ago", duration.HumanDuration(now.Sub(d.Time.Time)))
	}
	if len(b.Names) > 0 {
		text += ": " + strings.Join(b.Names, ", ")
	}
	if more := int(b.Count) - len(b.Names); more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	fmt.Fprintf(w, "Busy        %s\n", cli.Escape(text))
	if b.Deadline != nil {
		left := duration.HumanDuration(max(0, b.Deadline.Sub(now)))
		fmt.Fprintf(w, "            %s until %s at the latest (%s from now)\n", c.Yellow("the scale-down waits"), b.Deadline.UTC().Format(time.RFC3339), left)
	}
	if b.ExpiredDownTo != nil {
		fmt.Fprintf(w, "            %s, so busy pods are removed too, down to %d\n", c.Yellow("the wait is over"), *b.ExpiredDownTo)
	}
}

// dependsOnBusyPods reports whether a projection would have to know when pods finish their work.
func (v *View) dependsOnBusyPods(moves []Move) bool {
	goesDown := len(moves) > 0 && moves[0].Replicas < v.startReplicas()
	return v.Busy != nil && (v.Busy.Deadline != nil || v.Busy.Count > 0 && goesDown && v.Busy.ExpiredDownTo == nil)
}

func (v *View) isBusyOnly(metric string) bool {
	return slices.ContainsFunc(v.Sources, func(s Source) bool { return s.Metric == metric && s.BusyOnly })
}
