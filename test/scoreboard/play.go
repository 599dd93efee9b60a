package main

import (
	"context"
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

// capacity is the load that one replica can bear: its target and the default tolerance.
const capacity = 1.1

// run is how the loads are played.
type run struct {
	// readyAfter is the time that a pod needs to become ready.
	readyAfter time.Duration
	// failing is the share of queries that fail.
	failing float64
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
