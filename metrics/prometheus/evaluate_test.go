package prometheus_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// vectorBody is a result with series that are written as given; $t is the time.
func vectorBody(series ...string) string {
	result := strings.ReplaceAll(strings.Join(series, ","), "$t", fmt.Sprint(noon.Unix()))
	return `{"status":"success","data":{"resultType":"vector","result":[` + result + `]}}`
}

// partial is a scalar of a server that lacks a part of its data.
func partial(value string) string {
	return `{"status":"success","warnings":["store down"],"data":{"resultType":"scalar","result":[1795953600,"` + value + `"]}}`
}

func assertScaleUpOnly(t *testing.T, got scaling.Sample, value float64, reason, says string) {
	t.Helper()
	assert.Equal(t, scaling.ScaleUpOnly, got.Validity)
	assert.InDelta(t, value, got.Value, 0)
	assert.Equal(t, reason, got.Reason)
	assert.Contains(t, got.Message, says)
}

func TestABacklogIsKnownWithoutItsArrivalRateToScaleUpOnly(t *testing.T) {
	server := newServer(t)
	server.On("depth").Value(600)
	server.On("arrivals").Value(20)
	client := newClient(t, server.URL())
	q := query("depth")
	q.ArrivalRate = "arrivals"
	assert.Equal(t, scaling.Sample{Value: 600, ArrivalRate: 20, Validity: scaling.Valid}, client.Sample(t.Context(), q))

	server.On("arrivals").Raw(partial("20"), http.StatusOK, "application/json")
	got := client.Sample(t.Context(), q)
	assertScaleUpOnly(t, got, 600, prometheus.ReasonPartialResponse, `arrival rate: endpoint "main": the response may be incomplete`)
	assert.InDelta(t, 20, got.ArrivalRate, 0)

	server.On("arrivals").Text("NaN")
	got = client.Sample(t.Context(), q)
	assertScaleUpOnly(t, got, 600, scaling.ReasonInvalidValue, `arrival rate: endpoint "main": the query returned NaN`)
	assert.Zero(t, got.ArrivalRate)

	server.On("depth").Status(500)
	asked := server.RequestCount()
	assertInvalid(t, client.Sample(t.Context(), q), prometheus.ReasonServerError, `endpoint "main": the server failed`)
	assert.Equal(t, asked+1, server.RequestCount(), "the rest is not asked")
}

func TestAnAverageHasTheNumberOfItsPods(t *testing.T) {
	server := newServer(t)
	server.On("average").Value(0.5)
	server.On("pods").Value(4)
	client := newClient(t, server.URL())
	q := query("average")
	q.Pods = "pods"
	assert.Equal(t, scaling.Sample{Value: 0.5, Replicas: 4, Validity: scaling.Valid}, client.Sample(t.Context(), q))

	server.On("pods").Empty()
	assert.Equal(t, scaling.Sample{Value: 0.5, Validity: scaling.Valid}, client.Sample(t.Context(), q), "the series name no pods")
	server.On("pods").Status(500)
	assertInvalid(t, client.Sample(t.Context(), q), prometheus.ReasonServerError, `endpoint "main": the server failed`)
}

func TestASourceThatIsNotFreshAllowsScaleUpOnly(t *testing.T) {
	const stale, unknown = prometheus.ReasonStaleSource, prometheus.ReasonFreshnessUnknown
	cases := map[string]struct {
		answer       string // empty is no series
		maxAge       time.Duration
		minShare     float64
		reason, says string
	}{
		"of the greatest age":  {answer: "30", maxAge: 30 * time.Second},
		"too old":              {answer: "30.001", maxAge: 30 * time.Second, reason: stale, says: "freshness: endpoint \"main\": the source of the load is older than the 30s"},
		"of an unknown age":    {maxAge: 30 * time.Second, reason: unknown, says: "matched no series"},
		"of an age of NaN":     {answer: "NaN", maxAge: 30 * time.Second, reason: unknown, says: "NaN"},
		"just healthy enough":  {answer: "0.8", minShare: 0.8},
		"too few healthy":      {answer: "0.79", minShare: 0.8, reason: stale, says: "below the 0.8"},
		"of an unknown health": {minShare: 0.8, reason: unknown, says: "NoData"},
		"any share is enough":  {answer: "0"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			server.On("load").Value(100)
			server.On("source").Text(c.answer)
			if c.answer == "" {
				server.On("source").Empty()
			}
			q := query("load")
			q.Freshness, q.MaxSourceAge, q.MinHealthyShare = "source", c.maxAge, c.minShare
			q.OnEmptyZero = true // is for the load only
			got := newClient(t, server.URL()).Sample(t.Context(), q)
			if c.reason == "" {
				assert.Equal(t, scaling.Sample{Value: 100, Validity: scaling.Valid}, got)
				return
			}
			assertScaleUpOnly(t, got, 100, c.reason, c.says)
		})
	}
}

func TestFC9_StaleSourceBehindAFreshTimestampIsFound(t *testing.T) {
	// A restarted or cold server repeats the last value for minutes, with the time of the
	// evaluation. Only time() - timestamp(metric) shows it.
	server := newServer(t)
	server.On("load").Value(100)
	server.On("timestamp").Value(280)
	q := query("load")
	client := newClient(t, server.URL())
	assert.Equal(t, scaling.Valid, client.Sample(t.Context(), q).Validity)
	q.Freshness, q.MaxSourceAge = "max(time() - timestamp(metric))", time.Minute
	assertScaleUpOnly(t, client.Sample(t.Context(), q), 100, prometheus.ReasonStaleSource, "1m0s")
}

func TestTheServersClockIsCorrectedWhereItIsOff(t *testing.T) {
	const corrected = `endpoint "main": the server's clock and the operator's differ by more than 5s, which is corrected`
	cases := map[string]struct {
		clock time.Duration // of the server, ahead
		stale time.Duration // the sample, by the server's clock
		age   string        // a cache's header
		want  scaling.Sample
	}{
		"right":                              {want: scaling.Sample{Validity: scaling.Valid}},
		"a little ahead":                     {clock: 5 * time.Second, want: scaling.Sample{Validity: scaling.Valid}},
		"a little behind":                    {clock: -5 * time.Second, want: scaling.Sample{Validity: scaling.Valid}},
		"an hour ahead":                      {clock: time.Hour, want: scaling.Sample{Validity: scaling.Valid, Message: corrected}},
		"an hour behind":                     {clock: -time.Hour, want: scaling.Sample{Validity: scaling.Valid, Message: corrected}},
		"an hour ahead, with an old sample":  {clock: time.Hour, stale: time.Minute, want: scaling.Sample{Validity: scaling.ScaleUpOnly, Reason: prometheus.ReasonStaleSample}},
		"an hour behind, but only the cache": {clock: -time.Hour, age: "3600", want: scaling.Sample{Validity: scaling.ScaleUpOnly, Reason: prometheus.ReasonStaleSample}},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			server.Func(func(w http.ResponseWriter, _ *http.Request) {
				now := noon.Add(c.clock)
				w.Header().Set("Date", now.Format(http.TimeFormat))
				if c.age != "" {
					w.Header().Set("Age", c.age)
				}
				_, _ = fmt.Fprintf(w, `{"status":"success","data":{"resultType":"scalar","result":[%d,"7"]}}`, now.Add(-c.stale).Unix())
			})
			got := ask(t, newClient(t, server.URL()))
			if c.want.Reason != "" {
				got.Message = ""
			}
			c.want.Value = 7
			assert.Equal(t, c.want, got)
		})
	}
}

func TestWithoutADateNoClockIsCorrected(t *testing.T) {
	server := newServer(t)
	server.Func(func(w http.ResponseWriter, _ *http.Request) {
		w.Header()["Date"] = nil
		_, _ = fmt.Fprintf(w, `{"status":"success","data":{"resultType":"scalar","result":[%d,"7"]}}`, noon.Add(time.Hour).Unix())
	})
	assertScaleUpOnly(t, ask(t, newClient(t, server.URL())), 7, prometheus.ReasonFutureSample, "compare the clocks")
}

func TestFC3_EmptyVectorIsZeroOnlyWhereTheProfileSaysSo(t *testing.T) {
	server := newServer(t)
	server.Empty()
	client := newClient(t, server.URL())
	q := query("q")
	assertInvalid(t, client.Sample(t.Context(), q), prometheus.ReasonNoData, "onEmpty")
	q.OnEmptyZero = true
	assert.Equal(t, scaling.Sample{Validity: scaling.Valid}, client.Sample(t.Context(), q))

	// No series from a server that lacks something is no reason to scale down.
	server.Warnings("store down")
	assertScaleUpOnly(t, client.Sample(t.Context(), q), 0, prometheus.ReasonPartialResponse, "the server warns")
	server.Status(500)
	assertInvalid(t, client.Sample(t.Context(), q), prometheus.ReasonServerError, "500")
}

func TestProfileMayAllowLargerAnswersButNotBeyondTheEndpoint(t *testing.T) {
	body := vectorBody(`{"metric":{"pad":"` + strings.Repeat("x", 2<<20) + `"},"value":[$t,"7"]}`)
	size := int64(len(body))
	cases := map[string]struct {
		profile, endpoint int64
		fits              bool
	}{
		"neither sets a limit":          {0, 0, false},
		"the profile allows it":         {size, 0, true},
		"the profile does not allow it": {size - 1, 0, false},
		"the endpoint allows it":        {0, size, true},
		"both allow it":                 {size, size, true},
		"the endpoint forbids it":       {size, size - 1, false},
		"the profile is stricter":       {size - 1, size, false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			server := newServer(t)
			server.Raw(body, http.StatusOK, "application/json")
			q := query("q")
			q.MaxResponseBytes = c.profile
			got := newClient(t, server.URL(), func(e *prometheus.Endpoint) { e.MaxResponseBytes = c.endpoint }).Sample(t.Context(), q)
			if c.fits {
				assert.Equal(t, scaling.Sample{Value: 7, Validity: scaling.Valid}, got)
				return
			}
			assertInvalid(t, got, prometheus.ReasonResponseTooLarge, "bytes")
		})
	}
}

func TestAFloodOfSeriesDoesNotVoidTheAnswerForOtherTargets(t *testing.T) {
	var flood strings.Builder
	for i := range 100_000 {
		fmt.Fprintf(&flood, `{"metric":{"namespace":"attacker","deployment":"flood-%d"},"value":[$t,"0.123456789012345"]},`, i)
	}
	server := newServer(t)
	server.Raw(vectorBody(flood.String()+`{"metric":{"namespace":"shop","deployment":"web"},"value":[$t,"7"]}`), http.StatusOK, "application/json")
	q := query("q")
	q.Series, q.Namespace, q.Target = prometheus.SeriesLabels{Namespace: "namespace", Target: "deployment"}, "shop", "web"
	assert.Equal(t, scaling.Sample{Value: 7, Validity: scaling.Valid}, newClient(t, server.URL()).Sample(t.Context(), q))
}
