package main

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/scaling/simulate"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

const (
	// capacity is the load that one replica can bear: its target and the default tolerance.
	capacity = 1.1
	// learning is how long a load is played before it counts. Forecasts need the days before.
	learning = 7 * 24 * time.Hour
)

// run is how the loads are played.
type run struct {
	// readyAfter is the time that a pod needs to become ready.
	readyAfter time.Duration
	// failing is the share of queries that fail.
	failing float64
}

// play plays a load to all autoscalers.
func (r run) play(ctx context.Context, load *loads.Load, all []autoscaler) ([]simulate.Summary, error) {
	counted := min(learning, load.Step*time.Duration(len(load.Values)/2))
	to := &recorder{from: load.Start.Add(counted), summaries: make([]simulate.Summary, len(all))}
	return to.summaries, r.simulate(ctx, load, all, to)
}

func (r run) simulate(ctx context.Context, load *loads.Load, all []autoscaler, to simulate.Recorder) error {
	players := make([]simulate.Autoscaler, len(all))
	for i, a := range all {
		var err error
		if players[i], err = a.new(r.readyAfter); err != nil {
			return fmt.Errorf("%s: %w", a.name, err)
		}
	}
	return simulate.Run(ctx, simulate.Options{
		Start: load.Start, Replicas: max(minReplicas, int32(load.Values[0]+1)), ReadyAfter: r.readyAfter,
		Capacities: []simulate.Capacity{{PerReplica: capacity}}, Faults: simulate.Faults{Failing: r.failing},
	}, &source{Load: load}, players, to)
}

// equal plays a load to the HPA with the highest target that is short of capacity for no longer than
// another autoscaler, or to that with the lowest target if none is.
func (r run) equal(ctx context.Context, load *loads.Load, short time.Duration) (*simulate.Summary, error) {
	const precision = 0.005
	var best, last *simulate.Summary
	for low, high := 0.2, 1.2; high-low > precision; {
		target := (low + high) / 2
		results, err := r.play(ctx, load, []autoscaler{{"HPA", func(time.Duration) (simulate.Autoscaler, error) { return kubernetes(target) }}})
		if err != nil {
			return nil, err
		}
		if last = &results[0]; last.Under <= short {
			low, best = target, last
		} else {
			high = target
		}
	}
	return cmp.Or(best, last), nil
}

// source feeds a load into a simulation.
type source struct {
	*loads.Load
	now int
}

// At is the load at a time.
func (s *source) At(at time.Time, load []simulate.Load) (over bool, err error) {
	s.now = int(at.Sub(s.Start) / s.Step)
	if s.now >= len(s.Values) {
		return true, nil
	}
	load[0] = simulate.Load{Value: s.Values[s.now]}
	return false, nil
}

// Next is the time of the next value.
func (s *source) Next() (time.Time, bool) { return s.Start.Add(time.Duration(s.now+1) * s.Step), true }

// recorder sums up what happens from a time on.
type recorder struct {
	from      time.Time
	summaries []simulate.Summary
}

// Moment implements simulate.Recorder.
func (*recorder) Moment(*simulate.Moment) {}

// Step counts a step.
func (r *recorder) Step(step *simulate.Step) error {
	if !step.At.Before(r.from) {
		r.summaries[step.Of].Add(step)
	}
	return nil
}
