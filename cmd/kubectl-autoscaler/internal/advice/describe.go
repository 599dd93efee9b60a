package advice

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/tune"
)

// minAddedSaving is the share of an HPA's best replica-hours that an AutoScaler has to save to be shown.
const minAddedSaving = 0.01

// describe turns the result of the search into that of the command.
func (an *analysis) describe(ctx context.Context, found *tune.Result) (*result.Replay, error) {
	r := &result.Replay{
		Training: result.Period(found.Earlier), Test: result.Period(found.Later),
		CoresPerReplica:   an.pods.cores(),
		ReadyAfterSeconds: an.workload.ReadyAfter.Seconds(),
		Capacity:          an.assumedCapacity(found),
	}
	today, own := found.Today.Settings, ownChoice(found)
	r.Current = an.option(found, &found.Today)
	r.Candidates = candidates(own, found.HPA == nil)
	var err error
	if r.Recommended, err = an.chosenOption(found, own, an.ownManifest); err != nil {
		return nil, err
	}
	if own.Verdict == tune.Change {
		if r.Recommended.Excerpt, err = an.excerpt(today, own.Settings); err != nil {
			return nil, err
		}
	}
	if an.autoScalerAdds(found) {
		r.Candidates = append(r.Candidates, candidates(&found.AutoScaler, true)...)
		draft := func(today, chosen tune.Settings) (string, error) { return an.draftManifest(ctx, today, chosen) }
		if r.AutoScaler, err = an.chosenOption(found, &found.AutoScaler, draft); err != nil {
			return nil, err
		}
	}
	if r.BestOverall().Settings.Forecast && slices.ContainsFunc(an.metrics, func(m metric) bool { return an.needsProfileForForecast(&m) }) {
		an.assume("%s", ForecastPrerequisite)
	}
	r.WorstDay = worstDay(found, r)
	r.Assumptions, r.Warnings = an.assumptions, an.warnings
	return r, nil
}

// assumedCapacity names the loads of a pod above which the replay counts a shortage.
func (an *analysis) assumedCapacity(found *tune.Result) string {
	var loads []string
	for i, m := range an.metrics {
		if a := &found.Assumptions[i]; !math.IsInf(a.ShortAbove, 1) {
			loads = append(loads, m.spec.Name+"="+m.format(max(a.Capacity, a.ShortAbove)))
		}
	}
	return strings.Join(loads, " and ")
}

// ownChoice returns the best settings for the kind of autoscaler that exists.
func ownChoice(found *tune.Result) *tune.Choice {
	if found.HPA != nil {
		return found.HPA
	}
	return &found.AutoScaler
}

// autoScalerAdds reports whether an AutoScaler improves on the best HPA. Like every choice, it goes by the earlier
// days.
func (an *analysis) autoScalerAdds(found *tune.Result) bool {
	if found.HPA == nil || !isNew(&found.AutoScaler) {
		return false
	}
	return found.HPA.Verdict == tune.OverBudget || found.AutoScaler.Earlier.Saving(found.HPA.Earlier) >= minAddedSaving
}

func isNew(c *tune.Choice) bool { return c.Verdict == tune.Change || c.Verdict == tune.Unconfirmed }

// chosenOption returns nil if the choice has today's settings.
func (an *analysis) chosenOption(found *tune.Result, c *tune.Choice, manifest func(today, chosen tune.Settings) (string, error)) (*result.Option, error) {
	if !isNew(c) {
		return nil, nil
	}
	o, today := an.option(found, &c.Outcome), found.Today.Settings
	o.Outcome, o.Changes = result.Outcome(c.Verdict), changes(an.settings(today, today), o.Settings)
	var err error
	if c.Verdict == tune.Change {
		an.noteRaisedMinimum(today, &c.Outcome)
		o.Manifest, err = manifest(today, c.Settings)
	}
	return &o, err
}

func (an *analysis) option(found *tune.Result, o *tune.Outcome) result.Option {
	cores, utilization := an.pods.cores(), an.utilizationAtCapacity(found)
	figures := func(f tune.Figures) result.Figures {
		return result.Figures{
			ReplicaHours: f.ReplicaHours, Replicas: f.MeanReplicas(), Cores: f.MeanReplicas() * cores,
			ShortMinutes: f.Shortage.Minutes(), ShortMinutesPerDay: f.ShortagePerDay().Minutes(),
			PeakUtilization: f.Peak * utilization, ChangesPerDay: f.ChangesPerDay(),
		}
	}
	return result.Option{Settings: an.settings(found.Today.Settings, o.Settings), Training: figures(o.Earlier), Test: figures(o.Later), Week: figures(o.Week)}
}

// utilizationAtCapacity returns the mean utilization of pods that can just handle their load. It is 100 unless a single
// CPU metric is the load.
func (an *analysis) utilizationAtCapacity(found *tune.Result) float64 {
	i := slices.IndexFunc(an.metrics, isLoad)
	m := &an.metrics[i]
	request := m.inTargetUnit(m.request)
	if m.usage.IsRelative {
		request = wholeRequest
	}
	if !m.isCPU() || request == 0 || slices.ContainsFunc(an.metrics[i+1:], isLoad) {
		return wholeRequest
	}
	return wholeRequest * found.Assumptions[i].ShortAbove / request
}

// settings writes the targets as a manifest would have them.
func (an *analysis) settings(today, chosen tune.Settings) result.Settings {
	s := result.Settings{MinReplicas: chosen.MinReplicas, ScaleDownWindowSeconds: int32(chosen.ScaleDownWindow.Seconds()), Forecast: chosen.Forecast}
	for i, m := range tune.Apply(an.workload.AutoScaler, today, chosen).Spec.Metrics {
		value := m.TargetText()
		if an.metrics[i].usage.IsRelative {
			value += "%"
		}
		s.Targets = append(s.Targets, result.Target{Metric: m.Name, Value: value})
	}
	return s
}

func changes(from, to result.Settings) []string {
	var all []string
	for i, target := range to.Targets {
		if target != from.Targets[i] {
			all = append(all, fmt.Sprintf("%s target %s -> %s", target.Metric, from.Targets[i].Value, target.Value))
		}
	}
	if to.MinReplicas != from.MinReplicas {
		all = append(all, fmt.Sprintf("minimum %d -> %d", from.MinReplicas, to.MinReplicas))
	}
	if to.ScaleDownWindowSeconds != from.ScaleDownWindowSeconds {
		all = append(all, fmt.Sprintf("window %s -> %s", human.Seconds(from.ScaleDownWindowSeconds), human.Seconds(to.ScaleDownWindowSeconds)))
	}
	switch {
	case to.Forecast && !from.Forecast:
		all = append(all, "forecast on")
	case from.Forecast && !to.Forecast:
		all = append(all, "forecast off")
	}
	return all
}

func candidates(c *tune.Choice, isAutoScaler bool) []result.Candidate {
	all := make([]result.Candidate, len(c.Candidates))
	for i, tried := range c.Candidates {
		all[i] = result.Candidate{AutoScaler: isAutoScaler, ReplicaHours: tried.Earlier.ReplicaHours, ShortMinutes: tried.Earlier.Shortage.Minutes()}
	}
	return all
}

// worstDay has a series for each of the options that are shown.
func worstDay(found *tune.Result, r *result.Replay) *result.Day {
	from := &found.WorstDay
	d := &result.Day{Start: from.Start, StepSeconds: int32(from.Step.Seconds()), Current: from.Today, Needed: make([]float32, len(from.Needed))}
	for i, needed := range from.Needed {
		d.Needed[i] = float32(math.Round(100*needed) / 100)
		if math.IsNaN(needed) {
			d.Needed[i] = -1
		}
	}
	if r.Recommended != nil {
		d.Recommended = from.AutoScaler
		if found.HPA != nil {
			d.Recommended = from.HPA
		}
	}
	if r.AutoScaler != nil {
		d.AutoScaler = from.AutoScaler
	}
	return d
}
