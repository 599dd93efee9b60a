package sampling

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// echoSampler takes each query for its own value.
type echoSampler struct {
	queries []float64
	arrived time.Time
}

func (s *echoSampler) Subscribe(_ prometheus.Subscriber, _ time.Duration, queries []float64) {
	s.queries = queries
}

func (s *echoSampler) Unsubscribe(prometheus.Subscriber) { s.queries = nil }

func (s *echoSampler) Samples(prometheus.Subscriber, time.Time) (samples []scaling.Sample, newest time.Time, ready bool) {
	for _, value := range s.queries {
		samples = append(samples, scaling.Sample{Validity: scaling.Valid, Value: value, Replicas: 1})
	}
	return samples, s.arrived, true
}

func TestSources(t *testing.T) {
	queryFor := func(_, _ string, m *v1alpha1.MetricSpec) (float64, error) {
		if m.Name == "" {
			return 0, errors.New("name: is missing")
		}
		return float64(len(m.Name)), nil
	}
	objects, externals := &echoSampler{arrived: noon}, &echoSampler{arrived: noon.Add(-time.Second)}
	r := &Reader{MetricsAPIs: v1alpha1.MetricsAPIs{Custom: true, External: true}, Sources: []Source{
		&SourceOf[float64]{Types: []v1alpha1.MetricType{v1alpha1.MetricTypeObject}, Sampler: objects, QueryFor: queryFor, Timeout: time.Minute},
		&SourceOf[float64]{Types: []v1alpha1.MetricType{v1alpha1.MetricTypeExternal}, Sampler: externals, QueryFor: queryFor, Timeout: time.Second},
	}}
	sampled := func(t *testing.T, metrics ...v1alpha1.MetricSpec) (Result, time.Time) {
		t.Helper()
		a := &v1alpha1.AutoScaler{Spec: v1alpha1.AutoScalerSpec{Metrics: metrics}}
		policy := &scaling.Policy{PollInterval: 15 * time.Second, Metrics: make([]scaling.Metric, len(metrics))}
		w, err := workload.Deployment.View(builders.Deployment("production", "web", 9))
		require.NoError(t, err)
		inputs, _, err := r.FindSources(t.Context(), a)
		require.NoError(t, err)
		result := r.Read(t.Context(), &State{}, Request{Now: noon, AutoScaler: a, Policy: policy, Target: &target.Target{Object: w, Replicas: 9}}, inputs)
		return result, result.Newest
	}
	object, external := &v1alpha1.ObjectMetricSource{}, &v1alpha1.ExternalMetricSource{}

	t.Run("each sample the metrics of their types", func(t *testing.T) {
		e, newest := sampled(t, v1alpha1.MetricSpec{Name: "a", External: external}, v1alpha1.MetricSpec{Name: "bb", Object: object})
		assert.Equal(t, []float64{1, 2}, []float64{e.Samples[0].Value, e.Samples[1].Value})
		assert.Equal(t, []float64{2}, objects.queries)
		assert.Equal(t, noon, newest)
		assert.Equal(t, 75*time.Second, e.Again)
	})
	t.Run("stop for a metric that is invalid or has no source", func(t *testing.T) {
		externals.queries = []float64{1}
		e, _ := sampled(t, v1alpha1.MetricSpec{External: external}, v1alpha1.MetricSpec{Name: "a", Pods: &v1alpha1.PodsMetricSource{}})
		assert.Equal(t, v1alpha1.ReasonInvalidSpec, e.Samples[0].Reason)
		assert.Equal(t, v1alpha1.ReasonMetricsAPIDisabled, e.Samples[1].Reason)
		assert.Empty(t, externals.queries)
	})
}
