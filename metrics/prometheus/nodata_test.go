package prometheus_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/metrics/prometheus"
)

func TestNoDataMessage(t *testing.T) {
	perTarget := query("q")
	perTarget.Series = prometheus.SeriesLabels{Namespace: "namespace", Target: "deployment"}
	perPod := query("q")
	perPod.PodLabel = "pod"

	for name, q := range map[string]prometheus.MetricQuery{"a total": query("q"), "PerTarget": perTarget, "perPod": perPod} {
		t.Run("names the labels and then the range before any onEmpty for "+name, func(t *testing.T) {
			server := newServer(t)
			server.Empty()

			got := newClient(t, server.URL()).Sample(t.Context(), q)

			assertInvalid(t, got, prometheus.ReasonNoData, "no series")
			firstAdvice, _, _ := strings.Cut(got.Message, "onEmpty")
			assert.Regexp(t, "check .*labels.* range of any rate", firstAdvice)
		})
	}
}
