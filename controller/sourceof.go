package controller

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/kubemetrics"
	"example.com/platform/autoscale-operator/scaling/prometheus"
)

// Source samples metrics that have no MetricProfile. [SourceOf] implements it.
type Source interface {
	serves(m *v1alpha1.MetricSpec) bool
	// read samples those of the metrics that the source serves. It returns when the newest sample arrived, and how
	// long a query may take.
	read(e *evaluation, metrics []int) (newest time.Time, timeout time.Duration)
	unsubscribe(id prometheus.Subscriber)
}

// SourceOf is all that the controller needs to know about some types of metrics.
type SourceOf[Query any] struct {
	Types   []v1alpha1.MetricType
	Sampler SamplerOf[Query]
	// QueryFor returns an error if the metric is invalid. podSelector is empty if the workload has none.
	QueryFor func(namespace, podSelector string, m *v1alpha1.MetricSpec) (Query, error)
	// Timeout is the deadline of a query.
	Timeout time.Duration
}

// MetricsAPISource returns the source of the types that Kubernetes' metrics APIs serve.
func MetricsAPISource(sampler SamplerOf[kubemetrics.Query]) Source {
	return &SourceOf[kubemetrics.Query]{
		Types: []v1alpha1.MetricType{
			v1alpha1.MetricTypeResource, v1alpha1.MetricTypeContainerResource,
			v1alpha1.MetricTypePods, v1alpha1.MetricTypeObject, v1alpha1.MetricTypeExternal,
		},
		Sampler: sampler, QueryFor: kubemetrics.QueryFor, Timeout: kubemetrics.Timeout,
	}
}

func (r *Reconciler) sources() []Source {
	if r.KubeMetrics == nil {
		return r.Sources
	}
	return append([]Source{MetricsAPISource(r.KubeMetrics)}, r.Sources...)
}

func (s *SourceOf[Query]) serves(m *v1alpha1.MetricSpec) bool {
	return slices.Contains(s.Types, m.SourceType())
}

func (s *SourceOf[Query]) read(e *evaluation, metrics []int) (newest time.Time, timeout time.Duration) {
	var wanted subscription[Query]
	for _, i := range metrics {
		if s.serves(&e.autoScaler.Spec.Metrics[i]) {
			e.samples[i] = s.addQuery(&wanted, e, i)
		}
	}
	return wanted.read(s.Sampler, e), wanted.timeout
}

// addQuery returns an invalid sample if the metric has no query.
func (s *SourceOf[Query]) addQuery(to *subscription[Query], e *evaluation, i int) scaling.Sample {
	e.inputs[i].noHistory = noHistoryInAPI
	var podSelector string
	if e.target.selector != nil {
		podSelector = e.target.selector.String()
	}
	q, err := s.QueryFor(e.autoScaler.Namespace, podSelector, &e.autoScaler.Spec.Metrics[i])
	if err != nil {
		return invalid(v1alpha1.ReasonInvalidSpec, err.Error())
	}
	to.add(q, use{metric: i}, s.Timeout)
	return scaling.Sample{}
}

func (s *SourceOf[Query]) unsubscribe(id prometheus.Subscriber) { s.Sampler.Unsubscribe(id) }
