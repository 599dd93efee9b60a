package webhook

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/internal/httplimit"
)

// startServer returns a function that opens a connection.
func startServer(t *testing.T) func() net.Conn {
	t.Helper()
	return startDrainingServer(t, new(atomic.Bool))
}

func startDrainingServer(t *testing.T, draining *atomic.Bool) func() net.Conn {
	t.Helper()
	template := httptest.NewTLSServer(nil) // for a free port and a certificate
	template.Close()
	address := template.Listener.Addr().(*net.TCPAddr)
	s := NewServer(address.Port, func(c *tls.Config) {
		c.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return &template.TLS.Certificates[0], nil }
	}, draining.Load)
	s.Register("/{secret}"+AutoScalerPath, authenticated(t, false))
	stopped := make(chan error)
	go func() { stopped <- s.Start(t.Context()) }()
	t.Cleanup(func() { assert.NoError(t, <-stopped) })
	require.Eventually(t, func() bool { return s.StartedChecker()(nil) == nil }, 10*time.Second, time.Millisecond)
	return func() net.Conn {
		conn, err := tls.Dial("tcp", address.String(), template.Client().Transport.(*http.Transport).TLSClientConfig)
		require.NoError(t, err)
		t.Cleanup(func() { _ = conn.Close() })
		return conn
	}
}

func post(t *testing.T, conn net.Conn, path string) (status int) {
	t.Helper()
	fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: webhook\r\n\r\n", path)
	response, err := http.ReadResponse(bufio.NewReader(conn), nil)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	return response.StatusCode
}

func requireClosed(t *testing.T, conn net.Conn) {
	t.Helper()
	require.NoError(t, conn.SetReadDeadline(time.Now().Add(3*httplimit.ReadTimeout)))
	_, err := io.Copy(io.Discard, conn)
	require.NotErrorIs(t, err, os.ErrDeadlineExceeded)
}

func TestServerBoundsHeaders(t *testing.T) {
	assert.Equal(t, http.StatusRequestHeaderFieldsTooLarge, post(t, startServer(t)(), "/"+strings.Repeat("x", 2*httplimit.MaxHeaderBytes)))
}

func TestServerClosesConnectionsWhoseBodyNeverComes(t *testing.T) {
	t.Parallel()
	dial := startServer(t)
	conns := map[string]net.Conn{"/": dial(), "/guess" + AutoScalerPath: dial(), secretPath: dial()}
	for path, conn := range conns {
		fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: webhook\r\nContent-Length: 100\r\n\r\n", path)
	}
	for _, conn := range conns {
		requireClosed(t, conn)
	}
}

func TestServerBoundsConnectionsWithoutLockingOutTheAPIServer(t *testing.T) {
	t.Parallel()
	dial := startServer(t)
	apiServer, oldest := dial(), dial()
	require.Equal(t, http.StatusOK, post(t, apiServer, secretPath))
	require.Equal(t, http.StatusNotFound, post(t, oldest, "/guess"+AutoScalerPath))
	for range httplimit.MaxUnauthenticated {
		post(t, dial(), "/")
	}
	requireClosed(t, oldest)
	assert.Equal(t, http.StatusOK, post(t, apiServer, secretPath))
	assert.Equal(t, http.StatusOK, post(t, dial(), secretPath))
}

func TestServerDrains(t *testing.T) {
	t.Run("ends a connection after its next response", func(t *testing.T) {
		var draining atomic.Bool
		apiServer := startDrainingServer(t, &draining)()
		require.Equal(t, http.StatusOK, post(t, apiServer, secretPath))
		draining.Store(true)
		assert.Equal(t, http.StatusOK, post(t, apiServer, secretPath))
		requireClosed(t, apiServer)
	})
}
