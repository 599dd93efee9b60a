package explain

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// quickStageSeconds is the time in which a stage needs no cure.
const quickStageSeconds = 10

// failures are the ends of the reasons for which a pod does not start by itself.
var failures = []string{"BackOff", "ErrImagePull", "InvalidImageName", "Error", reasonRestarted}

// stageTexts describe each stage, and what shortens it.
var stageTexts = map[StageName]struct{ ends, cure string }{
	StageCreation: {"the pod exists", "Most of the time passed before the pods existed. Check the namespace's quota and the workload's events.\n" +
		"A StatefulSet creates one pod at a time, unless its podManagementPolicy is Parallel."},
	StageScheduling: {"it has a node", "Most of the time went to waiting for a node, so a faster application would not help. Keep spare room\n" +
		"in the cluster, for example with placeholder pods of low priority, or check the pods' requests and affinities."},
	StageStart: {"its containers run", "Most of the time went to images, volumes and init containers. Use a smaller image, pull it onto the\n" +
		"nodes in advance, or shorten the init containers."},
	StageReadiness: {"it is Ready", "Most of the time went to the application's start, so more nodes would not help. Check its logs and its\n" +
		"probes' delays, give it more CPU while it starts, or scale earlier with a schedule, a forecast or a lower target."},
}

func (v *View) printScaleUp(out io.Writer, now time.Time) {
	s := v.ScaleUp
	if s == nil {
		return
	}
	fmt.Fprintf(out, "\nThe last scale-up, from %d to %d, %s ago: ", s.From, s.To, duration.HumanDuration(now.Sub(s.Time.Time)))
	if why := v.ReadErrors["pods"]; why != "" {
		fmt.Fprintf(out, "its pods cannot be read: %s\n", cli.Escape(why))
		return
	}
	fmt.Fprintln(out, s.outcome())
	if s.Pods == 0 {
		return
	}
	fmt.Fprintln(out)
	w := tabwriter.NewWriter(out, 0, 8, 3, ' ', 0)
	fmt.Fprintln(w, "  STAGE\tUNTIL\tMEDIAN\tSLOWEST\tSTILL WAITING")
	for _, stage := range s.Stages {
		fmt.Fprintf(w, "  %s\t%s\t%s\t%s\t%s\n", stage.Name, stageTexts[stage.Name].ends, human.Seconds(stage.MedianSeconds), human.Seconds(stage.MaxSeconds), stage.waiting())
	}
	_ = w.Flush() // like the other writes to out
	for _, stage := range s.Stages {
		if stage.Name == s.Longest && stage.MaxSeconds > quickStageSeconds {
			fmt.Fprintf(out, "  %s\n", strings.ReplaceAll(stage.cure(), "\n", "\n  "))
		}
	}
}

func (s *Stage) cure() string {
	if s.Gated {
		return "A scheduling gate holds pods back, so more nodes alone would not help. Check the controller that is meant\n" +
			"to remove it; the pods' spec.schedulingGates names it."
	}
	if slices.ContainsFunc(failures, func(reason string) bool { return strings.HasSuffix(s.Reason, reason) }) {
		return "These pods are failing, not slow. Check their events and logs. If they are of a new version, fix or undo the rollout."
	}
	return stageTexts[s.Name].cure
}

func (s *ScaleUp) outcome() string {
	var text string
	switch pods := human.Count(s.Pods, "new pod"); {
	case s.Pods == 0:
		return "its pods have since been removed, replaced or restarted"
	case s.Ready < s.Pods:
		text = fmt.Sprintf("%d of %s Ready so far", s.Ready, pods)
	default:
		text = fmt.Sprintf("%s Ready after %s", pods, human.Seconds(s.ReadySeconds))
	}
	if others := int(s.To-s.From) - s.Pods; others > 0 {
		text += fmt.Sprintf(" (%d more removed, replaced or restarted)", others)
	}
	return text
}

func (s *Stage) waiting() string {
	switch {
	case s.Waiting == 0:
		return "-"
	case s.Reason == "":
		return human.Count(s.Waiting, "pod")
	}
	return human.Count(s.Waiting, "pod") + ": " + cli.Escape(s.Reason)
}
