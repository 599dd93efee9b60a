// Package tune finds the settings with which an autoscaler would have served a recorded load at the lowest cost.
//
// It replays the earlier days of the history with many targets, minimums and scale-down windows, with and
// without a forecast, through the operator's policy and the model of the HPA controller. The cheapest settings
// within the budget of shortage win. Only then are they replayed on the later days, so those figures are a fair
// estimate of what the settings will do next.
//
//	history.go   which days are earlier and which are later
//	space.go     what a pod can handle, and which settings are tried
//	replay.go    one replay of some settings
//	skip.go      a faster replay for ranking
//	timeline.go  its cost and shortage
//	budget.go    how much shortage is acceptable
//	choose.go    the search itself
//	apply.go     settings as manifests
package tune

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Search finds the best settings for a workload. It is deterministic and uses one core.
func Search(ctx context.Context, w *Workload, o Options) (*Result, error) {
	r, err := newReplayer(w)
	if err != nil {
		return nil, err
	}
	result := &Result{Known: r.history.known, Assumptions: r.space.assumptions(), Today: Outcome{Settings: r.space.today}}
	if result.Known < MinHistory {
		result.AutoScaler = Choice{Verdict: TooLittleHistory, Outcome: result.Today}
		if r.todayKind() == kindHPA {
			result.HPA = new(result.AutoScaler)
		}
		return result, nil
	}
	result.Earlier, result.Later = r.history.periods()
	result.PeakLoads = r.history.peaks(r.space.capacities)

	today, err := r.replay(ctx, r.todayKind(), r.space.today)
	if err != nil {
		return nil, err
	}
	result.Today, result.Clipping = r.outcome(r.space.today, today), r.clipping(today)

	var ours, hpa *timeline
	if result.AutoScaler, ours, err = r.best(ctx, kindAutoScaler, today, o); err != nil {
		return nil, err
	}
	if r.todayKind() == kindHPA {
		result.HPA = &Choice{}
		if *result.HPA, hpa, err = r.best(ctx, kindHPA, today, o); err != nil {
			return nil, err
		}
	}
	result.WorstDay = r.history.worstDay(today, ours, hpa)
	return result, nil
}

// Evaluate replays a workload's AutoScaler as it is, and splits the days as Search does.
func Evaluate(ctx context.Context, w *Workload) (Outcome, error) {
	r, err := newReplayer(w)
	if err != nil {
		return Outcome{}, err
	}
	t, err := r.replay(ctx, kindAutoScaler, r.space.today)
	if err != nil {
		return Outcome{}, err
	}
	return r.outcome(r.space.today, t), nil
}

// best chooses settings on the earlier days, and then tests them on the later days.
func (r *replayer) best(ctx context.Context, of kind, today *timeline, o Options) (Choice, *timeline, error) {
	earlier, later := today.split(r.history.split)
	c := newChooser(&r.space, earlier, newBudget(earlier, r.space.maxReplicas, o), func(s Settings) (spans, error) {
		return r.replayEarlier(ctx, of, s)
	})
	if err := c.search(of == kindAutoScaler && r.space.canForecast); err != nil {
		return Choice{}, nil, err
	}
	t, err := r.replay(ctx, of, c.best)
	if err != nil {
		return Choice{}, nil, err
	}
	choice := Choice{Verdict: c.verdict(), Outcome: r.outcome(c.best, t), Candidates: c.candidates}
	if choice.Verdict == Change && !confirms(choice.Later, later.figures(0), c.todayFits, o) {
		choice.Verdict = Unconfirmed
	}
	return choice, t, nil
}

func (w *Workload) validate() error {
	metrics := len(w.AutoScaler.Spec.Metrics)
	switch {
	case metrics == 0:
		return errors.New("spec.metrics is empty, so there is no load to replay")
	case len(w.Metrics) != metrics || len(w.Profiles) != metrics:
		return fmt.Errorf("there are %d histories and %d profiles for %d metrics", len(w.Metrics), len(w.Profiles), metrics)
	case w.Step < time.Second:
		return fmt.Errorf("the history has a step of %s; it must be at least 1s", w.Step)
	}
	for i := range w.Metrics {
		if len(w.Metrics[i].Load) != len(w.Metrics[0].Load) {
			return fmt.Errorf("the history of metric %q differs in length from that of the first metric", w.AutoScaler.Spec.Metrics[i].Name)
		}
	}
	return nil
}
