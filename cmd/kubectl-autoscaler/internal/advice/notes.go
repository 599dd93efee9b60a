package advice

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/tune"
)

const (
	// minHidden is the shortest time with a hidden load that is worth a warning.
	minHidden = 10 * time.Minute
	// endOfAutoscaling is the share of the time at a raised minimum from which little autoscaling is left.
	endOfAutoscaling = 0.8
	// minKnownShare is the share of the history below which its gaps are worth a warning.
	minKnownShare = 0.95
	// maxLag is how long before the requested end a history may stop without a warning.
	maxLag = 6 * time.Hour
	// maxPlausibleShortage is the shortage per day above which the capacity or the load is probably wrong.
	maxPlausibleShortage = 2 * time.Hour
	// minPlausiblePeak is the share of one pod's capacity below which a file probably has the wrong unit.
	minPlausiblePeak = 0.5
)

// ForecastPrerequisite applies only to settings with a forecast.
const ForecastPrerequisite = "For the forecast, an AutoScaler reads CPU from Prometheus, which needs the chart value metricProfiles.enabled: true."

func fleetAssumptions(o tune.Options) []string {
	budget := "no longer than today's (--max-shortage sets another limit)"
	if o.MaxShortage != nil {
		budget = human.Duration(*o.MaxShortage) + " a day, as --max-shortage says"
	}
	return []string{
		"The settings were chosen on the earlier days of the history. The figures, including today's, come from replays of the later days.",
		fmt.Sprintf("Suggested settings may be short of capacity for %s. On the later days, a Change may exceed that by %s.", budget, formatShare(tune.Noise)),
		"A Change never lowers the minimum, and leaves the maximum and a scale-down window that you have set alone.",
	}
}

// noteAssumptions says how the history was read, and what a pod is taken to handle.
func (an *analysis) noteAssumptions(found *tune.Result) {
	for i := range an.metrics {
		m := &an.metrics[i]
		an.assume("%s", describeCapacity(m, &found.Assumptions[i]))
		if m.isCPU() {
			an.noteBounds(m, &found.Assumptions[i], found.Reserve)
		}
		switch isFile := an.Source.Prometheus == ""; {
		case isFile && m.spec.SourceTarget() != nil:
			an.assume("The load of metric %s is read as %s.", m.spec.Name, describeLoad(m))
		case isFile && m.profile == nil:
			an.assume("MetricProfile %q is not in the files, so the load of metric %s is read as the total of all pods.", m.spec.MetricProfileRef, m.spec.Name)
		case !isFile && !m.isNative():
			an.assume("The queries of triggers and MetricProfiles are sent to --prometheus, whichever server they name.")
		}
	}
	if an.workload.Recorded == nil {
		an.assume("A file does not show which pods ran, so the replay could not be checked against them. They are taken to share the load evenly.")
	}
}

// noteBounds says what limits a CPU target, and which flags count for less than they say.
func (an *analysis) noteBounds(m *metric, a *tune.Assumption, reserve float64) {
	if request := m.ownRequest(); m.isTested && request > 0 && a.Capacity > request {
		an.assume("A full node guarantees only the CPU request, so a --capacity above it allows no higher target or lower minimum than 100%% would. To use all of it, raise the request.")
	}
	an.assume("%s", describeBound(a, reserve))
	if asked := an.Search.Reserve; asked != nil && *asked < reserve {
		an.assume("The reserve is never less than %s, so that pods at their limit still exceed the target.", formatShare(reserve))
	}
}

// describeBound says why a CPU target is not raised further. The text has no figure of the workload, so that it can
// stand once for many.
func describeBound(a *tune.Assumption, reserve float64) string {
	switch a.Bound {
	case tune.BoundCore:
		return "No pod was seen using much more than one core, so the CPU target is not raised beyond what a single thread can handle. If the pods can use more, pass --capacity for that one autoscaler."
	case tune.BoundSeen:
		return "The pods may saturate at the highest CPU that they have held for five minutes, so a Change asks no more of them. After a load test, pass its result as --capacity for that one autoscaler."
	case tune.BoundPlateau:
		return "On earlier days, the pods' CPU was flat as if they were saturated. The CPU target is not raised beyond what that level allows, whatever --capacity says."
	case tune.BoundIdle:
		return "Much of the pods' CPU may not depend on the load, which makes the effect of another target hard to predict, so the target moves only a little."
	case tune.BoundThrottled:
		return "The pods are throttled, so the CPU target is not raised."
	case tune.BoundUnknownPods:
		return "The requests and limits of the pods are not all known, so the CPU target is not raised. Include the workload. For a utilization target, you can instead pass --capacity for that one autoscaler."
	}
	return fmt.Sprintf("The CPU target is raised only while the busiest pod can handle the load with %s of the pods missing. Pass --reserve to change that.", formatShare(reserve))
}

// describeLoad says what a file must contain for a metric.
func describeLoad(m *metric) string {
	target := m.spec.SourceTarget()
	if target == nil || !m.spec.SourceIsPerPod() && target.Type == v1alpha1.TargetAverageValue {
		return fmt.Sprintf("the total for all pods, in the same unit as the target of %s per pod", m.spec.TargetText())
	}
	return history.DescribeLoad(&m.spec)
}

func describeCapacity(m *metric, a *tune.Assumption) string {
	switch {
	case a.Fixed:
		return "Memory targets are left alone. Memory is replayed as if it divided among the pods, which can understate the saving."
	case a.Basis == tune.BasisCeiling:
		return "A pod can handle no more CPU than it uses when its busiest container reaches its limit."
	case m.given != nil && m.given.IsPercent:
		return fmt.Sprintf("A pod can handle %s%% of its CPU request, as --capacity says.", human.Exact(m.given.Value))
	case m.given != nil:
		return fmt.Sprintf("A pod can handle %s of metric %s, as --capacity says.", human.Exact(m.given.Value), m.spec.Name)
	case a.Basis != tune.BasisTarget:
		return "A pod counts as short of capacity above its CPU request, or above the highest recorded level if that is more. If yours slow down earlier, pass a share such as --capacity 80%."
	case m.isCPU():
		return "The CPU request is not known or hardly above the target, so a pod is taken to handle that target plus the tolerance, and the target is not raised. Pass --capacity if it can handle more."
	}
	return "For metrics other than CPU, a pod is taken to handle today's target plus the tolerance, so the target is not raised. Pass --capacity for a single autoscaler if it can handle more."
}

// noteDoubts warns of whatever makes the result less reliable.
func (an *analysis) noteDoubts(found *tune.Result) {
	for _, name := range an.recorded.Missing {
		an.warn("Prometheus lacks %s, so the CPU of starting pods counts as load.", name)
	}
	if an.pods.problem != "" {
		an.warn("The pods could not be read, so their requests and their startup time may be wrong or unknown: %s.", an.pods.problem)
	}
	if found.Hidden >= minHidden {
		an.warn("The pods were at their CPU limit, at one core or at a plateau for %s without catching up, so the load may have been higher. No settings get credit for that time.", human.Duration(found.Hidden))
	}
	if length := found.Later.To.Sub(found.Earlier.From); found.Known.Seconds() < minKnownShare*length.Seconds() {
		an.warn("The history has gaps: the load is known for %s out of %s.", formatDays(found.Known), formatDays(length))
	}
	if _, end, err := an.Source.Period(); err == nil && end.Sub(found.Later.To) > maxLag && an.Source.Prometheus != "" {
		an.warn("The history ends at %s, so it may no longer describe the workload.", human.Time(found.Later.To))
	}
	an.noteState(&an.autoscaler.effective.Spec)
}

// noteRaisedMinimum warns if chosen settings come close to a fixed count.
func (an *analysis) noteRaisedMinimum(today tune.Settings, chosen *tune.Outcome) {
	share := chosen.Week.AtMinimum.Seconds() / chosen.Week.Duration.Seconds()
	if chosen.Settings.MinReplicas > today.MinReplicas && share >= endOfAutoscaling {
		an.warn("A minimum of %d all but ends autoscaling: the count stays there %s of the time, and will not follow if the load falls.", chosen.Settings.MinReplicas, formatShare(share))
	}
}

// noteImplausibleInput warns if the capacity or the load looks like a mistake, such as a wrong unit.
func (an *analysis) noteImplausibleInput(found *tune.Result) {
	for i := range an.metrics {
		m, peak, capacity := &an.metrics[i], found.PeakLoads[i], found.Assumptions[i].Capacity
		if m.given != nil && m.capacity < found.Today.Settings.Targets[i] {
			an.warn("--capacity %s is below the target of metric %s, so a pod at its target counts as overloaded. %s", m.given.Text, m.spec.Name, capacityHint(m))
		}
		// The built-in queries have the right unit, so a low load from Prometheus is just an idle workload.
		if an.Source.Prometheus == "" && peak < minPlausiblePeak*capacity {
			an.warn("The load of metric %s peaks at %s, although a single pod can handle %s. Check its unit: the file must have %s.",
				m.spec.Name, human.Rounded(peak), human.Rounded(capacity), describeLoad(m))
		}
	}
	if shortage := found.Today.Later.ShortagePerDay(); shortage > maxPlausibleShortage {
		an.warn("In the replay, today's settings are short of capacity for %.0f minutes a day. If the workload is not overloaded that often, check --capacity, --ready-after and the unit of the load.", shortage.Minutes())
	}
}

// capacityHint names the most likely fix for a capacity that is too low.
func capacityHint(m *metric) string {
	switch {
	case m.isCPU() && m.given.Value <= 1:
		return fmt.Sprintf("Did you mean %s%%?", human.Rounded(wholeRequest*m.given.Value))
	case m.given.IsPercent:
		return "It should be the highest share of its CPU request that a pod can handle."
	}
	return "It should be the most that one pod can handle, in the unit of the target."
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
