package advice

import (
	"math"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/spec"
)

// wholeRequest is the utilization of a pod that uses what it requests.
const wholeRequest = 100

// metric is one of the metrics of an autoscaler.
type metric struct {
	spec    v1alpha1.MetricSpec
	profile *v1alpha1.MetricProfile
	usage   history.Usage
	// request is in cores or bytes. It is 0 if it is not known or does not apply.
	request float64
	// load is in the unit of the target. It is nil if the autoscaler is not replayed.
	load []simulate.Load
	// capacity is what a pod can handle in the unit of the target, or 0 to leave that to the search.
	capacity float64
	// given is the flag that set the capacity, or nil.
	given *history.Capacity
	// isTested is set if that flag is about this workload alone, and so stands for the result of a load test.
	isTested bool
}

func (m *metric) isCPU() bool { return m.usage.Resource == v1alpha1.ResourceCPU }

// isNative reports whether the metric is CPU or memory from the resource metrics API.
func (m *metric) isNative() bool {
	resource, _ := m.spec.SourceResource()
	return resource != ""
}

// inTargetUnit converts cores or bytes. The result is 0 if that takes a request, and there is none.
func (m *metric) inTargetUnit(amount float64) float64 {
	switch {
	case !m.usage.IsRelative:
		return amount
	case m.request == 0:
		return 0
	}
	return wholeRequest * amount / m.request
}

// ownRequest returns a pod's request in the unit of the target, or 0 if that is not known.
func (m *metric) ownRequest() float64 {
	if m.usage.IsRelative {
		return wholeRequest
	}
	return m.request
}

// target returns the target in the unit of the load, or 0 if the metric has none.
func (m *metric) target() float64 {
	target, _ := v1alpha1.ParsePositiveDecimal(m.spec.TargetText()) // the autoscaler is valid
	return target
}

// format writes a level of the metric as its target is written.
func (m *metric) format(level float64) string {
	if m.usage.IsRelative {
		return human.Exact(math.Floor(level+1e-9)) + "%"
	}
	return human.Rounded(level)
}

// formatCPU is like format, with a unit for an amount of cores.
func (m *metric) formatCPU(level float64) string {
	if m.usage.IsRelative {
		return human.Exact(math.Round(level)) + "%"
	}
	return human.Cores(level)
}

func newMetric(s v1alpha1.MetricSpec, profile *v1alpha1.MetricProfile, of *pods) metric {
	m := metric{spec: s, profile: profile, usage: history.UsageOf(&s, profile)}
	if m.usage.Resource != "" {
		m.request = of.request(spec.PodRequest(&s, profile))
	}
	return m
}

// ceiling returns what a saturated pod shows of the metric in the unit of its target, or 0. use may be nil.
func (m *metric) ceiling(of *pods, use map[string]ceiling.Use) float64 {
	if !m.isCPU() {
		return 0
	}
	return m.inTargetUnit(of.ceiling(m.usage.Container, use))
}

func (an *analysis) ceiling(m *metric) float64 { return m.ceiling(an.pods, containerUse(an.recorded)) }

func (an *analysis) readMetrics() {
	for i, s := range an.autoscaler.effective.Spec.Metrics {
		an.metrics = append(an.metrics, newMetric(s, an.autoscaler.profiles[i], an.pods))
	}
}

// whyNoQuery completes a sentence about a metric whose history cannot be read from Prometheus, or returns "".
func whyNoQuery(m *metric) string {
	const export = "; to replay it, export its total and pass it with --load"
	switch {
	case m.isNative():
		return ""
	case m.spec.SourceType() != v1alpha1.MetricTypePrometheus:
		return "comes from a metrics adapter, which keeps no history" + export
	case m.profile != nil && m.profile.Spec.Semantics == v1alpha1.SemanticsPerReplicaAverage:
		return "is an average, which depends on the replicas that ran" + export
	}
	return ""
}

// setCapacities applies --capacity, and returns an error for a value that fits no metric.
func (an *analysis) setCapacities() error {
	capacities := make([]history.MetricCapacity, len(an.metrics))
	for i, m := range an.metrics {
		capacities[i].Name = m.spec.Name
		if m.isCPU() { // memory targets are left alone, so a share does not apply to them
			capacities[i].Usage, capacities[i].Request = m.usage, m.request
		}
	}
	err := an.Capacities.Apply(capacities)
	for i, c := range capacities {
		m := &an.metrics[i]
		if c.Given != nil && !an.isSingle {
			an.assume("With several autoscalers, --capacity can only make the advice more cautious. To state the result of a load test, name one autoscaler.")
			if c.Load > m.ownRequest() {
				continue
			}
		}
		m.capacity, m.given, m.isTested = c.Load, c.Given, c.Given != nil && an.isSingle
	}
	return err
}

// withChartProfile returns a Resource metric as the same metric from the chart's MetricProfile.
func withChartProfile(m v1alpha1.MetricSpec) v1alpha1.MetricSpec {
	m.MetricProfileRef, m.TargetPerReplica = history.UsageOf(&m, nil).ChartProfile(), m.TargetText()
	m.Resource = nil
	if m.Type != "" {
		m.Type = v1alpha1.MetricTypePrometheus
	}
	return m
}
