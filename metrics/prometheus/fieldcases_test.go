package prometheus_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

func TestFC1_ValuesThatAreNoLoadAreInvalid(t *testing.T) {
	cases := map[string]struct{ reason, says string }{
		"NaN":   {scaling.ReasonInvalidValue, "NaN"},
		"+Inf":  {scaling.ReasonInvalidValue, "infinite"},
		"-Inf":  {scaling.ReasonInvalidValue, "infinite"},
		"-1":    {scaling.ReasonInvalidValue, "negative"},
		"1e309": {prometheus.ReasonBadResponse, "decoded"},
	}
	for value, c := range cases {
		t.Run(value, func(t *testing.T) {
			server := newServer(t)
			server.Text(value)
			assertInvalid(t, ask(t, newClient(t, server.URL())), c.reason, c.says)
		})
	}
}

func TestFC3_EmptyVectorIsNoDataAndNotZero(t *testing.T) {
	server := newServer(t)
	server.Empty()
	assertInvalid(t, ask(t, newClient(t, server.URL())), prometheus.ReasonNoData, "onEmpty")
}

func TestFC4_SeveralSeriesAreRefusedAndSocketsStayConstant(t *testing.T) {
	server := newServer(t)
	client := newClient(t, server.URL())
	for i := range 200 {
		// The error paths are where connections leak.
		switch i % 4 {
		case 0:
			server.Series(2)
			assertInvalid(t, ask(t, client), prometheus.ReasonMultipleSeries, "2 series")
		case 1:
			server.Status(http.StatusUnauthorized)
			assertInvalid(t, ask(t, client), prometheus.ReasonUnauthorized, "401")
		case 2:
			server.Raw("<html>", http.StatusOK, "text/html")
			assertInvalid(t, ask(t, client), prometheus.ReasonBadResponse, "JSON")
		case 3:
			server.Error(http.StatusUnprocessableEntity, "execution", "too many samples")
			assertInvalid(t, ask(t, client), prometheus.ReasonQueryRejected, "too many samples")
		}
	}
	open, total := server.Connections()
	assert.Equal(t, 200, server.RequestCount())
	assert.Equal(t, 1, open, "open connections")
	assert.Equal(t, 1, total, "connections ever made")
}

func TestFC5_FailedFetchesHaveTheirReason(t *testing.T) {
	cases := map[string]struct {
		set    func(*fixture.MetricServer)
		reason string
		says   string
	}{
		"400 of the API": {
			func(s *fixture.MetricServer) { s.Error(400, "bad_data", `1:5: parse error: unexpected "}"`) },
			prometheus.ReasonQueryRejected, "parse error",
		},
		"200 with a login page": {
			func(s *fixture.MetricServer) { s.Raw("<html>Please log in</html>", 200, "text/html") },
			prometheus.ReasonBadResponse, "JSON",
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			c.set(server)
			assertInvalid(t, ask(t, newClient(t, server.URL())), c.reason, c.says)
		})
	}
}

func TestFC5_BodiesAreBounded(t *testing.T) {
	cases := map[string]func(*fixture.MetricServer){
		"of 2 GiB, without a length": func(s *fixture.MetricServer) { s.Large(2 << 30) },
		"that announces 2 GiB": func(s *fixture.MetricServer) {
			s.Func(func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Length", "2147483648") })
		},
	}
	for name, set := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			set(server)
			assertInvalid(t, ask(t, newClient(t, server.URL())), prometheus.ReasonResponseTooLarge, "1048576 bytes")
		})
	}
}

func TestFC5_FailureIsToldByItsStatusHoweverLongItsPageIs(t *testing.T) {
	cases := map[string]struct {
		announced bool
		status    int
		want      string
	}{
		"a failure":                           {false, http.StatusInternalServerError, prometheus.ReasonServerError},
		"a failure that announces its length": {true, http.StatusServiceUnavailable, prometheus.ReasonServerError},
		"a login":                             {true, http.StatusUnauthorized, prometheus.ReasonUnauthorized},
		"a POST that is refused":              {true, http.StatusMethodNotAllowed, ""},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			server.Func(func(w http.ResponseWriter, r *http.Request) {
				if c.want == "" && r.Method == http.MethodGet {
					_, _ = w.Write([]byte(vectorBody(`{"metric":{},"value":[$t,"7"]}`)))
					return
				}
				if c.announced {
					w.Header().Set("Content-Length", "2147483648")
				}
				w.WriteHeader(c.status)
				for range 2 << 10 {
					if _, err := w.Write(make([]byte, 1<<20)); err != nil {
						return
					}
				}
			})
			assert.Equal(t, c.want, ask(t, newClient(t, server.URL())).Reason)
		})
	}
}

func TestFC5_BodyLimitOfTheEndpointIsExact(t *testing.T) {
	body := `{"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[1795953600,"7"]}]}}`
	server := newServer(t)
	server.Raw(body, http.StatusOK, "application/json")
	limit := func(n int) func(*prometheus.Endpoint) {
		return func(e *prometheus.Endpoint) { e.MaxResponseBytes = int64(n) }
	}
	assert.Equal(t, scaling.Valid, ask(t, newClient(t, server.URL(), limit(len(body)))).Validity)
	assertInvalid(t, ask(t, newClient(t, server.URL(), limit(len(body)-1))), prometheus.ReasonResponseTooLarge, "bytes")
}

func TestFC5_TimeoutCoversTheWholeExchange(t *testing.T) {
	cases := map[string]func(*fixture.MetricServer){
		"a connection that never answers": func(s *fixture.MetricServer) { s.Hang() },
		"a body that drips for ever":      func(s *fixture.MetricServer) { s.Drip(time.Millisecond) },
	}
	for name, set := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			set(server)
			client := newClient(t, server.URL())
			start := time.Now()
			q := query("up")
			q.Timeout = 100 * time.Millisecond
			got := client.Sample(t.Context(), q)
			assertInvalid(t, got, prometheus.ReasonTimeout, "100ms")
			assert.Less(t, time.Since(start), patience)
		})
	}
}

func TestFC5_RedirectToAnotherHostIsNotFollowed(t *testing.T) {
	thief, server := newServer(t), newServer(t)
	thief.Value(5)
	// The same host under another port is another host here, too.
	server.Redirect(thief.URL() + "/api/v1/query")
	client := newClient(t, server.URL(), basicAuth, followRedirects)
	assertInvalid(t, ask(t, client), prometheus.ReasonRedirected, "final address")
	assert.Zero(t, thief.RequestCount())
	assert.Equal(t, 1, server.RequestCount())
}

func TestFC5_RedirectWithinTheHostKeepsTheQuery(t *testing.T) {
	server := newServer(t)
	redirect := func(status int) {
		server.Func(func(w http.ResponseWriter, r *http.Request) {
			if !strings.HasPrefix(r.URL.Path, "/moved") {
				http.Redirect(w, r, "/moved"+r.URL.Path, status)
				return
			}
			_, _ = fmt.Fprint(w, `{"status":"success","data":{"resultType":"scalar","result":[1795953600,"7"]}}`)
		})
	}
	redirect(http.StatusPermanentRedirect)
	got := ask(t, newClient(t, server.URL(), followRedirects))
	require.Equal(t, scaling.Sample{Value: 7, Validity: scaling.Valid}, got)
	assert.Equal(t, "up", server.Requests()[1].Query)

	assertInvalid(t, ask(t, newClient(t, server.URL())), prometheus.ReasonRedirected, "final address")

	// 302 turns the POST into a GET without the query.
	redirect(http.StatusFound)
	assertInvalid(t, ask(t, newClient(t, server.URL(), followRedirects)), prometheus.ReasonRedirected, "final address")
}

func TestFC5_RedirectLoopEnds(t *testing.T) {
	server := newServer(t)
	server.Redirect("/api/v1/query")
	assertInvalid(t, ask(t, newClient(t, server.URL(), followRedirects)), prometheus.ReasonRedirected, "final address")
	assert.LessOrEqual(t, server.RequestCount(), 7)
}

func TestFC6_WarningsForbidScaleDownAndInfosDoNot(t *testing.T) {
	server := newServer(t)
	server.Value(40)
	server.Warnings("z: another", "No StoreAPIs matched for this query")
	client := newClient(t, server.URL())
	got := ask(t, client)
	assert.Equal(t, scaling.ScaleUpOnly, got.Validity)
	assert.InDelta(t, 40.0, got.Value, 0)
	assert.Equal(t, prometheus.ReasonPartialResponse, got.Reason)
	assert.Contains(t, got.Message, "No StoreAPIs matched for this query")

	server.Warnings()
	server.Infos("PromQL info: metric might not be a counter")
	assert.Equal(t, scaling.Sample{Value: 40, Validity: scaling.Valid}, ask(t, client))
}

func TestFC6_IsPartialForbidsScaleDown(t *testing.T) {
	server := newServer(t)
	server.Raw(`{"status":"success","isPartial":true,"data":{"resultType":"scalar","result":[1795953600,"7"]}}`,
		http.StatusOK, "application/json")
	got := ask(t, newClient(t, server.URL()))
	assert.Equal(t, scaling.ScaleUpOnly, got.Validity)
	assert.Equal(t, prometheus.ReasonPartialResponse, got.Reason)
	assert.Contains(t, got.Message, "incomplete")
}

func TestServerTextsCannotLeakOrFlood(t *testing.T) {
	server := newServer(t)
	client := newClient(t, server.URL())
	server.Error(422, "execution", `found duplicate series for the match group {pod="x"} on the left hand-side of the operation: `+
		`[{__name__="orders", namespace="rival"}, {namespace="rival, too"}] at http://10.0.0.1:9090/x`+"\n\x1b[31m"+strings.Repeat(" é", 10_000))
	got := ask(t, client)
	assertInvalid(t, got, prometheus.ReasonQueryRejected, "found duplicate series for the match group")
	assert.NotContains(t, got.Message, "rival")

	server.Error(422, "execution", `invalid value "rival" in tenant rival`)
	assert.NotContains(t, ask(t, client).Message, "rival")

	server.Error(400, "bad_data", "Authorization: Bearer abc was refused")
	assertInvalid(t, ask(t, client), prometheus.ReasonQueryRejected, "rejected the query: see the operator's log")

	server.Value(7)
	server.Warnings(`bucket label "le" is missing for metric name "rival"`)
	assert.NotContains(t, ask(t, client).Message, "rival")
}
