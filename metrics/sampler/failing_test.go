package sampler

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/scaling"
)

func TestFailing(t *testing.T) {
	for name, tc := range map[string]struct {
		reasons []string
		want    string
	}{
		"ignores a single failure": {[]string{"", "Timeout"}, ""},
		"names a repeated failure": {[]string{"", "Timeout", "Unreachable"}, "Unreachable"},
		"ends with a valid sample": {[]string{"", "Timeout", "Timeout", ""}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			m, now := metric[int, int, int]{poll: &poll[int, int, int]{}, usableFor: time.Minute}, time.Now()
			for _, reason := range tc.reasons {
				sample := scaling.Sample{Reason: reason}
				if reason == "" {
					sample.Validity = scaling.Valid
				}
				m.update(sample, now)
			}
			got, _ := m.current(now)
			assert.Equal(t, scaling.Valid, got.Validity)
			assert.Equal(t, tc.want, got.Failing)
		})
	}
}

func TestOutdated(t *testing.T) {
	web, neighbor := request{name: "web"}, request{name: "neighbor"}
	for name, tc := range map[string]struct {
		server map[request]behavior
		after  time.Duration
		want   bool
	}{
		"is not set while the server responds": {nil, 3 * interval, false},
		"is not set for a slow response":       {map[request]behavior{web: {takes: timeout}}, interval + timeout/2, false},
		"is set after a single failure":        {map[request]behavior{web: {fails: true}}, interval, true},
		"is set while no request may be sent":  {map[request]behavior{neighbor: {fails: true, retryAfter: time.Minute}}, 3 * interval, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				healthy := func(request) behavior { return behavior{} }
				e := startEnv(t, noJitter, healthy)
				isOutdated := func() bool {
					samples, _, _ := e.Samples(web.subscriber(), time.Now())
					require.Equal(t, scaling.Valid, samples[0].Validity)
					return samples[0].Outdated
				}
				e.subscribe(web)
				pass(time.Second)
				e.locked(func() { e.respond = func(r request) behavior { return tc.server[r] } })
				e.subscribe(neighbor)
				pass(tc.after)
				assert.Equal(t, tc.want, isOutdated())

				e.locked(func() { e.respond = healthy })
				pass(2 * time.Minute)
				assert.False(t, isOutdated(), "after the server has recovered")
			})
		})
	}
}
