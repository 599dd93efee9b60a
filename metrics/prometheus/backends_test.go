package prometheus

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// rejecting responds to every request with an error.
type rejecting struct {
	status           int
	body, retryAfter string
}

func (r rejecting) RoundTrip(*http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	w.Header().Set("Retry-After", r.retryAfter)
	w.WriteHeader(r.status)
	_, err := w.WriteString(r.body)
	return w.Result(), err
}

func TestErrorResponses(t *testing.T) {
	for name, c := range map[string]struct{ body, logged string }{
		"the text of a plain 401 is logged":     {"no org id\n", "no org id"},
		"the message of a gateway is logged":    {`{"error":{"code":401,"message":"The token has expired."}}`, "The token has expired."},
		"JSON of another shape is logged whole": {`{"message":"Missing signature"}`, `{"message":"Missing signature"}`},
		"a credential in the text is not":       {"rejected Bearer hunter2", "rejected Bearer …"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := newEnv(t)
				e.client.endpoints["main"].http.Transport = rejecting{status: http.StatusUnauthorized, body: c.body}
				e.Subscribe("a", interval, load("q"))
				stop := e.start(t)
				pass(3 * interval)
				stop()
				assert.Equal(t, []string{c.logged}, e.logged)
				samples, _, _ := e.Samples("a", time.Now())
				assert.Equal(t, ReasonUnauthorized, samples[0].Reason)
				assert.NotContains(t, samples[0].Message, c.logged)
			})
		})
	}
	t.Run("Retry-After pauses the endpoint", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			e := newEnv(t)
			e.client.endpoints["main"].http.Transport = rejecting{status: http.StatusTooManyRequests, retryAfter: "100"}
			e.Subscribe("a", interval, load("q"))
			e.start(t)
			pass(time.Second)
			e.Subscribe("b", interval, load("other"))
			pass(98 * time.Second)
			assert.Equal(t, 1, e.wakes("a"))
			assert.Zero(t, e.wakes("b"))
			assert.Equal(t, ReasonRateLimited, e.sample(t, "b").Reason)
			pass(2 * time.Second)
			assert.Equal(t, 1, e.wakes("b"))
		})
	})
}

func TestCheckQueryWithMetricsQL(t *testing.T) {
	for _, query := range []string{
		`sum(rate(requests_total))`,
		`rollup_rate(requests_total[5m])`,
		`rate(sum(requests_total)[5m])`,
		`sum(depth) default 0`,
		`sum(depth) if sum(up)`,
		`sum(rate(requests_total[5i]))`,
		`sum(rate(requests_total[5m]) keep_metric_names)`,
		`WITH (f = {job="web"}) sum(depth{f})`,
		`sum(depth{job="a" or job="b"})`,
	} {
		t.Run("suggests a recording rule for "+query, func(t *testing.T) {
			errs := CheckQuery(query, QueryLimits{})
			require.NotEmpty(t, errs)
			assert.ErrorContains(t, errs[0], onlyPromQL)
		})
	}
	t.Run("suggests none for a missing parenthesis", func(t *testing.T) {
		errs := CheckQuery(`sum(depth{namespace="default"}`, QueryLimits{})
		require.NotEmpty(t, errs)
		assert.NotContains(t, errs[0].Error(), "MetricsQL")
	})
}
