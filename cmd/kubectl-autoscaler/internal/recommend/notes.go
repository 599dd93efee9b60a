package recommend

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/human"
	"example.com/platform/autoscale-operator/internal/tune"
)

const (
	// minClipping is the shortest time at a limit that is worth a warning.
	minClipping = 10 * time.Minute
	// minKnownShare is the share of the history below which its gaps are worth a warning.
	minKnownShare = 0.95
	// maxLag is how long before the requested end a history may stop without a warning.
	maxLag = 6 * time.Hour
)

func fleetAssumptions(o tune.Options) []string {
	budget := "Other settings may be short of capacity for no longer than today's. Pass --max-shortage to set another limit."
	if o.MaxShortage != nil {
		budget = fmt.Sprintf("Settings may be short of capacity for %s a day, as --max-shortage says.", human.Duration(*o.MaxShortage))
	}
	return []string{
		"All figures, including today's, come from replays of the later days of the history. The settings were chosen on the earlier days.",
		budget,
		"The ready pods share the load evenly, and the load does not depend on their number.",
		"minReplicas is never lowered, and maxReplicas is not changed.",
	}
}

// noteAssumptions says how the history was read, and what a pod is taken to handle.
func (an *analysis) noteAssumptions(found *tune.Result) {
	for i := range an.metrics {
		m := &an.metrics[i]
		an.assume("%s", describeCapacity(m, &found.Assumptions[i]))
		switch isFile := an.source.Prometheus == ""; {
		case isFile && m.spec.SourceTarget() != nil:
			an.assume("The load of metric %s is read as %s.", m.spec.Name, history.DescribeLoad(&m.spec))
		case isFile && m.profile == nil:
			an.assume("MetricProfile %q is not in the files, so the load of metric %s is read as the total of all pods.", m.spec.MetricProfileRef, m.spec.Name)
		case !isFile && !m.isNative():
			an.assume("The queries of triggers and MetricProfiles are sent to --prometheus, whichever server they name.")
		}
	}
}

func describeCapacity(m *metric, a *tune.Assumption) string {
	switch {
	case a.Fixed:
		return "Memory targets are left alone. Memory is replayed as if it divided among the pods, which can understate the saving."
	case m.given != nil && m.given.isPercent:
		return fmt.Sprintf("A pod can handle %s%% of its CPU request, as --capacity says.", formatAmount(m.given.value))
	case m.given != nil:
		return fmt.Sprintf("A pod can handle %s of metric %s, as --capacity says.", formatAmount(m.given.value), m.spec.Name)
	case a.Basis != tune.BasisTarget:
		return "A pod can handle as much CPU as it requests. If yours slow down earlier, pass a share such as --capacity 80%."
	case m.isCPU():
		return "The CPU request is not known or hardly above the target, so a pod is taken to handle just that target, which is not raised. Pass --capacity if it can handle more."
	}
	return "For metrics other than CPU, a pod is taken to handle just today's target, which is not raised. Pass --capacity for a single autoscaler if it can handle more."
}

// noteDoubts warns of whatever makes the result less reliable.
func (an *analysis) noteDoubts(found *tune.Result) {
	for _, text := range an.leftOut {
		an.warn("%s The replay leaves it out, so the saving may be smaller. Its target stays, and the scale-down window is not shortened.", text)
	}
	if an.pods.problem != "" {
		an.warn("The pods could not be read, so their requests and their startup time may be wrong or unknown: %s.", an.pods.problem)
	}
	if c := found.Clipping; c.AtMaxReplicas >= minClipping {
		an.warn("The history is clipped: today's settings were held at maxReplicas (%d) for %s, so the true load may have been higher. Consider raising the maximum.",
			an.workload.AutoScaler.Spec.MaxReplicas, human.Duration(c.AtMaxReplicas))
	}
	if c := found.Clipping; c.AtLimit >= minClipping {
		an.warn("The history is clipped: the pods were at their CPU limit for %s, so the true load may have been higher.", human.Duration(c.AtLimit))
	}
	if length := found.Later.To.Sub(found.Earlier.From); found.Known.Seconds() < minKnownShare*length.Seconds() {
		an.warn("The history has gaps: the load is known for %s out of %s.", formatDays(found.Known), formatDays(length))
	}
	if _, end, err := an.source.Period(); err == nil && end.Sub(found.Later.To) > maxLag && an.source.Prometheus != "" {
		an.warn("The history ends at %s, so it may no longer describe the workload.", formatTime(found.Later.To))
	}
	an.noteState(&an.autoscaler.effective.Spec)
}

// noteState warns if the replayed settings are not what decides the replica count.
func (an *analysis) noteState(s *v1alpha1.AutoScalerSpec) {
	if s.Paused || s.DryRun && an.autoscaler.draft == nil {
		an.warn("The autoscaler is paused or a dry run. Today's figures are what it would do if it scaled.")
	}
	if owner := metav1.GetControllerOf(an.autoscaler); owner != nil {
		an.warn("%s %q manages the autoscaler and may undo a change. Make the change there.", owner.Kind, owner.Name)
	}
}
