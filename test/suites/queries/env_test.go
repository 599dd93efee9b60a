//go:build integration

package queries

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// testEnv holds a unique namespace, its scrape target and a Prometheus client. The scrape job is
// named after the namespace.
type testEnv struct {
	*source
	namespace string
	client    *prometheus.Client
}

var namespaceCount atomic.Int64

// newTestEnv uses the shared server. Scrapes fail until the test sets metrics.
func newTestEnv(t *testing.T) *testEnv {
	t.Helper()
	s := prepareTestEnv(t, shared)
	shared.scrape(t, s.job())
	return s
}

func prepareTestEnv(t *testing.T, server *prometheusServer) *testEnv {
	t.Helper()
	namespace := fmt.Sprintf("namespace-%d", namespaceCount.Add(1))
	return &testEnv{source: newSource(t, namespace), namespace: namespace, client: newClient(t, server.url())}
}

func (s *testEnv) job() job {
	return job{Name: s.namespace, Targets: []targets{{[]string{s.address()}}}}
}

func newClient(t *testing.T, url string) *prometheus.Client {
	t.Helper()
	client, err := prometheus.NewClient([]prometheus.Endpoint{{Name: "main", URL: url}}, time.Now)
	require.NoError(t, err)
	return client
}

// render renders a template for the test's namespace and the Deployment "web".
func (s *testEnv) render(t *testing.T, template string) string {
	t.Helper()
	expr, err := prometheus.Render(template, prometheus.Vars{Namespace: s.namespace, Target: "web"})
	require.NoError(t, err)
	return expr
}

// query builds a MetricQuery without a freshness query, so only the sample time bounds its age.
func (s *testEnv) query(t *testing.T, template string) prometheus.MetricQuery {
	t.Helper()
	return prometheus.MetricQuery{
		Query:     prometheus.Query{Profile: "demand", Endpoint: "main", Load: s.render(t, template), Timeout: waitTimeout},
		Namespace: s.namespace, Target: "web", MaxAge: maxAge,
	}
}

// maxAge bounds the age of samples and, in freshness queries, of their source.
const maxAge = 4 * time.Second

// withHealthCheck requires 90% of the job's targets to be up.
func (s *testEnv) withHealthCheck(t *testing.T, q prometheus.MetricQuery) prometheus.MetricQuery {
	t.Helper()
	q.Freshness, q.MinHealthyShare = s.render(t, `avg(up{job=$namespace})`), 0.9
	return q
}

// withAgeCheck adds a freshness query that returns the source's age in seconds.
func (s *testEnv) withAgeCheck(t *testing.T, q prometheus.MetricQuery, template string) prometheus.MetricQuery {
	t.Helper()
	q.Freshness, q.MaxSourceAge = s.render(t, template), maxAge
	return q
}

func (s *testEnv) sample(t *testing.T, q prometheus.MetricQuery) scaling.Sample {
	t.Helper()
	return s.client.Sample(t.Context(), q)
}

// waitFor polls until a sample matches. It runs the checks on every sample, including the last.
func (s *testEnv) waitFor(t *testing.T, q prometheus.MetricQuery, wanted func(scaling.Sample) bool, checks ...func(scaling.Sample)) {
	t.Helper()
	deadline, tick := time.NewTimer(waitTimeout), time.NewTicker(waitInterval)
	defer deadline.Stop()
	defer tick.Stop()
	for {
		sample := s.sample(t, q)
		for _, check := range checks {
			check(sample)
		}
		if wanted(sample) {
			return
		}
		select {
		case <-deadline.C:
			require.FailNow(t, "timed out waiting for a matching sample", "%s\nlast sample: %+v", q.Load, sample)
		case <-tick.C:
		}
	}
}

func hasValue(value float64) func(scaling.Sample) bool {
	return func(s scaling.Sample) bool { return s.Validity == scaling.Valid && s.Value == value }
}

func above(value float64) func(scaling.Sample) bool {
	return func(s scaling.Sample) bool { return s.Validity == scaling.Valid && s.Value > value }
}

func invalid(reason string) func(scaling.Sample) bool {
	return func(s scaling.Sample) bool { return s.Validity == scaling.Invalid && s.Reason == reason }
}

func scaleUpOnly(reason string) func(scaling.Sample) bool {
	return func(s scaling.Sample) bool { return s.Validity == scaling.ScaleUpOnly && s.Reason == reason }
}

// source is a scrape target. It replaces $namespace in its pages with the quoted namespace.
type source struct {
	server    *httptest.Server
	namespace string

	mu sync.Mutex
	// next returns the page for a scrape, or false to fail it.
	next func() (string, bool)
}

func newSource(t *testing.T, namespace string) *source {
	t.Helper()
	s := &source{namespace: namespace}
	s.failScrapes()
	s.server = httptest.NewServer(s)
	t.Cleanup(s.server.Close)
	return s
}

func (s *source) address() string { return strings.TrimPrefix(s.server.URL, "http://") }

func (s *source) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	page, ok := s.next()
	if !ok {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/plain; version=0.0.4")
	_, _ = io.WriteString(w, strings.ReplaceAll(page, "$namespace", strconv.Quote(s.namespace))+"\n") // the scraper may have disconnected
}

func (s *source) setHandler(next func() (string, bool)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.next = next
}

// serve returns the same page for every scrape.
func (s *source) serve(page string) { s.setHandler(func() (string, bool) { return page, true }) }

// serveFunc generates the page at scrape time.
func (s *source) serveFunc(page func(now time.Time) string) {
	s.setHandler(func() (string, bool) { return page(time.Now()), true })
}

// serveSequence serves each page once. Later scrapes fail.
func (s *source) serveSequence(pages ...string) {
	left := slices.Clone(pages)
	s.setHandler(func() (string, bool) {
		if len(left) == 0 {
			return "", false
		}
		page := left[0]
		left = left[1:]
		return page, true
	})
}

func (s *source) failScrapes() { s.setHandler(func() (string, bool) { return "", false }) }
