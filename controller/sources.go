package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/kubepods"
	"example.com/platform/autoscale-operator/scaling/prometheus"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// SamplerOf is a [Sampler] for any kind of query.
type SamplerOf[Query any] interface {
	Subscribe(id prometheus.Subscriber, interval time.Duration, queries []Query)
	Unsubscribe(id prometheus.Subscriber)
	Samples(id prometheus.Subscriber, now time.Time) (samples []scaling.Sample, newest time.Time, ready bool)
}

// PodSource knows the pods of workloads. [kubepods.Cache] documents the methods.
type PodSource interface {
	Pods(ctx context.Context, user types.NamespacedName, q kubepods.Query) ([]scaling.Pod, error)
	Release(user types.NamespacedName)
}

// PodMarker tells a ReplicaSet which pods to remove. [kubepods.Cache] documents the methods.
type PodMarker interface {
	SetMarks(ctx context.Context, namespace string, mark, restore []string) error
	RestoreAll(ctx context.Context, namespace string, q kubepods.Query) error
}

// subscription is what one evaluation asks of one source.
type subscription[Query any] struct {
	queries []Query
	uses    []use
	// timeout is the longest of the queries'.
	timeout time.Duration
}

// use is what the sample of a query is for: the present or the past load of a metric.
type use struct {
	metric int
	past   bool
}

func (s *subscription[Query]) add(q Query, u use, timeout time.Duration) {
	s.queries, s.uses, s.timeout = append(s.queries, q), append(s.uses, u), max(s.timeout, timeout)
}

// read subscribes to the queries and hands their newest samples to the evaluation. It returns when the
// newest one arrived.
func (s *subscription[Query]) read(sampler SamplerOf[Query], e *evaluation) time.Time {
	id := subscriber(nameOf(e.autoScaler))
	if len(s.queries) == 0 {
		if sampler != nil {
			sampler.Unsubscribe(id)
		}
		return time.Time{}
	}
	sampler.Subscribe(id, e.policy.PollInterval, s.queries)
	samples, newest, ready := sampler.Samples(id, e.now)
	for i, sample := range samples {
		e.setSample(s.uses[i].metric, s.uses[i].past, sample)
	}
	e.awaiting = e.awaiting || !ready
	return newest
}

// unsubscribe ends everything that is fetched or watched for an AutoScaler.
func (r *Reconciler) unsubscribe(key types.NamespacedName) {
	r.Sampler.Unsubscribe(subscriber(key))
	for _, source := range r.sources() {
		source.unsubscribe(subscriber(key))
	}
	r.releasePods(key)
}

func (r *Reconciler) releasePods(key types.NamespacedName) {
	if r.Pods != nil {
		r.Pods.Release(key)
	}
}

// addProfileQueries adds the queries of a metric with a MetricProfile. It returns an invalid sample if
// there are none.
func (e *evaluation) addProfileQueries(to *subscription[prometheus.MetricQuery], i int) scaling.Sample {
	in := &e.inputs[i]
	queries := e.profileQueries(i)
	live := queries.total
	if queries.err != nil {
		return queryError(in.profile, queries.err)
	}
	switch past := spec.PastLoadQuery(e.autoScaler, in.profile, live, e.now); {
	case e.autoScaler.Spec.Metrics[i].IsBusyOnly():
		in.noHistory = spec.NoHistoryWithoutTarget
	case len(past) == 0:
		in.noHistory = noHistoryOfAverage
	case e.totalMissesRequests(i):
		in.noHistory = noHistoryOfPodLevel
	default:
		to.add(past[0], use{metric: i, past: true}, past[0].Timeout)
	}
	if queries.perPod != nil && !in.usesTotal {
		live = *queries.perPod
	}
	to.add(live, use{metric: i}, live.Timeout)
	return scaling.Sample{}
}

// checkMetricsAPI returns an invalid sample if the platform does not offer a metric's API.
func (r *Reconciler) checkMetricsAPI(m *v1alpha1.MetricSpec) scaling.Sample {
	if key := r.MetricsAPIs.MissingFor(m.SourceType()); key != "" {
		return invalid(v1alpha1.ReasonMetricsAPIDisabled, spec.DisabledMessage(m.SourceType(), key))
	}
	if !slices.ContainsFunc(r.sources(), func(s Source) bool { return s.serves(m) }) {
		return invalid(v1alpha1.ReasonMetricsAPIDisabled, fmt.Sprintf("this operator has no source for metrics of type %s", m.SourceType()))
	}
	return scaling.Sample{}
}
