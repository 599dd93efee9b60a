package simulate

import (
	"math"
	"time"
)

// Capacity is the load of one metric that a replica can handle.
type Capacity struct {
	// PerReplica is a load; of a backlog it is in items per second.
	PerReplica float64
	// Clearance is the time in which a backlog is to be worked off; 0 for other metrics.
	Clearance time.Duration
	// EmptyIsZero treats gaps in the recording as zero load.
	EmptyIsZero bool
	// Ceiling is the load that a saturated pod shows, such as its CPU limit, or 0 if there is none. An autoscaler
	// sees at most that much for each ready pod.
	Ceiling float64
	// Delay is the age of the metric when an autoscaler sees it.
	Delay time.Duration
}

// Load is a load in the unit of PerReplica, if it is known.
func (c *Capacity) Load(l *Load) (load float64, known bool) {
	switch {
	case l.Absent:
		return 0, c.EmptyIsZero
	case !isLoad(l.Value) || !isLoad(l.Arrivals):
		return 0, false
	case c.Clearance > 0:
		return l.Arrivals + l.Value/c.Clearance.Seconds(), true
	}
	return l.Value, true
}

// isLoad is false for NaN too.
func isLoad(v float64) bool { return v >= 0 && !math.IsInf(v, 1) }

// needed returns the replicas that a load requires:
//
//	needed = max(load / PerReplica) over the metrics
//
// The result is known only if all metrics are.
func needed(capacities []Capacity, load []Load) (replicas float64, known bool) {
	for i := range capacities {
		total, ok := capacities[i].Load(&load[i])
		if !ok {
			return 0, false
		}
		replicas = max(replicas, total/capacities[i].PerReplica)
	}
	return min(replicas, math.MaxInt32), true
}

// Provision compares the replicas of an autoscaler with those that the load needed.
type Provision struct {
	// Under is the time in which ready replicas were missing, and Worst the first of the
	// worst moments of it.
	Under time.Duration
	Worst Shortfall
	// Unknown is the time in which the load was not known.
	Unknown time.Duration
	// NeededSeconds are the replica-seconds that the load needed. MissingSeconds of them were
	// not ready, and ExcessSeconds were asked for beyond them.
	NeededSeconds, MissingSeconds, ExcessSeconds float64
}

// Shortfall is a moment at which ready replicas were missing.
type Shortfall struct {
	At            time.Time
	Needed, Ready int32
}

// Missing is how many were missing.
func (s *Shortfall) Missing() int32 { return s.Needed - s.Ready }

// measure adds a moment for one autoscaler.
func (p *Provision) measure(m *Moment, of int, replicas int32) {
	if !m.Known {
		p.Unknown += m.For
		return
	}
	seconds := m.For.Seconds()
	p.NeededSeconds += m.Needed * seconds
	p.ExcessSeconds += max(0, float64(replicas)-m.Needed) * seconds
	short := m.Short(of)
	if short <= 0 {
		return
	}
	p.Under += m.For
	p.MissingSeconds += (m.Needed - float64(m.Ready[of])) * seconds
	if short > p.Worst.Missing() {
		p.Worst = Shortfall{At: m.At, Needed: m.Whole(), Ready: m.Ready[of]}
	}
}

func (p *Provision) add(next *Provision) {
	p.Under += next.Under
	p.Unknown += next.Unknown
	p.NeededSeconds += next.NeededSeconds
	p.MissingSeconds += next.MissingSeconds
	p.ExcessSeconds += next.ExcessSeconds
	if next.Worst.Missing() > p.Worst.Missing() {
		p.Worst = next.Worst
	}
}
