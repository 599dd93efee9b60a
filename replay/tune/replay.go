package tune

import (
	"context"
	"math"
	"time"

	"example.com/platform/autoscale-operator/replay/simulate"
)

// kind is a kind of autoscaler.
type kind int

const (
	kindAutoScaler kind = iota
	kindHPA
)

func (t *Tuner) todayKind() kind {
	if t.workload.HPA != nil {
		return kindHPA
	}
	return kindAutoScaler
}

// replay simulates the whole history.
func (t *Tuner) replay(ctx context.Context, of kind, s Settings) (*timeline, error) {
	autoscaler, err := t.autoscaler(of, s)
	if err != nil {
		return nil, err
	}
	return t.run(ctx, autoscaler, s, t.history.length())
}

// replayEarlier simulates the earlier days for the search.
func (t *Tuner) replayEarlier(ctx context.Context, of kind, s Settings) (spans, error) {
	autoscaler, err := t.autoscaler(of, s)
	if err != nil {
		return nil, err
	}
	if of == kindAutoScaler { // the windows of an HPA do not end on the minute
		autoscaler = skipRepeats(autoscaler, t.history.step, t.space.capacities)
	}
	replay, err := t.run(ctx, autoscaler, s, t.history.split)
	return replay.spans, err
}

func (t *Tuner) run(ctx context.Context, autoscaler simulate.Autoscaler, s Settings, length time.Duration) (*timeline, error) {
	source := t.history.source(length)
	replay := newTimeline(t.history.step, source.rows)
	replay.minimum, replay.surcharge = s.MinReplicas, t.space.surcharge(s)
	o := simulate.Options{Start: t.history.start, Capacities: t.space.capacities, Replicas: t.firstCount(s), ReadyAfter: t.workload.ReadyAfter}
	return replay, simulate.Run(ctx, o, source, []simulate.Autoscaler{skipRest(autoscaler, t.history.step, t.space.capacities)}, replay)
}

func (t *Tuner) autoscaler(of kind, s Settings) (simulate.Autoscaler, error) {
	w := t.workload
	inOrder := make([]int, len(w.Metrics))
	for i := range inOrder {
		inOrder[i] = i
	}
	a := Apply(w.AutoScaler, t.space.today, s)
	if of == kindHPA && HPACanModel(a) {
		return ModelHPA(a, withWindow(w.HPA.Behavior, t.space.today, s), inOrder)
	}
	policy := simulate.NewPolicy(a, w.Profiles, inOrder)
	if s.Forecast {
		policy.Forecast(w.ReadyAfter)
	}
	return policy, nil
}

// firstCount is the count that the settings ask for at the first load, so that no replay starts with a shortage
// or a surplus that its settings did not cause.
func (t *Tuner) firstCount(s Settings) int32 {
	count := float64(max(1, s.MinReplicas))
	for i, loads := range t.history.loads {
		if len(loads) == 0 {
			continue
		}
		if load, known := t.space.capacities[i].Load(&loads[0]); known {
			count = max(count, math.Ceil(load/s.Targets[i]))
		}
	}
	return int32(min(count, float64(t.space.maxReplicas)))
}

func (t *Tuner) outcome(s Settings, replay *timeline) Outcome {
	earlier, later := replay.split(t.history.split)
	_, lastWeek := replay.split(t.history.length() - week)
	return Outcome{Settings: s, Earlier: earlier.figures(0), Later: later.figures(0), Week: lastWeek.figures(0)}
}
