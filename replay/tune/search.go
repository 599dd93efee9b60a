// Package tune finds the settings with which an autoscaler would have served a recorded load at the lowest cost.
//
// It replays the earlier days of the history with many targets, minimums and scale-down windows, with and
// without a forecast, through the operator's policy and the model of the HPA controller. The cheapest settings
// within the budget of shortage win. Only then are they replayed on the later days, so those figures are a fair
// estimate of what the settings will do next.
//
// A replay is only a model. So it has to match what really ran, CPU targets stay within what the pods have shown,
// and settings have to hold up if the pods are weaker or fewer than assumed.
//
//	history.go   which days are earlier and which are later
//	ran.go       what the pods that ran show: their levels, their idle CPU, and the load that their limit hid
//	seen.go      the most that the pods have shown, and how far settings rely on more
//	target.go    what a pod can handle, and how far a target may move
//	space.go     which settings are tried
//	replay.go    one replay of some settings
//	skip.go      faster replays
//	timeline.go  its cost and shortage
//	risk.go      its shortage if the pods are weaker or fewer than assumed
//	budget.go    how much of each is acceptable
//	choose.go    the search itself
//	minimum.go   a lower minimum
//	apply.go     settings as manifests
package tune

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"
)

// Tuner replays the history of one workload with any settings. It is deterministic and uses one core.
type Tuner struct {
	workload *Workload
	options  Options
	space    space
	history  history
	// today is the replay of today's settings.
	today *timeline
	// replayed has its counts, and ran those that were recorded, or else the same.
	replayed, ran Counts
	caution       caution
}

// New replays today's settings, and learns from the history what may be asked of a pod.
func New(ctx context.Context, w *Workload, o Options) (*Tuner, error) {
	if err := w.validate(); err != nil {
		return nil, err
	}
	s, err := newSpace(w)
	if err != nil {
		return nil, err
	}
	t := &Tuner{workload: w, options: o, space: s, history: newHistory(w, s.capacities)}
	recorded := t.recordedCPU()
	if w.Recorded != nil {
		t.ran = Counts{Replicas: t.history.within(w.Recorded.Replicas), Serving: t.history.within(w.Recorded.Serving)}
		t.restoreDemand(recorded)
	}
	if t.today, err = t.replay(ctx, t.todayKind(), s.today); err != nil {
		return nil, err
	}
	if t.replayed = t.today.counts(t.history.rows()); w.Recorded == nil {
		t.ran = t.replayed
	} else if t.believeSeen(recorded) {
		if t.today, err = t.replay(ctx, t.todayKind(), s.today); err != nil {
			return nil, err
		}
	}
	t.caution = t.newReserve()
	for i, load := range recorded {
		if load != nil {
			t.narrow(&t.space.targets[i], load)
			t.addCaution(&t.space.targets[i], load)
		}
	}
	t.space.setWindows(w)
	return t, nil
}

// Search finds the best settings for a workload.
func Search(ctx context.Context, w *Workload, o Options) (*Result, error) {
	t, err := New(ctx, w, o)
	if err != nil {
		return nil, err
	}
	return t.Search(ctx)
}

// Today returns a result without any choice.
func (t *Tuner) Today() *Result {
	result := &Result{
		Known: t.history.known, Assumptions: t.space.assumptions(), PeakLoads: t.history.peaks(t.space.capacities),
		Today: t.outcome(t.space.today, t.today), Reserve: t.caution.reserve, Hidden: t.caution.hiddenIn(t.today.spans),
	}
	result.Earlier, result.Later = t.history.periods()
	return result
}

// Search finds the best settings.
func (t *Tuner) Search(ctx context.Context) (result *Result, err error) {
	result = t.Today()
	if result.Known < MinHistory || !t.Compare().Matches() {
		result.AutoScaler = Choice{Verdict: Mismatch, Outcome: result.Today}
		if result.Known < MinHistory {
			result.AutoScaler.Verdict = TooLittleHistory
		}
		if t.todayKind() == kindHPA {
			result.HPA = new(result.AutoScaler)
		}
		return result, nil
	}
	var ours, hpa *timeline
	if t.todayKind() == kindAutoScaler || !t.options.OwnKindOnly {
		if result.AutoScaler, ours, err = t.best(ctx, kindAutoScaler); err != nil {
			return nil, err
		}
	}
	if t.todayKind() == kindHPA {
		result.HPA = &Choice{}
		if *result.HPA, hpa, err = t.best(ctx, kindHPA); err != nil {
			return nil, err
		}
	}
	result.WorstDay = t.history.worstDay(t.today, cmp.Or(ours, hpa), hpa)
	return result, nil
}

// Evaluate replays a workload's AutoScaler as it is, and splits the days as Search does.
func Evaluate(ctx context.Context, w *Workload) (Outcome, error) {
	own := *w
	own.HPA = nil
	t, err := New(ctx, &own, Options{})
	if err != nil {
		return Outcome{}, err
	}
	return t.outcome(t.space.today, t.today), nil
}

// best chooses settings on the earlier days, and then tests them on the later days.
func (t *Tuner) best(ctx context.Context, of kind) (Choice, *timeline, error) {
	earlier, later := t.today.split(t.history.split)
	b := newBudget(earlier, &t.caution, t.options.MaxShortage)
	c := newChooser(&t.space, earlier, b.forChoosing(t.space.maxReplicas), func(s Settings) (spans, error) {
		return t.replayEarlier(ctx, of, s)
	})
	if err := c.search(of == kindAutoScaler && t.space.canForecast); err != nil {
		return Choice{}, nil, err
	}
	if !c.found && of == t.todayKind() {
		return Choice{Verdict: c.verdict(), Outcome: t.outcome(c.best, t.today), Candidates: c.candidates}, t.today, nil
	}
	replay, err := t.replay(ctx, of, c.best)
	if err != nil {
		return Choice{}, nil, err
	}
	choice := Choice{Verdict: c.verdict(), Outcome: t.outcome(c.best, replay), Candidates: c.candidates}
	// The search ranked by a faster replay, so the earlier days are checked again. If today's settings were over
	// the budget, the choice promised less shortage and no saving.
	chosenEarlier, chosenLater := replay.split(t.history.split)
	isWithinBudget := b.forConfirming().fits(chosenEarlier, 0) &&
		newBudget(later, &t.caution, t.options.MaxShortage).forConfirming().fits(chosenLater, 0)
	saves := choice.Later.ReplicaHours < later.figures(0).ReplicaHours
	if choice.Verdict == Change && (!isWithinBudget || c.todayFits && !saves) {
		choice.Verdict = Unconfirmed
	}
	return choice, replay, nil
}

func (w *Workload) validate() error {
	metrics := len(w.AutoScaler.Spec.Metrics)
	switch {
	case metrics == 0:
		return errors.New("spec.metrics is empty, so there is no load to replay")
	case len(w.Metrics) != metrics || len(w.Profiles) != metrics:
		return fmt.Errorf("there are %d histories and %d profiles for %d metrics", len(w.Metrics), len(w.Profiles), metrics)
	case w.Recorded != nil && (len(w.Recorded.Replicas) != len(w.Metrics[0].Load) || len(w.Recorded.Serving) != len(w.Metrics[0].Load)):
		return errors.New("the recorded counts differ in length from the history of the first metric")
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
