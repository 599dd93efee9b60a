//go:build integration

package queries

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/metrics/prometheus"
)

func TestFC9_RecordedSeriesEndsWithItsInput(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	shared.record(t, s.namespace, rule{Record: "recorded", Expr: fmt.Sprintf(`sum by (namespace) (orders{namespace=%q})`, s.namespace)})
	load := s.query(t, `sum(recorded{namespace=$namespace})`)
	s.serve(`orders{namespace=$namespace} 40`)
	s.waitFor(t, load, hasValue(40), neverZero(t))

	s.failScrapes()

	s.waitFor(t, load, invalid(prometheus.ReasonNoData), neverZero(t))
}

// A rule over a range keeps recording after its input disappears. The recorded series still looks
// fresh, so the freshness query must check the input.
func TestFC9_FreshnessOfARecordedSeriesIsThatOfItsInput(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	shared.record(t, s.namespace, rule{Record: "recorded", Expr: fmt.Sprintf(`sum by (namespace) (max_over_time(orders{namespace=%q}[2m]))`, s.namespace)})
	plain := s.query(t, `sum(recorded{namespace=$namespace})`)
	ofRecord := s.withAgeCheck(t, plain, `time() - max(timestamp(recorded{namespace=$namespace}))`)
	ofInput := s.withAgeCheck(t, plain, `time() - max(timestamp(orders{namespace=$namespace}))`)
	ofTarget := s.withHealthCheck(t, plain)
	s.serve(`orders{namespace=$namespace} 40`)
	s.waitFor(t, ofTarget, hasValue(40))

	s.failScrapes()

	s.waitFor(t, ofTarget, scaleUpOnly(prometheus.ReasonStaleSource))
	s.waitFor(t, ofInput, scaleUpOnly(prometheus.ReasonFreshnessUnknown))
	assert.True(t, hasValue(40)(s.sample(t, plain)))
	assert.True(t, hasValue(40)(s.sample(t, ofRecord)))
}
