package prometheus_test

import (
	"net/http"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

type server = fixture.MetricServer

func answerSections() []section {
	return []section{
		{"HTTP status", statusRows()},
		{"connection", transportRows()},
		{"body", bodyRows()},
		{"result", resultRows()},
		{"value", valueRows()},
		{"warnings", warningRows()},
		{"`series: PerTarget`", targetRows()},
		{"`perPod`", podRows()},
		{"backlog", backlogRows()},
		{"freshness query", freshnessRows()},
	}
}

func status(code int) func(*server) { return func(s *server) { s.Status(code) } }

func failing(code int, kind, text string) func(*server) {
	return func(s *server) { s.Error(code, kind, text) }
}

func body(text string) func(*server) {
	return func(s *server) { s.Raw(text, http.StatusOK, "application/json") }
}

func handler(h http.HandlerFunc) func(*server) { return func(s *server) { s.Func(h) } }

func retryAfter(code int) func(*server) {
	return handler(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Retry-After", "30")
		w.WriteHeader(code)
	})
}

// moved redirects within the host to a path that answers.
func moved(code int) func(*server) {
	return handler(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/moved") {
			_, _ = w.Write([]byte(vectorBody(`{"metric":{},"value":[$t,"7"]}`)))
			return
		}
		http.Redirect(w, r, "/moved"+r.URL.Path, code)
	})
}

func elsewhere(code int) func(*server) {
	return handler(func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "http://thief.invalid/api/v1/query", code)
	})
}

func statusRows() []response {
	const (
		rejected     = prometheus.ReasonQueryRejected
		unauthorized = prometheus.ReasonUnauthorized
		unexpected   = prometheus.ReasonUnexpectedStatus
		failed       = prometheus.ReasonServerError
		limited      = prometheus.ReasonRateLimited
		redirected   = prometheus.ReasonRedirected
		timeout      = prometheus.ReasonTimeout
	)
	return []response{
		{name: "200 with a value", set: func(s *server) { s.Value(7) }},
		{name: "200 with `status: error`, `bad_data`", set: failing(200, "bad_data", "no"), want: rejected, query: rejected},
		{name: "200 with `status: error`, `execution`", set: failing(200, "execution", "no"), want: rejected, query: rejected},
		{name: "200 with `status: error`, `timeout`", set: failing(200, "timeout", "slow"), want: timeout, query: timeout},
		{name: "200 with `status: error`, `internal`", set: failing(200, "internal", "no"), want: failed, query: failed},
		{name: "204", set: func(s *server) { s.Raw("", 204, "") }, want: prometheus.ReasonBadResponse, query: prometheus.ReasonBadResponse},
		{name: "301 within the host", set: moved(301), client: followRedirects, want: redirected, query: redirected},
		{name: "302 within the host", set: moved(302), client: followRedirects, want: redirected, query: redirected},
		{name: "307 within the host", set: moved(307), client: followRedirects},
		{name: "308 within the host", set: moved(308), client: followRedirects},
		{name: "308 within the host, `follow_redirects: false`", set: moved(308), want: redirected, query: redirected},
		{name: "302 to another host", set: elsewhere(302), client: followRedirects, want: redirected, query: redirected},
		{name: "307 to another host", set: elsewhere(307), client: followRedirects, want: redirected, query: redirected},
		{name: "a redirect loop", set: func(s *server) { s.Redirect("/api/v1/query") }, client: followRedirects, want: redirected, query: redirected},
		{name: "400", set: status(400), want: rejected, query: rejected},
		{name: "400 with `bad_data`", set: failing(400, "bad_data", "parse error"), want: rejected, query: rejected},
		{name: "401", set: status(401), want: unauthorized, query: unauthorized},
		{name: "403", set: status(403), want: unauthorized, query: unauthorized},
		{name: "404", set: status(404), want: unexpected, query: unexpected},
		{name: "405 to POST, a value to GET", set: handler(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodPost {
				w.WriteHeader(http.StatusMethodNotAllowed)
				return
			}
			_, _ = w.Write([]byte(vectorBody(`{"metric":{},"value":[$t,"7"]}`)))
		})},
		{name: "408", set: status(408), want: timeout, query: timeout},
		{name: "413", set: status(413), want: unexpected, query: unexpected},
		{name: "422 with `execution`", set: failing(422, "execution", "many-to-many matching"), want: rejected, query: rejected},
		{name: "422 with `execution`, too many samples", set: failing(422, "execution", "query processing would load too many samples into memory"), want: rejected, query: rejected},
		{name: "429", set: status(429), want: limited, query: limited},
		{name: "429 with `Retry-After`", set: retryAfter(429), want: limited, query: limited},
		{name: "499", set: status(499), want: unexpected, query: unexpected},
		{name: "500", set: status(500), want: failed, query: failed},
		{name: "502", set: status(502), want: failed, query: failed},
		{name: "503", set: status(503), want: failed, query: failed},
		{name: "503 with `Retry-After`", set: retryAfter(503), want: failed, query: failed},
		{name: "503 with `timeout`", set: failing(503, "timeout", "query timed out"), want: timeout, query: timeout},
		{name: "504", set: status(504), want: failed, query: failed},
		{name: "500 with a result", set: func(s *server) { s.Raw(vectorBody(`{"metric":{},"value":[$t,"7"]}`), 500, "application/json") }, want: failed, query: failed},
	}
}

func transportRows() []response {
	const timeout, unreachable = prometheus.ReasonTimeout, prometheus.ReasonUnreachable
	short := func(m *prometheus.MetricQuery) { m.Timeout = 50 * time.Millisecond }
	return []response{
		{name: "a connection that is refused", set: func(s *server) { s.Close() }, want: unreachable, query: unreachable},
		{name: "a connection that breaks", set: handler(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }), want: unreachable, query: unreachable},
		{name: "a connection that is never answered", set: func(s *server) { s.Hang() }, change: short, want: timeout, query: timeout},
		{name: "a body that arrives too slowly", set: func(s *server) { s.Drip(time.Millisecond) }, change: short, want: timeout, query: timeout},
		{name: "a body that breaks off", set: handler(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Length", "500")
			_, _ = w.Write([]byte(`{"status":"success"`))
			panic(http.ErrAbortHandler)
		}), want: unreachable, query: unreachable},
		{name: "a server without TLS where `url` says https", set: func(*server) {}, client: func(e *prometheus.Endpoint) {
			e.URL = strings.Replace(e.URL, "http://", "https://", 1)
		}, want: unreachable, query: unreachable},
		{name: "credentials whose file is gone", set: func(s *server) { s.Value(7) }, client: func(e *prometheus.Endpoint) {
			e.HTTPClientConfig.BearerTokenFile = "/nonexistent/token"
		}, want: prometheus.ReasonCredentialsUnreadable, query: prometheus.ReasonCredentialsUnreadable},
	}
}

func bodyRows() []response {
	const bad, large = prometheus.ReasonBadResponse, prometheus.ReasonResponseTooLarge
	const valid = `{"status":"success","data":{"resultType":"scalar","result":[1795953600,"7"]}}`
	return []response{
		{name: "empty", set: body(""), want: bad, query: bad},
		{name: "HTML", set: func(s *server) { s.Raw("<html>Please log in</html>", 200, "text/html") }, want: bad, query: bad},
		{name: "JSON of something else", set: body(`{"healthy":true}`), want: bad, query: bad},
		{name: "truncated JSON", set: body(valid[:len(valid)-1]), want: bad, query: bad},
		{name: "something after the JSON", set: body(valid + "{}"), want: bad, query: bad},
		{name: "an unknown `status`", set: body(`{"status":"ok","data":{"resultType":"scalar","result":[1795953600,"7"]}}`), want: bad, query: bad},
		{name: "of 2 GiB", set: func(s *server) { s.Large(2 << 30) }, want: large, query: large},
		{name: "that announces 2 GiB", set: handler(func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Content-Length", "2147483648") }), want: large, query: large},
		{name: "as large as the limit", set: body(valid), change: func(m *prometheus.MetricQuery) { m.MaxResponseBytes = int64(len(valid)) }},
		{name: "one byte larger than the limit", set: body(valid), change: func(m *prometheus.MetricQuery) { m.MaxResponseBytes = int64(len(valid) - 1) }, want: large, query: large},
	}
}

func resultRows() []response {
	const bad, kind = prometheus.ReasonBadResponse, prometheus.ReasonUnexpectedResultType
	const nullVector = `{"status":"success","data":{"resultType":"vector","result":null}}`
	return []response{
		{name: "a vector of one series", set: func(s *server) { s.Value(7) }},
		{name: "a vector of no series", set: func(s *server) { s.Empty() }, want: prometheus.ReasonNoData},
		{name: "a vector of no series, `onEmpty: Zero`", set: func(s *server) { s.Empty() }, change: func(m *prometheus.MetricQuery) { m.OnEmptyZero = true }},
		{name: "a vector that is `null`", set: body(nullVector), want: bad, query: bad},
		{name: "a vector that is `null`, `onEmpty: Zero`", set: body(nullVector), change: func(m *prometheus.MetricQuery) { m.OnEmptyZero = true }, want: bad, query: bad},
		{name: "a vector of two series", set: func(s *server) { s.Series(2) }, want: prometheus.ReasonMultipleSeries},
		{name: "a vector of 5,000 series", set: func(s *server) { s.Series(5000) }, want: prometheus.ReasonMultipleSeries},
		{name: "a native histogram", set: func(s *server) { s.Histogram() }, want: prometheus.ReasonHistogramSample},
		{name: "a scalar", set: func(s *server) { s.Scalar("7") }},
		{name: "a string", set: func(s *server) { s.StringResult("7") }, want: kind, query: kind},
		{name: "a matrix", set: func(s *server) { s.Matrix() }, want: kind, query: kind},
		{name: "of an unknown type", set: body(`{"status":"success","data":{"resultType":"tensor","result":[]}}`), want: kind, query: kind},
		{name: "of no type", set: body(`{"status":"success","data":{"result":[]}}`), want: bad, query: bad},
		{name: "a series without a value", set: body(vectorBody(`{"metric":{}}`)), want: bad, query: bad},
		{name: "a value that is `null`", set: body(vectorBody(`{"metric":{},"value":[$t,null]}`)), want: bad, query: bad},
		{name: "a value that is not a string", set: body(vectorBody(`{"metric":{},"value":[$t,7]}`)), want: bad, query: bad},
	}
}

func valueRows() []response {
	const invalid = scaling.ReasonInvalidValue
	text := func(v string) func(*server) { return func(s *server) { s.Text(v) } }
	aged := func(d time.Duration) func(*server) { return func(s *server) { s.Stale(d) } }
	return []response{
		{name: "`0`", set: text("0")},
		{name: "`-0` (counts as 0)", set: text("-0")},
		{name: "`0.25`", set: text("0.25")},
		{name: "`1e308`", set: text("1e308")},
		{name: "`1e309`", set: text("1e309"), want: prometheus.ReasonBadResponse, query: prometheus.ReasonBadResponse},
		{name: "`NaN`", set: text("NaN"), want: invalid},
		{name: "`+Inf`", set: text("+Inf"), want: invalid},
		{name: "`-Inf`", set: text("-Inf"), want: invalid},
		{name: "`-1`", set: text("-1"), want: invalid},
		{name: "a scalar `NaN` (of `scalar()` of several series)", set: func(s *server) { s.Scalar("NaN") }, want: invalid},
		{name: "sampled 45 s ago", set: aged(45 * time.Second)},
		{name: "sampled 46 s ago", set: aged(46 * time.Second), want: prometheus.ReasonStaleSample},
		{name: "sampled 5 s ahead", set: aged(-5 * time.Second)},
		{name: "sampled 6 s ahead", set: aged(-6 * time.Second), want: prometheus.ReasonFutureSample},
		{name: "from a server whose clock is an hour ahead, by its header `Date`", set: handler(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Date", noon.Add(time.Hour).Format(http.TimeFormat))
			_, _ = w.Write([]byte(`{"status":"success","data":{"resultType":"scalar","result":[1795957200,"7"]}}`))
		})},
	}
}

func warningRows() []response {
	const partial = prometheus.ReasonPartialResponse
	const notACounter = `PromQL info: metric might not be a counter, name does not end in _total/_sum/_count/_bucket: "requests" (1:10)`
	return []response{
		{name: "`warnings`", set: func(s *server) { s.Value(7); s.Warnings("No StoreAPIs matched for this query") }, want: partial},
		{name: "`infos`", set: func(s *server) { s.Value(7); s.Infos("PromQL info: metric might not be a counter") }},
		{name: "`PromQL info:` in `warnings` (Thanos, Prometheus 2.48 to 2.53)", set: func(s *server) {
			s.Value(7)
			s.Warnings(notACounter, "remote query warning (10.0.0.1:10901): "+notACounter)
		}},
		{name: "`PromQL info:` and another warning", set: func(s *server) { s.Value(7); s.Warnings(notACounter, "a store is away") }, want: partial},
		{name: "`PromQL warning:`", set: func(s *server) {
			s.Value(7)
			s.Warnings("PromQL warning: encountered a mix of histograms and floats for aggregation")
		}, want: partial},
		{name: "`warnings` and `infos`", set: func(s *server) { s.Value(7); s.Warnings("w"); s.Infos("i") }, want: partial},
		{name: "`isPartial` (VictoriaMetrics)", set: body(`{"status":"success","isPartial":true,"data":{"resultType":"scalar","result":[1795953600,"7"]}}`), want: partial},
		{name: "`warnings` and no series", set: func(s *server) { s.Empty(); s.Warnings("w") }, want: prometheus.ReasonNoData},
		{name: "`warnings` and no series, `onEmpty: Zero`", set: func(s *server) { s.Empty(); s.Warnings("w") }, change: func(m *prometheus.MetricQuery) { m.OnEmptyZero = true }, want: partial},
		{name: "`warnings` and `NaN`", set: func(s *server) { s.Text("NaN"); s.Warnings("w") }, want: scaling.ReasonInvalidValue},
	}
}

func targetRows() []response {
	const (
		web   = `{"metric":{"namespace":"shop","deployment":"web"},"value":[$t,"7"]}`
		other = `{"metric":{"namespace":"shop","deployment":"api"},"value":[$t,"9"]}`
		bare  = `{"metric":{"namespace":"shop"},"value":[$t,"8"]}`
		nan   = `{"metric":{"namespace":"shop","deployment":"web"},"value":[$t,"NaN"]}`
	)
	perTarget := func(m *prometheus.MetricQuery) {
		m.Series = prometheus.SeriesLabels{Namespace: "namespace", Target: "deployment"}
	}
	zero := func(m *prometheus.MetricQuery) { perTarget(m); m.OnEmptyZero = true }
	const kind = prometheus.ReasonUnexpectedResultType
	rows := []response{
		{name: "a series for the target, among others", set: body(vectorBody(other, web))},
		{name: "two series for the target", set: body(vectorBody(web, other, web)), want: prometheus.ReasonDuplicateSeries},
		{name: "two series for another", set: body(vectorBody(other, web, other))},
		{name: "series for others only", set: body(vectorBody(other)), want: prometheus.ReasonNoData},
		{name: "series for others only, `onEmpty: Zero`", set: body(vectorBody(other)), change: zero},
		{name: "a series that lacks a label", set: body(vectorBody(bare)), want: prometheus.ReasonNoData},
		{name: "a series for another and one that lacks a label, `onEmpty: Zero`", set: body(vectorBody(other, bare)), change: zero},
		{name: "only series that lack a label, `onEmpty: Zero`", set: body(vectorBody(bare)), change: zero, want: prometheus.ReasonNoData},
		{name: "no series", set: body(vectorBody()), want: prometheus.ReasonNoData},
		{name: "no series, `onEmpty: Zero`", set: body(vectorBody()), change: zero},
		{name: "`NaN` for the target", set: body(vectorBody(nan, other)), want: scaling.ReasonInvalidValue},
		{name: "a scalar", set: func(s *server) { s.Scalar("7") }, want: kind, query: kind},
	}
	for i := range rows {
		if rows[i].change == nil {
			rows[i].change = perTarget
		}
	}
	return rows
}

func podRows() []response {
	const (
		first  = `{"metric":{"pod":"web-1"},"value":[$t,"7"]}`
		second = `{"metric":{"pod":"web-2"},"value":[$t,"9"]}`
		nan    = `{"metric":{"pod":"web-3"},"value":[$t,"NaN"]}`
		bare   = `{"metric":{},"value":[$t,"8"]}`
		kind   = prometheus.ReasonUnexpectedResultType
	)
	rows := []response{
		{name: "a series for each pod", set: body(vectorBody(first, second))},
		{name: "`NaN` for one pod (it is unmeasured)", set: body(vectorBody(first, nan))},
		{name: "two series for one pod (it is unmeasured)", set: body(vectorBody(first, second, second))},
		{name: "`NaN` for every pod", set: body(vectorBody(nan)), want: scaling.ReasonInvalidValue},
		{name: "two series for every pod", set: body(vectorBody(first, first)), want: prometheus.ReasonDuplicateSeries},
		{name: "no series, even with `onEmpty: Zero`", set: body(vectorBody()), want: prometheus.ReasonNoData},
		{name: "only series without the pod label", set: body(vectorBody(bare)), want: prometheus.ReasonNoData},
		{name: "a scalar", set: func(s *server) { s.Scalar("7") }, want: kind, query: kind},
		{
			name: "`warnings`", want: prometheus.ReasonPartialResponse,
			set: body(strings.Replace(vectorBody(first), "{", `{"warnings":["w"],`, 1)),
		},
	}
	for i := range rows {
		rows[i].change = func(m *prometheus.MetricQuery) { m.PodLabel, m.OnEmptyZero = "pod", true }
	}
	return rows
}

func backlogRows() []response {
	rows := []response{
		{name: "both are valid", set: func(s *server) { s.On("arrivals").Value(5) }},
		{name: "no arrival rate", set: func(s *server) { s.On("arrivals").Empty() }, want: prometheus.ReasonNoData},
		{name: "a failing query of the arrival rate", set: func(s *server) { s.On("arrivals").Status(500) }, want: prometheus.ReasonServerError},
		{name: "an arrival rate with `warnings`", set: func(s *server) {
			s.On("arrivals").Raw(`{"status":"success","warnings":["w"],"data":{"resultType":"scalar","result":[1795953600,"5"]}}`, 200, "application/json")
		}, want: prometheus.ReasonPartialResponse},
		{name: "a failing query of the backlog", set: func(s *server) { s.On("load").Status(500) }, want: prometheus.ReasonServerError, query: prometheus.ReasonServerError},
	}
	for i := range rows {
		rows[i].change = func(m *prometheus.MetricQuery) { m.ArrivalRate = "arrivals" }
	}
	return rows
}

func freshnessRows() []response {
	source := func(v string) func(*server) { return func(s *server) { s.On("source").Text(v) } }
	age := func(m *prometheus.MetricQuery) {
		m.Freshness, m.MaxSourceAge = "source", time.Minute
	}
	share := func(m *prometheus.MetricQuery) {
		m.Freshness, m.MinHealthyShare = "source", 0.8
	}
	const stale, unknown = prometheus.ReasonStaleSource, prometheus.ReasonFreshnessUnknown
	return []response{
		{name: "an age of `maxAgeSeconds`", set: source("60"), change: age},
		{name: "a greater age", set: source("60.001"), change: age, want: stale},
		{name: "a share of `minHealthyShare`", set: source("0.8"), change: share},
		{name: "a smaller share", set: source("0.79"), change: share, want: stale},
		{name: "`NaN`, as when there are no targets", set: source("NaN"), change: share, want: unknown},
		{name: "no series", set: func(s *server) { s.On("source").Empty() }, change: age, want: unknown},
		{name: "a failing query", set: func(s *server) { s.On("source").Status(503) }, change: age, want: unknown},
		{name: "`warnings`", set: func(s *server) {
			s.On("source").Raw(`{"status":"success","warnings":["w"],"data":{"resultType":"scalar","result":[1795953600,"1"]}}`, 200, "application/json")
		}, change: age, want: prometheus.ReasonPartialResponse},
	}
}
