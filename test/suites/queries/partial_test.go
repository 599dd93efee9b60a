//go:build integration

package queries

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
)

// federation proxies the shared Prometheus like a federated query layer. It counts queries and adds
// fields to the responses.
type federation struct {
	server *httptest.Server

	mu sync.Mutex
	// extraFields, such as "warnings", are added to every response.
	extraFields map[string]any
	queryCount  int
	// last holds the annotations of the latest response.
	last struct{ Warnings, Infos []string }
}

func newFederation(t *testing.T) *federation {
	t.Helper()
	to, err := url.Parse(shared.url())
	require.NoError(t, err)
	f := &federation{}
	proxy := httputil.NewSingleHostReverseProxy(to)
	proxy.ModifyResponse = f.annotate
	f.server = httptest.NewServer(proxy)
	t.Cleanup(f.server.Close)
	return f
}

func (f *federation) annotate(response *http.Response) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.queryCount++
	answer := map[string]any{}
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		return err
	}
	if err := response.Body.Close(); err != nil {
		return err
	}
	for field, value := range f.extraFields {
		answer[field] = value
	}
	body, err := json.Marshal(answer)
	if err != nil {
		return err
	}
	f.last.Warnings, f.last.Infos = nil, nil
	response.Body = io.NopCloser(bytes.NewReader(body))
	response.ContentLength = int64(len(body))
	response.Header.Set("Content-Length", strconv.Itoa(len(body)))
	return json.Unmarshal(body, &f.last)
}

func (f *federation) setField(field string, value any) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.extraFields = map[string]any{field: value}
}

func (f *federation) queries() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.queryCount
}

func (f *federation) annotations() (warnings, infos []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.last.Warnings, f.last.Infos
}

// behindFederation sets up a query that returns 40 through a federation proxy.
func behindFederation(t *testing.T) (*testEnv, *federation, prometheus.MetricQuery) {
	t.Helper()
	s, f := newTestEnv(t), newFederation(t)
	s.client = newClient(t, f.server.URL)
	load := s.query(t, `sum(orders{namespace=$namespace})`)
	s.serve(`orders{namespace=$namespace} 40`)
	s.waitFor(t, load, hasValue(40))
	return s, f, load
}

func assertPartial(t *testing.T, sample scaling.Sample) {
	t.Helper()
	assert.Equal(t, scaling.ScaleUpOnly, sample.Validity)
	assert.Equal(t, prometheus.ReasonPartialResponse, sample.Reason)
	assert.Equal(t, 40.0, sample.Value)
}

func TestFC6_AnswerThatIsMarkedAsPartialScalesUpOnly(t *testing.T) {
	t.Parallel()
	s, f, load := behindFederation(t)

	f.setField("warnings", []string{"No StoreAPIs matched for this query"})
	sample := s.sample(t, load)
	assertPartial(t, sample)
	assert.Contains(t, sample.Message, "No StoreAPIs matched for this query")

	f.setField("isPartial", true)
	assertPartial(t, s.sample(t, load))

	f.setField("infos", []string{"PromQL info: metric might not be a counter"})
	assert.True(t, hasValue(40)(s.sample(t, load)), "infos are about the query, not the data")
}

func TestFC6_PrometheusOwnInfosAreNoWarnings(t *testing.T) {
	t.Parallel()
	s, f, _ := behindFederation(t)
	load := s.query(t, `sum(orders{namespace=$namespace}) + 0 * sum(increase(orders{namespace=$namespace}[1m]))`)

	s.waitFor(t, load, hasValue(40))

	warnings, infos := f.annotations()
	assert.Empty(t, warnings)
	require.NotEmpty(t, infos)
	assert.Contains(t, infos[0], "might not be a counter")
}

func TestFC6_PrometheusOwnWarningsForbidScaleDown(t *testing.T) {
	t.Parallel()
	s, f, _ := behindFederation(t)

	// quantile(2, ...) returns +Inf with a warning.
	assertPartial(t, s.sample(t, s.query(t,
		`sum(orders{namespace=$namespace}) + 0 * clamp_max(quantile(2, orders{namespace=$namespace}), 1)`)))

	warnings, _ := f.annotations()
	require.Len(t, warnings, 1)
	assert.Contains(t, warnings[0], "quantile value should be between 0 and 1")
}

// When remote read fails, Prometheus returns status 200 with the local data and a warning.
func TestFC6_AnswerWithoutTheUnreadableRemotePartScalesUpOnly(t *testing.T) {
	t.Parallel()
	s := newTestEnv(t)
	s.serve(`orders{namespace=$namespace,remote="dead"} 40`)
	s.waitFor(t, s.query(t, `sum(orders{namespace=$namespace})`), hasValue(40))

	sample := s.sample(t, s.query(t, `sum(orders{namespace=$namespace,remote="dead"})`))

	assertPartial(t, sample)
	assert.Contains(t, sample.Message, "error sending request")
	assert.NotContains(t, sample.Message, "127.0.0.1", "addresses must not leak to tenants")
}
