package controller

import (
	"cmp"
	"context"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/prometheus"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// metricInput is what is known of a metric apart from its sample.
type metricInput struct {
	// profile is nil for another source, and if it does not exist.
	profile *v1alpha1.MetricProfile
	// pods are the workload's, with the request that the metric needs, for a metric of pods.
	pods    []scaling.Pod
	request scaling.PodRequest
	// usesTotal is set if a profile's total stands in for its query per pod, because pods may not be watched.
	usesTotal bool
	// noHistory says why a forecast cannot use the metric. It is empty if it can.
	noHistory string
}

// sample subscribes to the metrics and reads their samples. A metric that cannot be queried has an
// invalid sample and does not stop the others.
func (r *Reconciler) sample(ctx context.Context, e *evaluation) (bool, error) {
	if e.stopped() {
		r.unsubscribe(nameOf(e.autoScaler))
		e.state.memory = e.state.memory.Stopped(e.now)
		e.detectContention()
		return true, nil
	}
	e.noteManualWake()
	profiles, err := r.findSources(ctx, e)
	if err != nil {
		return true, err
	}
	if e.policy, e.schedule, err = spec.Policy(e.autoScaler, profiles, e.now); err != nil {
		return true, err
	}
	e.policy.MinReplicas = min(e.policy.MinReplicas, r.Limits.MaxReplicas)
	e.policy.MaxReplicas = min(e.policy.MaxReplicas, r.Limits.MaxReplicas)
	podProblems := r.gatherPods(ctx, e)
	newest := r.readSamples(e)
	e.setPodProblems(podProblems)
	if e.mustWait() {
		// After a restart the stored status is still true.
		stored := &e.autoScaler.Status
		e.unchanged = stored.LastDecision != nil && stored.ObservedGeneration == e.autoScaler.Generation && stored.TargetUID == e.target.uid
		return true, nil
	}
	r.Telemetry.observeSamples(e, profiles, newest)
	return false, nil
}

// findSources returns the profile of each metric, and gives an invalid sample to those whose source
// cannot be used.
func (r *Reconciler) findSources(ctx context.Context, e *evaluation) ([]*v1alpha1.MetricProfile, error) {
	metrics := e.autoScaler.Spec.Metrics
	profiles := make([]*v1alpha1.MetricProfile, len(metrics))
	e.inputs, e.samples, e.past = make([]metricInput, len(metrics)), make([]scaling.Sample, len(metrics)), make([]scaling.Sample, len(metrics))
	for i := range metrics {
		m, in := &metrics[i], &e.inputs[i]
		if m.SourceType() == v1alpha1.MetricTypePrometheus {
			var err error
			if in.profile, e.samples[i], err = r.profile(ctx, e.autoScaler, m.MetricProfileRef); err != nil {
				return nil, err
			}
		} else {
			e.samples[i] = r.checkMetricsAPI(m)
		}
		if m.IsBusyOnly() && e.samples[i].Reason == "" && in.profile != nil && in.profile.Spec.PerPod == nil {
			e.samples[i] = invalid(v1alpha1.ReasonParametersInvalid, spec.NotPerPodMessage(in.profile))
		}
		profiles[i] = in.profile
		in.request = spec.PodRequest(m, in.profile)
	}
	return profiles, nil
}

// gatherPods finds the pods for each metric of pods. It returns an invalid sample for each metric whose
// pods are unknown.
func (r *Reconciler) gatherPods(ctx context.Context, e *evaluation) map[int]scaling.Sample {
	problems, needed := map[int]scaling.Sample{}, r.findReadiness(ctx, e)
	for i := range e.inputs {
		in := &e.inputs[i]
		if e.policy.Metrics[i].PerPod == nil || e.samples[i].Reason != "" || e.lacksPods(i) {
			continue
		}
		needed = true
		var problem scaling.Sample
		switch in.pods, problem = r.findPods(ctx, e, in.request); {
		case problem.Reason == v1alpha1.ReasonPodsForbidden && in.profile != nil:
			in.usesTotal = true
		case e.target.selector == nil:
			e.samples[i] = problem // nothing can be queried
		case problem.Reason != "":
			problems[i] = problem
		}
	}
	if findsBusyPods := r.findBusyPods(ctx, e); !needed && !findsBusyPods {
		r.releasePods(nameOf(e.autoScaler))
	}
	return problems
}

// setPodProblems replaces the samples that are of no use without the pods. Their queries go on meanwhile,
// so that the first sample and the first list of pods are awaited together.
func (e *evaluation) setPodProblems(problems map[int]scaling.Sample) {
	for i, problem := range problems {
		e.samples[i] = problem
		if problem.Reason == v1alpha1.ReasonAwaitingSamples {
			e.awaiting, e.requeueAfter = true, min(e.requeueAfter, conflictDelay)
		}
	}
}

// readSamples reads the newest sample of each metric that can be queried, and returns when the newest of
// all arrived. The next evaluation comes with the next sample, or by itself if that is overdue.
func (r *Reconciler) readSamples(e *evaluation) time.Time {
	var profiles subscription[prometheus.MetricQuery]
	var others []int
	for i := range e.inputs {
		switch {
		case e.samples[i].Reason != "":
		case e.lacksPods(i):
			e.samples[i] = scaling.Sample{Validity: scaling.Valid} // no pods, no load
		case e.inputs[i].profile != nil:
			e.samples[i] = e.addProfileQueries(&profiles, i)
		default:
			others = append(others, i)
		}
	}
	newest, longest := profiles.read(r.Sampler, e), profiles.timeout
	for _, source := range r.sources() {
		arrived, timeout := source.read(e, others)
		newest, longest = slices.MaxFunc([]time.Time{newest, arrived}, time.Time.Compare), max(longest, timeout)
	}
	e.requeueAfter = min(e.requeueAfter, e.policy.PollInterval) + longest
	return newest
}

// maxFirstSampleWait is how long a first sample may hold up the decision. After that its metric counts as
// invalid, so that a minimum, a fallback and the wake of an idle workload still apply, and the status says so.
const maxFirstSampleWait = 2 * time.Minute

// mustWait reports whether a metric is awaited without which nothing can be decided. The others may add
// replicas, and a count that another writer lowered is restored.
func (e *evaluation) mustWait() bool {
	if !e.awaiting {
		e.state.awaitingSince = time.Time{}
		return false
	}
	e.state.awaitingSince = cmp.Or(e.state.awaitingSince, e.now)
	if e.now.Sub(e.state.awaitingSince) >= maxFirstSampleWait || e.baseReplicas() != e.target.replicas {
		return false
	}
	o := e.observation(e.target.replicas)
	d, _ := scaling.Decide(&e.policy, &o, e.state.memory)
	return !e.mayWrite() || !d.Usable() || d.Replicas <= o.Current
}

// setSample sets the newest sample of a metric, or of its past load.
func (e *evaluation) setSample(metric int, past bool, s scaling.Sample) {
	if s.IsEmpty() {
		s = invalid(v1alpha1.ReasonAwaitingSamples, "waiting for the metric's first sample")
	}
	switch {
	case past:
		e.past[metric] = s
	case s.Reason == prometheus.ReasonNoData && e.policy.Metrics[metric].PerPod != nil && !e.inputs[metric].usesTotal:
		e.samples[metric] = e.explainNoData(metric, s)
	case s.Validity == scaling.Invalid:
		e.samples[metric] = s
	case s.Usage != nil:
		e.samples[metric] = e.measurePods(metric, s)
	default:
		e.samples[metric] = e.withReplicas(metric, s)
	}
}

// withReplicas adds to a sample the replicas that are missing in it or, if it does not count its pods,
// those that it was taken with.
func (e *evaluation) withReplicas(metric int, s scaling.Sample) scaling.Sample {
	if s.Replicas > 0 {
		s.Missing = max(0, e.target.replicas-s.Replicas)
	} else {
		s.WithoutPods = true
		s.Replicas, s.Ready = e.replicasAt(metric, &s)
	}
	return s
}

// replicasAt returns the workload's counts when the sample of a metric arrived. An old average is not
// one over the replicas that it has added, and neither is the unchanged value of a stale source.
func (e *evaluation) replicasAt(metric int, s *scaling.Sample) (replicas, ready int32) {
	known := &e.state.sampled[metric]
	isOld := known.at.Equal(s.At) || s.Validity != scaling.Valid && s.Value == known.value
	if known.target != e.target.uid || !isOld {
		known.count, known.ready, known.value = count{target: e.target.uid, replicas: e.target.replicas, at: s.At}, e.target.ready, s.Value
	}
	return known.replicas, known.ready
}
