//go:build integration

package operator

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/internal/httplimit"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/install"
)

func TestPortLimits(t *testing.T) {
	metrics := env.FreeAddress(t)
	c, operator := startOperator(t, "", "--metrics-bind-address="+metrics, "--metrics-secure=true")
	_, trust := c.servingCertificate()
	for name, port := range map[string]struct {
		address, path string
		secure        bool
		status        int
	}{
		"the metrics port": {metrics, "/metrics", true, http.StatusUnauthorized},
		"the probe port":   {operator.ProbeAddress(), "/readyz", false, http.StatusOK},
	} {
		dial := func(t *testing.T) net.Conn {
			t.Helper()
			if port.secure {
				return tls.Client(connect(t, port.address), trust)
			}
			return connect(t, port.address)
		}
		t.Run(name+" rejects large headers", func(t *testing.T) {
			large := strings.Repeat("x", 2*httplimit.MaxHeaderBytes)
			assert.Equal(t, http.StatusRequestHeaderFieldsTooLarge, statusOn(t, dial(t), port.path, large))
		})
		t.Run(name+" closes the oldest connection when it is full, and serves a new one", func(t *testing.T) {
			oldest := dial(t)
			require.Equal(t, port.status, statusOn(t, oldest, port.path, ""))
			fillPort(t, port.address)
			assert.Equal(t, port.status, statusOn(t, dial(t), port.path, ""))
			require.NoError(t, oldest.SetReadDeadline(time.Now().Add(waitTimeout)))
			_, err := io.Copy(io.Discard, oldest)
			assert.NotErrorIs(t, err, os.ErrDeadlineExceeded)
		})
	}
}

// servingCertificate returns the operator's certificate, and the configuration of a client that trusts it.
func (c *cluster) servingCertificate() (tls.Certificate, *tls.Config) {
	c.Helper()
	serving, err := tls.LoadX509KeyPair(c.WebhookCertDir+"/tls.crt", c.WebhookCertDir+"/tls.key")
	require.NoError(c, err)
	ca, err := x509.ParseCertificate(serving.Certificate[1])
	require.NoError(c, err)
	roots := x509.NewCertPool()
	roots.AddCert(ca)
	return serving, &tls.Config{RootCAs: roots, ServerName: install.WebhookHost, MinVersion: tls.VersionTLS12}
}

func connect(t *testing.T, address string) net.Conn {
	t.Helper()
	conn, err := net.Dial("tcp", address)
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	return conn
}

// fillPort opens as many connections as a port keeps, and sends nothing.
func fillPort(t *testing.T, address string) {
	t.Helper()
	for range httplimit.MaxUnauthenticated {
		connect(t, address)
	}
}

// statusOn sends a request on a connection, and leaves that open.
func statusOn(t *testing.T, conn net.Conn, path, authorization string) int {
	t.Helper()
	fmt.Fprintf(conn, "GET %s HTTP/1.1\r\nHost: operator\r\nAuthorization: %s\r\n\r\n", path, authorization)
	response, err := http.ReadResponse(bufio.NewReader(conn), nil)
	require.NoError(t, err)
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, response.Body) // The server may reset the connection after a rejection.
	return response.StatusCode
}
