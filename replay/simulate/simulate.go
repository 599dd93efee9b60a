// Package simulate plays a load to autoscalers, in simulated time: the policy that the
// operator runs, and Kubernetes' own HPA. Each has a Deployment of its own, whose pods
// become ready some time after they were asked for, and decides once in its interval. Every
// decision is a Step. The replicas are compared with the load in Moments, which are the same
// for all autoscalers.
package simulate

import (
	"context"
	"math"
	"time"
)

// Autoscaler decides how many replicas there are.
type Autoscaler interface {
	// Interval is the time between two decisions. It is read after each decision.
	Interval() time.Duration
	// Decide is called once in that time. Its count is written.
	Decide(at time.Time, current, ready int32, load []Load) (Decision, error)
}

// Load is what was recorded of one metric for one moment: always that of the whole
// service, whatever the metric's semantics are.
type Load struct {
	// Value is the load, or a backlog's length. It may be no load at all, as NaN.
	Value float64
	// Arrivals is, for a backlog, how many items arrive per second.
	Arrivals float64
	// Absent means that nothing was recorded for that time.
	Absent bool
	// Failed means that the autoscaler's query had no answer.
	Failed bool
}

// Decision is a replica count with its explanation.
type Decision struct {
	// Recommended is the raw demand, Desired that after bounds and windows.
	Recommended, Desired int32
	// Replicas is the count to write.
	Replicas int32
	// Rule is what kept Replicas from being Recommended; empty where nothing did.
	Rule string
	// Min and Max are the bounds at that time, which schedules may have moved.
	Min, Max int32
	// Schedules are those in force.
	Schedules []string
	// Invalid has, for each metric, why its sample is not valid; empty where it is.
	Invalid []string
	// NoUsableMetric means that all samples are invalid, so Recommended is meaningless.
	NoUsableMetric bool
}

// Step is one decision of one autoscaler, and the state until its next one.
type Step struct {
	Decision
	// Of is the autoscaler's index.
	Of int
	At time.Time
	// For is how long the step lasts.
	For time.Duration
	// Before is the count that the decision saw, Ready how many are ready after it.
	Before, Ready int32
	// Load is what was recorded, by metric. The next step overwrites it.
	Load []Load
	// Needed is the count that the load requires, ignoring bounds. Known is false if the load is unknown.
	Needed int32
	Known  bool
	Provision
}

// Moment is a time in which nothing changes: neither the load nor any replicas.
type Moment struct {
	At  time.Time
	For time.Duration
	// Load is what was recorded, and Ready the ready replicas of each autoscaler. The next
	// moment overwrites them.
	Load  []Load
	Ready []int32
	// Replicas is the count that each autoscaler has asked for. The next moment overwrites it too.
	Replicas []int32
	// Needed is the fractional count that the load requires. Known is false if the load is unknown.
	Needed float64
	Known  bool
}

// Whole is Needed in whole replicas.
func (m *Moment) Whole() int32 {
	const noise = 1e-9 // of a division: 3.0000000004 is 3
	return int32(math.Ceil(m.Needed * (1 - noise)))
}

// Short is how many whole replicas an autoscaler is missing.
func (m *Moment) Short(of int) int32 {
	if !m.Known {
		return 0
	}
	return max(0, m.Whole()-m.Ready[of])
}

// Source supplies the load of each metric for increasing times.
type Source interface {
	// At fills in the load; over means that the recording has ended.
	At(at time.Time, load []Load) (over bool, err error)
	// Next is when the load changes after that time; ok is false where it never does.
	Next() (at time.Time, ok bool)
}

// Recorder receives moments and steps as they end, so a step follows its moments.
type Recorder interface {
	Moment(m *Moment)
	Step(s *Step) error
}

// Options of a simulation.
type Options struct {
	// Start is the time of the first decisions.
	Start time.Time
	// Capacities has one entry per metric and applies to all autoscalers.
	Capacities []Capacity
	// Replicas is the count at the beginning, all of them ready.
	Replicas int32
	// ReadyAfter is the time from when a pod is asked for until it is ready.
	ReadyAfter time.Duration
	Faults     Faults
}

// workload is a Deployment with its autoscaler.
type workload struct {
	Autoscaler
	pods pods
	view view
	next time.Time
	// last is its newest step, which lasts until the next.
	last    Step
	started bool
}

// Run plays the whole recording.
func Run(ctx context.Context, o Options, source Source, autoscalers []Autoscaler, to Recorder) error {
	s := simulation{Options: o, source: source, recorder: to, load: make([]Load, len(o.Capacities)), seen: make([]Load, len(o.Capacities))}
	for _, a := range autoscalers {
		s.workloads = append(s.workloads, &workload{Autoscaler: a, pods: newPods(o.Replicas, o.ReadyAfter), view: newView(o.Capacities), next: o.Start})
	}
	s.moment.Ready, s.moment.Replicas = make([]int32, len(autoscalers)), make([]int32, len(autoscalers))
	for n := 0; ; n++ {
		if n%1024 == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
		over, err := s.tick()
		if err != nil || over {
			return err
		}
	}
}

type simulation struct {
	Options
	source    Source
	recorder  Recorder
	workloads []*workload
	// load is what was recorded, seen what an autoscaler is given of it.
	load, seen []Load
	// moment is the one that lasts until the next tick.
	moment  Moment
	started bool
}

// tick goes on to the next time at which anything changes.
func (s *simulation) tick() (over bool, err error) {
	now := s.next()
	if over, err = s.source.At(now, s.load); err != nil {
		return false, err
	}
	s.endMoment(now)
	for _, w := range s.workloads {
		if !w.started || !over && !w.next.Equal(now) {
			continue
		}
		w.last.For = now.Sub(w.last.At)
		if err := s.recorder.Step(&w.last); err != nil {
			return false, err
		}
	}
	if over {
		return true, nil
	}
	return false, s.startMoment(now)
}

// next is when an autoscaler decides, pods become ready, or the load changes.
func (s *simulation) next() time.Time {
	now := s.workloads[0].next
	sooner := func(at time.Time) {
		if at.Before(now) {
			now = at
		}
	}
	for _, w := range s.workloads {
		sooner(w.next)
		if at, ok := w.pods.next(); ok {
			sooner(at)
		}
	}
	if at, ok := s.source.Next(); ok && s.started {
		sooner(at)
	}
	return now
}

func (s *simulation) endMoment(now time.Time) {
	if !s.started {
		return
	}
	s.moment.For = now.Sub(s.moment.At)
	for _, w := range s.workloads {
		w.last.measure(&s.moment, w.last.Of, w.last.Replicas)
	}
	s.recorder.Moment(&s.moment)
}

// startMoment starts a moment and runs the decisions that are due.
func (s *simulation) startMoment(now time.Time) error {
	m := &s.moment
	s.started, m.At, m.Load = true, now, append(m.Load[:0], s.load...)
	m.Needed, m.Known = needed(s.Capacities, s.load)
	for i, w := range s.workloads {
		if w.next.Equal(now) {
			if err := s.decide(i, w, now); err != nil {
				return err
			}
		}
		m.Ready[i], m.Replicas[i] = w.pods.ready(now), w.pods.replicas
		w.view.record(now, s.load, m.Ready[i])
	}
	return nil
}

func (s *simulation) decide(i int, w *workload, now time.Time) error {
	ready, before := w.pods.ready(now), w.pods.replicas
	s.Faults.apply(now, w.view.see(now, s.load, ready), w.view.previous, s.seen)
	decision, err := w.Decide(now, before, ready, s.seen)
	if err != nil {
		return err
	}
	w.pods.scale(now, decision.Replicas)
	w.last = Step{
		Decision: decision, Of: i, At: now, Before: before, Ready: w.pods.ready(now), Load: append(w.last.Load[:0], s.load...),
		Needed: s.moment.Whole(), Known: s.moment.Known,
	}
	w.started, w.next = true, now.Add(w.Interval())
	return nil
}
