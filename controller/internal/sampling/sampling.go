// Package sampling turns an AutoScaler's metrics into samples.
//
//	profiles.go   finds a MetricProfile and builds its queries
//	sourceof.go   does the same for every other type of metric
//	sources.go    subscribes to the queries
//	samples.go    reads the newest samples
//	pods.go       joins them with the workload's pods
//	readiness.go  finds out which pods are Ready
//	inspect.go    lists the pods when it matters why the others are not
package sampling

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/memo"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// Reader has the sources of samples and pods.
type Reader struct {
	// Client reads from the cache.
	Client client.Client
	// Live reads from the API server.
	Live       client.Reader
	Prometheus Sampler[prometheus.MetricQuery]
	// Sources sample the metrics that have no MetricProfile.
	Sources     []Source
	MetricsAPIs v1alpha1.MetricsAPIs
	// Pods may be nil, which is like lacking the permission to watch them.
	Pods        PodSource
	Validations *Validations
}

// State is what a process remembers about an AutoScaler's samples.
type State struct {
	sampled  [scaling.MaxMetrics]arrival
	selector memo.Of[memo.Version, labels.Selector]
	// queries has an entry for each metric.
	queries []memo.Of[queryInputs, profileQueries]
	// inspected is set if the last evaluation called Inspect, and revision is kept for as long.
	inspected bool
	revision  *memo.Of[revisionKey, *workload.Revision]
	// podsSeen is when a metric of pods last found any.
	podsSeen time.Time
}

// Input is what is known of a metric apart from its sample.
type Input struct {
	// Profile is nil for another source, and if it does not exist.
	Profile *v1alpha1.MetricProfile
	// Pods are the workload's, with the request that the metric needs, for a metric of pods.
	Pods []scaling.Pod
	// UsesTotal is set if a profile's total stands in for its query per pod, because pods may not be watched.
	UsesTotal bool
	// NoHistory says why a forecast cannot use the metric. It is empty if it can.
	NoHistory string

	request scaling.PodRequest
	// unusable is an invalid sample if the metric's source cannot be used.
	unusable scaling.Sample
}

// Request says what to sample.
type Request struct {
	Now        time.Time
	AutoScaler *v1alpha1.AutoScaler
	Target     *target.Target
	Policy     *scaling.Policy
}

// Result is what the metrics and the pods say.
type Result struct {
	// Inputs, Samples and Past have an entry for each metric. Past is its load on previous days.
	Inputs        []Input
	Samples, Past []scaling.Sample
	// Awaiting means that a metric has yet to get its first sample.
	Awaiting bool
	// MayOverstate means that a demand may be too high, because its metric does not show the newest Ready pods yet.
	MayOverstate bool
	// Newest is when the newest sample arrived, or zero if none did.
	Newest time.Time
	Readiness
	// Pods are all of the workload's, if the AutoScaler spares busy ones. PodsUnknown says why they could not be listed.
	Pods        []scaling.Pod
	PodsUnknown string
	// Again is the time after which the next sample is overdue.
	Again time.Duration

	// hadPods is set if a metric has found pods lately. The workload's status may still count those that are gone.
	hadPods bool
}

// reading is a Result in the making.
type reading struct {
	Request
	Result
	state *State
	// selector selects the workload's pods. It is nil if they are unknown or not needed.
	selector labels.Selector
}

// FindSources looks up the source of each metric, and also returns their profiles.
func (r *Reader) FindSources(ctx context.Context, a *v1alpha1.AutoScaler) ([]Input, []*v1alpha1.MetricProfile, error) {
	inputs, profiles := make([]Input, len(a.Spec.Metrics)), make([]*v1alpha1.MetricProfile, len(a.Spec.Metrics))
	for i := range inputs {
		m, in := &a.Spec.Metrics[i], &inputs[i]
		if m.SourceType() == v1alpha1.MetricTypePrometheus {
			var err error
			if in.Profile, in.unusable, err = r.profile(ctx, a, m.MetricProfileRef); err != nil {
				return nil, nil, err
			}
		} else {
			in.unusable = r.checkMetricsAPI(m)
		}
		if m.IsBusyOnly() && in.unusable.Reason == "" && in.Profile != nil && in.Profile.Spec.PerPod == nil {
			in.unusable = invalid(v1alpha1.ReasonParametersInvalid, spec.NotPerPodMessage(in.Profile))
		}
		profiles[i], in.request = in.Profile, spec.PodRequest(m, in.Profile)
	}
	return inputs, profiles, nil
}

// Read subscribes to the metrics and returns their newest samples, without waiting for the network. A metric that
// cannot be queried has an invalid sample and does not stop the others.
func (r *Reader) Read(ctx context.Context, s *State, request Request, inputs []Input) Result {
	e := &reading{Request: request, state: s}
	e.Inputs, e.Samples, e.Past = inputs, make([]scaling.Sample, len(inputs)), make([]scaling.Sample, len(inputs))
	e.Ready = request.Target.Ready
	for i := range inputs {
		e.Samples[i] = inputs[i].unusable
	}
	podProblems := r.gatherPods(ctx, e)
	e.notePods()
	e.findAvailability()
	if !s.inspected {
		s.revision = nil
	}
	s.inspected = false
	e.Newest = r.readSamples(e)
	e.setPodProblems(podProblems)
	return e.Result
}

// NeedsFix reports whether a sample is missing until somebody changes an object.
func NeedsFix(s scaling.Sample) bool {
	switch s.Reason {
	case v1alpha1.ReasonProfileNotFound, v1alpha1.ReasonProfileForbidden, v1alpha1.ReasonProfileInvalid, v1alpha1.ReasonParametersInvalid,
		v1alpha1.ReasonMetricsAPIDisabled, v1alpha1.ReasonInvalidSelector, v1alpha1.ReasonMissingRequest, v1alpha1.ReasonContainerNotFound,
		v1alpha1.ReasonInvalidSpec:
		return true
	}
	return false
}

func invalid(reason, message string) scaling.Sample {
	return scaling.Sample{Validity: scaling.Invalid, Reason: reason, Message: message}
}
