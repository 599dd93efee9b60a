package spec

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
)

// Trace explains a decision in the status.
func Trace(p *scaling.Policy, schedule Schedule, o *scaling.Observation, d *scaling.Decision) *v1alpha1.DecisionTrace {
	t := &v1alpha1.DecisionTrace{
		Time:        metav1.NewTime(o.Now),
		Current:     o.Current,
		MinReplicas: p.MinReplicas,
		MaxReplicas: p.MaxReplicas,
		Schedules:   schedule.Names,
		Result:      d.Replicas,
		Rule:        d.Rule,
	}
	for name, freeze := range freezes {
		if freeze == p.Freeze {
			t.Freeze = string(name)
		}
	}
	for i := range p.Metrics {
		m := &d.Metrics[i]
		t.Metrics = append(t.Metrics, v1alpha1.MetricTrace{
			Name: p.Metrics[i].Name, Validity: m.Validity.String(), Reason: m.Reason,
			Raw: m.Raw, Tolerated: m.Tolerated, Bounded: m.Bounded, Stabilized: m.Stabilized, Limited: m.Limited,
			Forecast: m.Forecast, Rule: m.Rule,
		})
		if i >= len(o.Samples) {
			continue
		}
		sample, validity := &o.Samples[i], m.Validity
		t.Metrics[i].Failing = sample.Failing
		if p.Metrics[i].Semantics == scaling.NoLoad {
			describeBusyOnly(&t.Metrics[i], sample)
			continue
		}
		if o.Current == 0 && p.Metrics[i].Activation == nil { // there are no pods to measure
			sample, validity = &scaling.Sample{}, scaling.Invalid
		}
		describeSample(&t.Metrics[i], &p.Metrics[i], sample, validity, o.Current)
	}
	return t
}
