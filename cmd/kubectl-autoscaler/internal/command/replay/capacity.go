package replay

import (
	"cmp"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/tune"
	"example.com/platform/autoscale-operator/spec"
)

// resolveCapacities returns each metric's capacity per replica. The default is the target plus the tolerance.
func (s *scenario) resolveCapacities(flag history.Capacities) ([]simulate.Capacity, error) {
	policy, _, err := spec.Policy(s.autoscaler, s.profiles, time.Unix(0, 0))
	if err != nil {
		return nil, err
	}
	given := make([]history.MetricCapacity, len(s.Metrics))
	for i, m := range s.Metrics {
		given[i] = history.MetricCapacity{Name: policy.Metrics[i].Name, Usage: s.usage(i), Request: m.CPURequest}
	}
	if err := flag.Apply(given); err != nil {
		return nil, err
	}
	capacities := make([]simulate.Capacity, len(given))
	for i := range capacities {
		m := &policy.Metrics[i]
		capacities[i] = simulate.Capacity{
			PerReplica:  cmp.Or(given[i].Load, m.TargetPerReplica*(1+max(tune.DefaultTolerance, m.Behavior.ToleranceUp))),
			Clearance:   m.Clearance,
			EmptyIsZero: s.profiles[i] != nil && s.profiles[i].Spec.OnEmpty == v1alpha1.EmptyZero,
		}
		if given[i].Usage.Resource == v1alpha1.ResourceCPU {
			capacities[i] = capacities[i].OfCPU(s.Metrics[i].Ceiling)
		}
	}
	return capacities, nil
}

func (s *scenario) usage(metric int) history.Usage {
	return history.UsageOf(&s.autoscaler.Spec.Metrics[metric], s.profiles[metric])
}
