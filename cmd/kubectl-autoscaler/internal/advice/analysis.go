package advice

import (
	"context"
	"fmt"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/internal/ceiling"
	"example.com/platform/autoscale-operator/replay/tune"
)

// analysis is the work on one autoscaler.
type analysis struct {
	// analyzer is a copy, so that its options can be adapted to the workload.
	analyzer
	autoscaler *autoscaler
	pods       *pods
	metrics    []metric
	// recorded is what Prometheus knows about the pods. It is empty for a file.
	recorded *history.Pods
	// cpu is nil if the history is too short for findings. plateau is nil unless one was found.
	cpu     *cpuUse
	plateau *plateau
	// workload is the input of the search.
	workload              tune.Workload
	assumptions, warnings []string
	// result is filled in as far as the analysis gets.
	result *result.Workload
	// period is that of the history, if there is one.
	period result.Period
}

// run gathers the findings, and then the advice if the autoscaler can be replayed. An error leaves the findings in place.
func (an *analysis) run(ctx context.Context) (err error) {
	if an.pods, err = an.readPods(ctx, an.autoscaler); err != nil {
		return err
	}
	an.readMetrics()
	unusedCapacity := an.setCapacities()
	obstacle := an.whyNoReplay()
	if unusedCapacity != nil && obstacle == nil && an.isSingle {
		return unusedCapacity
	}
	if err := an.readHistory(ctx, obstacle == nil); outcomeAfter(err) == result.TooLittleHistory {
		obstacle = err
	} else if err != nil {
		return err
	}
	an.describePod()
	if obstacle != nil {
		an.find(an.recordedCounts())
		return obstacle
	}
	return an.replay(ctx)
}

// replay continues with an autoscaler whose load has been read.
func (an *analysis) replay(ctx context.Context) error {
	an.describeWorkload()
	tuner, err := tune.New(ctx, &an.workload, an.Search)
	if err != nil {
		return err
	}
	if an.workload.Recorded != nil {
		an.find(*an.workload.Recorded)
	} else {
		an.find(tuner.Replayed())
	}
	// For a file, it takes the first replay to find a plateau.
	if an.plateau != nil {
		for i := range an.metrics {
			an.workload.Metrics[i] = an.describeMetric(&an.metrics[i])
		}
		if tuner, err = tune.New(ctx, &an.workload, an.Search); err != nil {
			return err
		}
	}
	return an.advise(ctx, tuner)
}

// advise searches better settings and a lower minimum, unless there is a reason not to trust the replay.
func (an *analysis) advise(ctx context.Context, tuner *tune.Tuner) error {
	today := tuner.Today()
	an.period = result.Period{From: today.Earlier.From, To: today.Later.To}
	tooShort := tooLittleHistory("The load is known for %s, and a result needs %s.", formatDays(today.Known), formatDays(tune.MinHistory))
	if today.Known < minFindingHistory {
		return tooShort
	}
	if err := an.checkReplay(tuner.Compare()); err != nil {
		return err
	}
	if today.Known < tune.MinHistory {
		an.postponeMinimum()
		return tooShort
	}
	found, err := tuner.Search(ctx)
	if err != nil {
		return err
	}
	an.noteAssumptions(found)
	an.noteDoubts(found)
	an.noteImplausibleInput(found)
	advised := &found.Today
	if own := ownChoice(found); own.Verdict == tune.Change {
		advised = &own.Outcome
	}
	if err := an.propose(ctx, found, advised); err != nil {
		return err
	}
	if err := an.proposeMinimum(ctx, tuner, found, advised); err != nil {
		return err
	}
	if an.result.Replay, err = an.describe(ctx, found); err != nil {
		return err
	}
	an.result.Outcome, an.result.Reason = outcomeOf(an.result, ownChoice(found).Verdict, an.Search.MaxShortage)
	return nil
}

// describeWorkload completes the input of the search, which already has the loads.
func (an *analysis) describeWorkload() {
	w := &an.workload
	w.AutoScaler, w.HPA = an.autoscaler.effective.DeepCopy(), an.autoscaler.hpa
	for i := range an.metrics {
		m := &an.metrics[i]
		profile := m.profile
		if an.needsProfileForForecast(m) {
			w.AutoScaler.Spec.Metrics[i], profile = withChartProfile(m.spec), an.ChartProfiles[m.usage.ChartProfile()]
		}
		w.Profiles = append(w.Profiles, profile)
		w.Metrics = append(w.Metrics, an.describeMetric(m))
	}
	w.KeepWindow, w.ReadyAfter = an.autoscaler.hasOwnWindow(), an.timeUntilReady()
	if an.Source.Prometheus != "" {
		w.Recorded, w.Unevenness, w.Understated = new(an.recordedCounts()), unevenness(an.recorded), an.understated()
	}
	share, pods := an.pods.maxUnavailable()
	if w.MaxUnavailable = pods; share > ceiling.DefaultReserve && an.Search.Reserve == nil {
		an.Search.Reserve = &share
	}
}

func (an *analysis) describeMetric(m *metric) tune.Metric {
	described := tune.Metric{Load: m.load, Capacity: m.capacity}
	if !m.isCPU() {
		return described
	}
	described.Request, described.Ceiling, described.IsTested = m.request, an.ceiling(m), m.isTested
	if an.plateau != nil && an.cpu.metric != nil && an.cpu.metric.usage == m.usage {
		described.Plateau = an.plateau.level
	}
	if !m.isTested && !hasManyThreads(an.recorded, m.usage.Container) {
		described.Core = m.inTargetUnit(1)
	}
	switch {
	case len(throttledContainers(an.recorded)) > 0:
		described.Hold = tune.BoundThrottled
	case !an.knowsPods() && (!m.isTested || m.ownRequest() == 0):
		described.Hold = tune.BoundUnknownPods
	}
	return described
}

// needsProfileForForecast reports whether a metric gets a forecast only as the chart's MetricProfile. Both forms
// scale alike, unless a forecast is already configured and has no effect today.
func (an *analysis) needsProfileForForecast(m *metric) bool {
	lacksTotal := m.usage.IsRelative && an.pods.hasPodLevelRequest(string(v1alpha1.ResourceCPU))
	return m.spec.Resource != nil && m.isCPU() && !lacksTotal && an.autoscaler.effective.ForecastMode() != v1alpha1.ForecastScale
}

func (an *analysis) timeUntilReady() time.Duration {
	if an.ReadyAfter != nil {
		an.assume("New pods are ready after %s, as --ready-after says.", human.Duration(*an.ReadyAfter))
		return *an.ReadyAfter
	}
	if median, known := an.pods.readyAfter(); known {
		an.assume("New pods take as long to become ready as the running ones did (the median). Pass --ready-after if they often wait for a node.")
		return median
	}
	an.assume("New pods are ready after %s, because no running pod shows how long that takes. Pass --ready-after to correct it.", human.Duration(defaultReadyAfter))
	return defaultReadyAfter
}

func (an *analysis) assume(format string, args ...any) {
	an.assumptions = appendOnce(an.assumptions, fmt.Sprintf(format, args...))
}

func (an *analysis) warn(format string, args ...any) {
	an.warnings = appendOnce(an.warnings, fmt.Sprintf(format, args...))
}

func appendOnce(texts []string, text string) []string {
	if slices.Contains(texts, text) {
		return texts
	}
	return append(texts, text)
}
