package prometheus

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestRateRange(t *testing.T) {
	for query, want := range map[string]time.Duration{
		`sum(rate(a[1m])) + sum(increase(b[10m]))`: 10 * time.Minute,
		`rate(sum(a)[2m:15s])`:                     2 * time.Minute,
		`avg_over_time(connections[5m])`:           0,
		`irate(a[5m])`:                             0,
		`connections{path="rate(a[5m])"}`:          0,
		`rate(a)`:                                  0,
	} {
		assert.Equal(t, want, RateRange(query), query)
	}
}
