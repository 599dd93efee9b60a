package prometheus

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestConnectionToATokenServerEndsByItself(t *testing.T) {
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, listener.Close()) })
	conn, err := tokenDialer(20*time.Millisecond)(t.Context(), "tcp", listener.Addr().String())
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, conn.Close()) })
	_, err = conn.Read(make([]byte, 1)) // nobody ever writes
	require.ErrorIs(t, err, os.ErrDeadlineExceeded)

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = tokenDialer(time.Minute)(ended, "tcp", listener.Addr().String())
	require.ErrorIs(t, err, context.Canceled)
}

// received is what a server receives that is asked once through an endpoint's transport.
func received(t *testing.T, e *Endpoint, method, address, body string) *http.Request {
	t.Helper()
	var got *http.Request
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		assert.NoError(t, r.ParseForm())
		got = r
	}))
	t.Cleanup(server.Close)
	transport, err := newTransport(e)
	require.NoError(t, err)
	req, err := http.NewRequestWithContext(t.Context(), method, server.URL+address, strings.NewReader(body))
	require.NoError(t, err)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := transport.RoundTrip(req)
	require.NoError(t, err)
	require.NoError(t, resp.Body.Close())
	return got
}

func TestParametersOfAnEndpointAreSentWithEachQuery(t *testing.T) {
	e := &Endpoint{Name: "main", Params: url.Values{"latency_offset": {"0s"}, "extra_label": {"a=1", "b=2"}}}
	want := url.Values{"query": {"up"}, "latency_offset": {"0s"}, "extra_label": {"a=1", "b=2"}}
	assert.Equal(t, want, received(t, e, http.MethodPost, "/api/v1/query", "query=up").Form)
	assert.Equal(t, want, received(t, e, http.MethodGet, "/api/v1/query?query=up", "").Form)
}
