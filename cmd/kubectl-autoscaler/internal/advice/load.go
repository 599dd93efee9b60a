package advice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history/series"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/tune"
)

const (
	// finestStep is how often an autoscaler looks at its metrics by default.
	finestStep = v1alpha1.DefaultPollIntervalSeconds * time.Second
	// MaxHistory bounds the memory, because the load of a workload is held as a whole.
	MaxHistory = 400 * day
)

// ErrTooMuchHistory means that the history is longer than MaxHistory.
var ErrTooMuchHistory = fmt.Errorf("the history is longer than %s; choose a part of it with --from and --to", formatDays(MaxHistory))

// readHistory reads what ran, and the load of each metric if it is to be replayed.
func (an *analysis) readHistory(ctx context.Context, withLoad bool) (err error) {
	select {
	case an.querySlots <- struct{}{}:
		defer func() { <-an.querySlots }()
	case <-ctx.Done():
		return ctx.Err()
	}
	an.Source.Warn = func(text string) { an.warn("%s", asSentence(text)) }
	if an.recorded, err = an.Source.ReadPods(ctx, an.subject()); err != nil || !withLoad {
		return err
	}
	return an.readLoad(ctx)
}

func (an *analysis) readLoad(ctx context.Context) (err error) {
	load, err := an.Source.Open(ctx, an.subject())
	if errors.Is(err, series.ErrEmptyRange) && an.Source.Prometheus != "" {
		return tooLittleHistory("Prometheus has no history: %v.", err)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, load.Close()) }()

	w := &an.workload
	w.Start, w.Step = load.Start(), max(load.Interval(), finestStep)
	loads, err := tune.Record(ctx, boundedSource{load, w.Start.Add(MaxHistory)}, len(an.metrics), w.Start, w.Step)
	if err != nil {
		return err
	}
	for i := range an.metrics {
		raiseFirstRates(loads[i], w.Step, load.RateRange(i))
		if m := &an.metrics[i]; an.readsAmount(m) {
			for row := range loads[i] {
				loads[i][row].Value = m.inTargetUnit(loads[i][row].Value)
			}
		}
		an.metrics[i].load = loads[i]
	}
	return nil
}

// raiseFirstRates raises the first values of the history, and those after each gap, to the first one whose range is
// full of samples. Until then a rate climbs from almost nothing, and a replay would take that for a jump of the load.
// After a gap they are raised no higher than the load before it, which would turn a real ramp into a jump.
func raiseFirstRates(loads []simulate.Load, step, rateRange time.Duration) {
	rows := int((rateRange + step - 1) / step)
	beforeGap := math.Inf(1)
	for first := 0; first+rows < len(loads); first++ {
		if first > 0 && !loads[first-1].Absent {
			if loads[first].Absent { // the last rates before a gap are too low as well
				beforeGap = slices.MaxFunc(loads[max(0, first-1-rows):first], func(a, b simulate.Load) int { return cmp.Compare(a.Value, b.Value) }).Value
			}
			continue
		}
		climb := loads[first : first+rows+1]
		if slices.ContainsFunc(climb, func(l simulate.Load) bool { return l.Absent }) {
			continue
		}
		for row := range rows {
			if full := min(climb[rows].Value, beforeGap); climb[row].Value < full {
				climb[row].Value = full
			}
		}
	}
}

// readsAmount reports whether a utilization is read in cores or bytes, and then divided by today's request. That
// stays right if the request has changed during the history, and also works for pod-level requests. The request has
// to be that of running pods, because the usage includes injected sidecars.
func (an *analysis) readsAmount(m *metric) bool {
	return an.Source.Prometheus != "" && m.isNative() && m.usage.IsRelative && an.pods.areRunning
}

// subject returns an AutoScaler whose metrics have the units in which the history is read.
func (an *analysis) subject() *history.Subject {
	s := &history.Subject{
		AutoScaler: an.autoscaler.effective.DeepCopy(), ChartProfiles: an.ChartProfiles, LacksNamespace: an.autoscaler.GetNamespace() == "",
		Pods: an.recorded,
	}
	s.AutoScaler.Spec.Metrics = nil
	for i := range an.metrics {
		m := &an.metrics[i]
		spec := m.spec.DeepCopy()
		if an.readsAmount(m) {
			*spec.SourceTarget() = v1alpha1.MetricTarget{Type: v1alpha1.TargetAverageValue}
		}
		if m.usage.Resource != "" && an.pods.hasPodLevelRequest(string(m.usage.Resource)) {
			s.PodLevelRequests = append(s.PodLevelRequests, m.usage.Resource)
		}
		s.AutoScaler.Spec.Metrics = append(s.AutoScaler.Spec.Metrics, *spec)
		s.Profiles = append(s.Profiles, m.profile)
	}
	return s
}

// boundedSource fails if a recording goes on beyond a time.
type boundedSource struct {
	simulate.Source
	end time.Time
}

// At implements simulate.Source.
func (s boundedSource) At(at time.Time, load []simulate.Load) (over bool, err error) {
	if over, err = s.Source.At(at, load); err == nil && !over && at.After(s.end) {
		return false, ErrTooMuchHistory
	}
	return over, err
}
