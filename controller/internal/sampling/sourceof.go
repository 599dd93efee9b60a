package sampling

import (
	"fmt"
	"slices"
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// Source samples metrics that have no MetricProfile. [SourceOf] implements it.
type Source interface {
	serves(m *v1alpha1.MetricSpec) bool
	// read samples those of the metrics that the source serves. It returns when the newest sample arrived, and how
	// long a query may take.
	read(e *reading, metrics []int) (newest time.Time, timeout time.Duration)
	unsubscribe(id prometheus.Subscriber)
}

// SourceOf is all that the controller needs to know about some types of metrics.
type SourceOf[Query any] struct {
	Types   []v1alpha1.MetricType
	Sampler Sampler[Query]
	// QueryFor returns an error if the metric is invalid. podSelector is empty if the workload has none.
	QueryFor func(namespace, podSelector string, m *v1alpha1.MetricSpec) (Query, error)
	// Timeout is the deadline of a query.
	Timeout time.Duration
}

func (s *SourceOf[Query]) serves(m *v1alpha1.MetricSpec) bool {
	return slices.Contains(s.Types, m.SourceType())
}

func (s *SourceOf[Query]) read(e *reading, metrics []int) (newest time.Time, timeout time.Duration) {
	var wanted subscription[Query]
	for _, i := range metrics {
		if s.serves(&e.AutoScaler.Spec.Metrics[i]) {
			e.Samples[i] = s.addQuery(&wanted, e, i)
		}
	}
	return wanted.read(s.Sampler, e), wanted.timeout
}

// addQuery returns an invalid sample if the metric has no query.
func (s *SourceOf[Query]) addQuery(to *subscription[Query], e *reading, i int) scaling.Sample {
	e.Inputs[i].NoHistory = spec.NoHistoryInAPI
	var podSelector string
	if e.selector != nil {
		podSelector = e.selector.String()
	}
	q, err := s.QueryFor(e.AutoScaler.Namespace, podSelector, &e.AutoScaler.Spec.Metrics[i])
	if err != nil {
		return invalid(v1alpha1.ReasonInvalidSpec, err.Error())
	}
	to.add(q, use{metric: i}, s.Timeout)
	return scaling.Sample{}
}

func (s *SourceOf[Query]) unsubscribe(id prometheus.Subscriber) { s.Sampler.Unsubscribe(id) }

// checkMetricsAPI returns an invalid sample if the platform does not offer a metric's API.
func (r *Reader) checkMetricsAPI(m *v1alpha1.MetricSpec) scaling.Sample {
	if key := r.MetricsAPIs.MissingFor(m.SourceType()); key != "" {
		return invalid(v1alpha1.ReasonMetricsAPIDisabled, spec.DisabledMessage(m.SourceType(), key))
	}
	if !slices.ContainsFunc(r.Sources, func(s Source) bool { return s.serves(m) }) {
		return invalid(v1alpha1.ReasonMetricsAPIDisabled, fmt.Sprintf("this operator has no source for metrics of type %s", m.SourceType()))
	}
	return scaling.Sample{}
}
