package effect

import (
	"math"
	"time"

	"example.com/platform/autoscale-operator/scaling"
)

// A metric is not falling if it stays within sameLoad while the pods grow by significantGrowth.
const sameLoad, significantGrowth = 0.05, 1.15

// plateau is a time in which a metric's load per pod stays the same.
type plateau struct {
	load float64
	// pods is the number at its start, and grown the time since which there are significantly more.
	pods  int32
	grown time.Time
	// confirmed is set once that has lasted, and no replica is still to come. Saturated pods look the same until then.
	confirmed bool
}

// observe returns the plateau that a load above the target continues or starts.
func (p plateau) observe(load float64, pods int32, now time.Time) plateau {
	switch {
	case p.pods == 0 || math.Abs(load-p.load) > sameLoad*p.load:
		return plateau{load: load, pods: pods}
	case float64(pods) < significantGrowth*float64(p.pods):
		p.grown, p.confirmed = time.Time{}, false
	case p.grown.IsZero():
		p.grown = now
	}
	return p
}

// hasLoadPerPod reports whether a metric measures a pod's load. A total is not expected to fall.
func hasLoadPerPod(m scaling.Metric) bool {
	return m.PerPod != nil && m.Semantics != scaling.NoLoad || m.Semantics == scaling.PerReplicaAverage
}

// observePlateaus records whether added replicas lower the metrics.
func (s *State) observePlateaus(in *Input) {
	for i := range in.Metrics.Samples {
		m, sample := &in.Policy.Metrics[i], &in.Metrics.Samples[i]
		if in.Decision.Metrics[i].Validity == scaling.Invalid {
			continue
		}
		load, pods := m.PerReplica(sample, in.Target.Replicas), in.Target.Ready
		if sample.Pods != nil {
			_, pods = sample.Pods.Average()
		}
		isSettling := sample.Pods != nil && sample.Pods.IsSettling()
		if !hasLoadPerPod(*m) || isSettling || load <= m.TargetPerReplica*(1+m.Behavior.ToleranceUp) {
			s.plateaus[i] = plateau{}
			continue
		}
		next := s.plateaus[i].observe(load, min(pods, in.Target.Replicas), in.Now)
		if isNew := next.load != s.plateaus[i].load; isNew {
			next.pods = in.Target.Replicas // Pods that only replace others, as in a rollout, are no added replicas.
		}
		hasLasted := !next.grown.IsZero() && in.Now.Sub(next.grown) >= patience
		next.confirmed = next.confirmed || hasLasted && pods >= in.Target.Replicas
		s.plateaus[i] = next
	}
}
