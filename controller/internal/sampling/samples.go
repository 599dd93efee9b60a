package sampling

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// arrival is a sample's value, with the workload's counts when it arrived.
type arrival struct {
	target          types.UID
	at              time.Time
	value           float64
	replicas, ready int32
	// mostReady is the record of Ready pods at this count, and readyGrew when it was set. Pods that flap set none.
	mostReady int32
	readyGrew time.Time
}

// averageLag is how long an average without pods may take to show the effect of a pod that has become Ready.
const averageLag = time.Minute

// readSamples reads the newest sample of each metric that can be queried, and returns when the newest of
// all arrived. The next evaluation comes with the next sample, or by itself if that is overdue.
func (r *Reader) readSamples(e *reading) time.Time {
	var profiles subscription[prometheus.MetricQuery]
	var others []int
	for i := range e.Inputs {
		switch {
		case e.Samples[i].Reason != "":
		case e.lacksPods(i):
			e.Samples[i] = scaling.Sample{Validity: scaling.Valid} // no pods, no load
		case e.Inputs[i].Profile != nil:
			e.Samples[i] = e.addProfileQueries(&profiles, i)
		default:
			others = append(others, i)
		}
	}
	newest, longest := profiles.read(r.Prometheus, e), profiles.timeout
	for _, source := range r.Sources {
		arrived, timeout := source.read(e, others)
		newest, longest = slices.MaxFunc([]time.Time{newest, arrived}, time.Time.Compare), max(longest, timeout)
	}
	e.Again = e.Policy.PollInterval + longest
	return newest
}

// setSample sets the newest sample of a metric, or of its past load.
func (e *reading) setSample(metric int, past bool, s scaling.Sample) {
	if s.IsEmpty() {
		s = invalid(v1alpha1.ReasonAwaitingSamples, "waiting for the metric's first sample")
	}
	switch {
	case past:
		e.Past[metric] = s
	case s.Reason == prometheus.ReasonNoData && e.Policy.Metrics[metric].PerPod != nil && !e.Inputs[metric].UsesTotal:
		e.Samples[metric] = e.explainNoData(metric, s)
	case s.Validity == scaling.Invalid:
		e.Samples[metric] = s
	case s.Usage != nil:
		e.Samples[metric] = e.measurePods(metric, s)
	default:
		e.Samples[metric] = e.withReplicas(metric, s)
		e.MayOverstate = e.MayOverstate || e.mayOverstate(metric)
	}
}

// withReplicas adds to a sample the replicas that are missing in it or, if it does not count its pods,
// those that it was taken with.
func (e *reading) withReplicas(metric int, s scaling.Sample) scaling.Sample {
	if s.Replicas > 0 {
		s.Missing = max(0, e.Target.Replicas-s.Replicas)
	} else {
		s.WithoutPods = true
		s.Replicas, s.Ready = e.replicasAt(metric, &s)
	}
	return s
}

// replicasAt returns the workload's counts when the sample of a metric arrived. An old average is not
// one over the replicas that it has added, and neither is the unchanged value of a stale source.
func (e *reading) replicasAt(metric int, s *scaling.Sample) (replicas, ready int32) {
	known := &e.state.sampled[metric]
	isOld := known.at.Equal(s.At) || s.Validity != scaling.Valid && s.Value == known.value
	if known.target != e.Target.UID || !isOld {
		if known.replicas != e.Target.Replicas {
			known.mostReady = known.ready
		}
		if e.Ready > known.mostReady {
			known.mostReady, known.readyGrew = e.Ready, e.Now
		}
		known.target, known.replicas, known.ready, known.at, known.value = e.Target.UID, e.Target.Replicas, e.Ready, s.At, s.Value
	}
	return known.replicas, known.ready
}

// mayOverstate reports whether a sample is an average above its target that may be from before its last Ready pod.
func (e *reading) mayOverstate(metric int) bool {
	m, s := &e.Policy.Metrics[metric], &e.Samples[metric]
	return m.GrowsWithReady(s) && e.Now.Sub(e.state.sampled[metric].readyGrew) < averageLag
}
