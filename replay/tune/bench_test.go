package tune_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/replay/tune"
)

// twoWeeks is a noisy service on CPU with a value every minute, which an HPA scales every 15 seconds.
func twoWeeks() *tune.Workload {
	w := onProfile(workload(curve, 0), cpuProfile)
	w.AutoScaler.Spec.PollIntervalSeconds = v1alpha1.DefaultPollIntervalSeconds
	w.HPA, w.Step = &tune.HPA{}, time.Minute
	w.Metrics[0].Load = record(noisy(withJob, 0.15), 14*day, w.Step)
	return w
}

// BenchmarkSearch finds the best HPA and the best AutoScaler for 14 days of one workload.
func BenchmarkSearch(b *testing.B) {
	w := twoWeeks()
	b.ReportAllocs()
	for b.Loop() {
		result := search(b, w, tune.Options{})
		b.ReportMetric(float64(len(result.AutoScaler.Candidates)+len(result.HPA.Candidates)), "candidates")
	}
}

// BenchmarkEvaluate is one replay of 14 days with a forecast.
func BenchmarkEvaluate(b *testing.B) {
	w := twoWeeks()
	w.AutoScaler.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastScale}
	b.ReportAllocs()
	for b.Loop() {
		_, err := tune.Evaluate(b.Context(), w)
		require.NoError(b, err)
	}
}
