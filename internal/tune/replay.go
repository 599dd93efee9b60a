package tune

import (
	"context"
	"math"
	"time"

	"example.com/platform/autoscale-operator/scaling/simulate"
	"example.com/platform/autoscale-operator/scaling/simulate/hpa"
)

// kind is a kind of autoscaler.
type kind int

const (
	kindAutoScaler kind = iota
	kindHPA
)

// replayer replays the history of one workload with any settings.
type replayer struct {
	workload *Workload
	space    space
	history  history
}

func newReplayer(w *Workload) (*replayer, error) {
	if err := w.validate(); err != nil {
		return nil, err
	}
	s, err := newSpace(w)
	if err != nil {
		return nil, err
	}
	return &replayer{workload: w, space: s, history: newHistory(w, s.capacities)}, nil
}

func (r *replayer) todayKind() kind {
	if r.workload.HPA != nil {
		return kindHPA
	}
	return kindAutoScaler
}

// replay simulates the whole history.
func (r *replayer) replay(ctx context.Context, of kind, s Settings) (*timeline, error) {
	autoscaler, err := r.autoscaler(of, s)
	if err != nil {
		return nil, err
	}
	return r.run(ctx, autoscaler, s, r.history.length())
}

// replayEarlier simulates the earlier days for the search.
func (r *replayer) replayEarlier(ctx context.Context, of kind, s Settings) (spans, error) {
	autoscaler, err := r.autoscaler(of, s)
	if err != nil {
		return nil, err
	}
	if of == kindAutoScaler { // the windows of an HPA do not end on the minute
		autoscaler = skipRepeats(autoscaler, r.history.step)
	}
	t, err := r.run(ctx, autoscaler, s, r.history.split)
	return t.spans, err
}

func (r *replayer) run(ctx context.Context, autoscaler simulate.Autoscaler, s Settings, length time.Duration) (*timeline, error) {
	source := r.history.source(length)
	t := newTimeline(r.history.step, source.rows)
	o := simulate.Options{Start: r.history.start, Capacities: r.space.capacities, Replicas: r.firstCount(s), ReadyAfter: r.workload.ReadyAfter}
	return t, simulate.Run(ctx, o, source, []simulate.Autoscaler{autoscaler}, t)
}

func (r *replayer) autoscaler(of kind, s Settings) (simulate.Autoscaler, error) {
	w := r.workload
	inOrder := make([]int, len(w.Metrics))
	for i := range inOrder {
		inOrder[i] = i
	}
	// The model of the HPA cannot scale to zero or follow a schedule, as a ScaledObject does. The policy without
	// a forecast stands in for it then.
	if of == kindAutoScaler || s.MinReplicas == 0 || len(w.AutoScaler.Spec.Schedules) > 0 {
		policy := simulate.NewPolicy(Apply(w.AutoScaler, r.space.today, s), w.Profiles, inOrder)
		if s.Forecast {
			policy.Forecast(w.ReadyAfter)
		}
		return policy, nil
	}
	metrics := make([]hpa.Metric, len(w.Metrics))
	for i := range metrics {
		metrics[i] = hpa.Metric{Name: w.AutoScaler.Spec.Metrics[i].Name, Target: quantity(r.space.today.Targets[i])}
	}
	today := hpa.Spec(r.space.today.MinReplicas, r.space.maxReplicas, metrics)
	today.Behavior = w.HPA.Behavior
	model, err := hpa.New(ApplyToHPA(today, r.space.today, s))
	if err != nil {
		return nil, err
	}
	return simulate.NewKubernetes(model, s.MinReplicas, r.space.maxReplicas, inOrder), nil
}

// firstCount is the count that the settings ask for at the first load, so that no replay starts with a shortage
// or a surplus that its settings did not cause.
func (r *replayer) firstCount(s Settings) int32 {
	count := float64(max(1, s.MinReplicas))
	for i, loads := range r.history.loads {
		if len(loads) == 0 {
			continue
		}
		if load, known := r.space.capacities[i].Load(&loads[0]); known {
			count = max(count, math.Ceil(load/s.Targets[i]))
		}
	}
	return int32(min(count, float64(r.space.maxReplicas)))
}

func (r *replayer) outcome(s Settings, t *timeline) Outcome {
	earlier, later := t.split(r.history.split)
	return Outcome{Settings: s, Earlier: earlier.figures(0), Later: later.figures(0)}
}

// clipping takes the replay of today's settings for what really ran.
func (r *replayer) clipping(today *timeline) Clipping {
	const nearlyAll = 0.95
	c := Clipping{AtMaxReplicas: today.atMaxReplicas}
	for _, s := range today.spans {
		for i := range r.workload.Metrics {
			limit := r.workload.Metrics[i].Limit
			load, known := r.space.capacities[i].Load(&r.history.loads[i][s.from/r.history.step])
			if known && limit > 0 && s.ready > 0 && load >= nearlyAll*limit*float64(s.ready) {
				c.AtLimit += s.length
				break
			}
		}
	}
	return c
}
