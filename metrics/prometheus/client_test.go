package prometheus_test

import (
	"math"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

// patience is long enough for any answer that is going to come.
const patience = 30 * time.Second

var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)

func clock() time.Time { return noon }

func newServer(tb testing.TB) *fixture.MetricServer {
	tb.Helper()
	return fixture.NewMetricServer(tb, fixture.WithClock(clock))
}

// newClient knows one endpoint, "main".
func newClient(tb testing.TB, url string, changes ...func(*prometheus.Endpoint)) *prometheus.Client {
	tb.Helper()
	e := prometheus.Endpoint{Name: "main", URL: url}
	for _, change := range changes {
		change(&e)
	}
	client, err := prometheus.NewClient([]prometheus.Endpoint{e}, clock)
	require.NoError(tb, err)
	return client
}

// query is one to the endpoint "main" for the Deployment "web".
func query(load string) prometheus.MetricQuery {
	return prometheus.MetricQuery{
		Query:     prometheus.Query{Profile: "requests", Endpoint: "main", Load: load, Timeout: patience},
		Namespace: "shop", Target: "web", MaxAge: 45 * time.Second,
	}
}

func ask(tb testing.TB, client *prometheus.Client) scaling.Sample {
	tb.Helper()
	return client.Sample(tb.Context(), query("up"))
}

func TestSampleOfOneSeriesOrScalarIsValid(t *testing.T) {
	cases := map[string]struct {
		set  func(*fixture.MetricServer)
		want float64
	}{
		"a value":      {func(s *fixture.MetricServer) { s.Value(900) }, 900},
		"zero":         {func(s *fixture.MetricServer) { s.Value(0) }, 0},
		"minus zero":   {func(s *fixture.MetricServer) { s.Text("-0") }, 0},
		"a fraction":   {func(s *fixture.MetricServer) { s.Value(0.25) }, 0.25},
		"a huge value": {func(s *fixture.MetricServer) { s.Text("1e308") }, 1e308},
		"a scalar":     {func(s *fixture.MetricServer) { s.Scalar("42") }, 42},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			c.set(server)
			got := ask(t, newClient(t, server.URL()))
			assert.Equal(t, scaling.Sample{Value: c.want, Validity: scaling.Valid}, got)
			assert.False(t, math.Signbit(got.Value), "minus zero")
		})
	}
}

func assertInvalid(t *testing.T, got scaling.Sample, reason, says string) {
	t.Helper()
	assert.Equal(t, scaling.Invalid, got.Validity)
	assert.Equal(t, reason, got.Reason)
	assert.Zero(t, got.Value)
	assert.Contains(t, got.Message, says)
	assert.NotContains(t, got.Message, "127.0.0.1")
	assert.NotContains(t, got.Message, "://")
	assert.NotContains(t, got.Message, "\n")
	assert.Less(t, len(got.Message), 512)
}

func TestMalformedAnswersAreNeverZeroLoad(t *testing.T) {
	const head, tail = `{"status":"success","data":{"resultType":"vector","result":`, `}}`
	cases := map[string]string{
		"nothing":                "",
		"not an object":          `[]`,
		"null":                   `null`,
		"no status":              `{"data":{"resultType":"vector","result":[{"metric":{},"value":[1,"5"]}]}}`,
		"unknown status":         `{"status":"ok","data":{"resultType":"vector","result":[{"metric":{},"value":[1,"5"]}]}}`,
		"no data":                `{"status":"success"}`,
		"null data":              `{"status":"success","data":null}`,
		"no result":              `{"status":"success","data":{"resultType":"vector"}}`,
		"sample without value":   head + `[{"metric":{}}]` + tail,
		"null value":             head + `[{"metric":{},"value":null}]` + tail,
		"empty value":            head + `[{"metric":{},"value":[]}]` + tail,
		"time without value":     head + `[{"metric":{},"value":[1]}]` + tail,
		"time with null value":   head + `[{"metric":{},"value":[1,null]}]` + tail,
		"null time":              head + `[{"metric":{},"value":[null,"5"]}]` + tail,
		"value as a number":      head + `[{"metric":{},"value":[1,5]}]` + tail,
		"three elements":         head + `[{"metric":{},"value":[1,"5","6"]}]` + tail,
		"value that is no float": head + `[{"metric":{},"value":[1,"five"]}]` + tail,
		"value beyond float64":   head + `[{"metric":{},"value":[1,"1e309"]}]` + tail,
		"null series":            head + `[null]` + tail,
		"result that is no list": head + `{}` + tail,
		"truncated":              head + `[{"metric":{},"value":[1,"5"]}]`,
		"something after it":     head + `[{"metric":{},"value":[1,"5"]}]` + tail + `{}`,
		"empty scalar":           `{"status":"success","data":{"resultType":"scalar","result":[]}}`,
		"scalar with null":       `{"status":"success","data":{"resultType":"scalar","result":[1,null]}}`,
		"warnings of a bad type": head + `[{"metric":{},"value":[1,"5"]}],"warnings":"x"` + tail + `{`,
	}
	for name, body := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			server.Raw(body, http.StatusOK, "application/json")
			assertInvalid(t, ask(t, newClient(t, server.URL())), prometheus.ReasonBadResponse, `endpoint "main"`)
		})
	}
}

func TestUnknownEndpointIsReported(t *testing.T) {
	q := query("up")
	q.Endpoint = "other"
	assertInvalid(t, newClient(t, "http://localhost").Sample(t.Context(), q), prometheus.ReasonUnknownEndpoint, `endpoint "other" is not in the operator's configuration`)
}

func TestQueryAsksForServerSideTimeoutAndNoEvaluationTime(t *testing.T) {
	server := newServer(t)
	server.Value(1)
	client := newClient(t, server.URL()+"/prefix/")
	got := client.Sample(t.Context(), query(`sum(up{a="b"})`))
	require.Equal(t, scaling.Valid, got.Validity)
	require.Equal(t, 1, server.RequestCount())
	request := server.Requests()[0]
	assert.Equal(t, "/prefix/api/v1/query", request.Path)
	assert.Equal(t, `sum(up{a="b"})`, request.Query)
	assert.Equal(t, patience.String(), request.Timeout)
}

func TestServerThatRefusesPostIsAskedByGet(t *testing.T) {
	for _, refusal := range []int{http.StatusForbidden, http.StatusMethodNotAllowed} {
		server := newServer(t)
		server.Func(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				w.WriteHeader(refusal)
				return
			}
			_, _ = w.Write([]byte(`{"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[1795953600,"7"]}]}}`))
		})
		got := ask(t, newClient(t, server.URL()))
		assert.Equal(t, scaling.Sample{Value: 7, Validity: scaling.Valid}, got)
	}
}
