package webhook

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	certutil "k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

const secretPath = "/unguessable" + AutoScalerPath

// authenticated is a handler that echoes bodies, and is registered at secretPath.
func authenticated(t *testing.T, clientCertificates bool) http.Handler {
	t.Helper()
	c := &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "own"},
		Webhooks:   []admissionv1.ValidatingWebhook{{ClientConfig: admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Path: new(secretPath)}}}},
	}
	a := NewAuthenticator(fake.NewClientBuilder().WithObjects([]client.Object{c}...).Build(), "own", clientCertificates)
	return a.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		_, _ = w.Write(body)
	}))
}

func TestNothingIsReadOfARequestForAnotherPath(t *testing.T) {
	server := httptest.NewServer(authenticated(t, false))
	defer server.Close()
	for _, path := range []string{"/", AutoScalerPath, "/guess" + AutoScalerPath, secretPath + "/"} {
		conn, err := net.Dial("tcp", server.Listener.Addr().String())
		require.NoError(t, err)
		// The body never comes.
		_, err = io.WriteString(conn, "POST "+path+" HTTP/1.1\r\nHost: webhook\r\nContent-Length: 1000000\r\nExpect: 100-continue\r\n\r\n")
		require.NoError(t, err)
		require.NoError(t, conn.SetReadDeadline(time.Now().Add(10*time.Second)))
		status := make([]byte, len("HTTP/1.1 404"))
		_, err = io.ReadFull(conn, status)
		require.NoError(t, err)
		assert.Equal(t, "HTTP/1.1 404", string(status), path)
		require.NoError(t, conn.Close())
	}
}

func TestHashOfTheSecret(t *testing.T) {
	const hash = "/2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a2" // The SHA-256 of "secret" begins like this.
	at := func(path string) admissionv1.WebhookClientConfig {
		return admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Path: new("/secret" + path)}}
	}
	own := metav1.ObjectMeta{Name: "own"}
	a := NewAuthenticator(fake.NewClientBuilder().WithObjects(
		&admissionv1.MutatingWebhookConfiguration{ObjectMeta: own, Webhooks: []admissionv1.MutatingWebhook{{ClientConfig: at(DefaulterPath)}}},
		&admissionv1.ValidatingWebhookConfiguration{ObjectMeta: own, Webhooks: []admissionv1.ValidatingWebhook{{ClientConfig: at(AutoScalerPath)}}},
	).Build(), own.Name, false)

	t.Run("reaches the defaulter even after a rollback has removed it", func(t *testing.T) {
		assert.True(t, a.isRegistered(t.Context(), hash+DefaulterPath))
	})
	t.Run("reaches no other webhook", func(t *testing.T) {
		assert.False(t, a.isRegistered(t.Context(), hash+AutoScalerPath))
		assert.False(t, a.isRegistered(t.Context(), hash+MetricProfilePath))
	})
}

func TestBodiesAreBounded(t *testing.T) {
	server := httptest.NewServer(authenticated(t, false))
	defer server.Close()
	for size, want := range map[int]int{maxBodyBytes: http.StatusOK, maxBodyBytes + 1: http.StatusBadRequest} {
		answer, err := http.Post(server.URL+secretPath, "application/json", bytes.NewReader(make([]byte, size)))
		require.NoError(t, err)
		assert.Equal(t, want, answer.StatusCode, size)
		require.NoError(t, answer.Body.Close())
	}
}

func TestWhereThePlatformHasClientCertificatesTheSecretAloneIsNotEnough(t *testing.T) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	certificate, err := certutil.NewSelfSignedCACert(certutil.Config{CommonName: "kube-apiserver"}, key)
	require.NoError(t, err)
	server := httptest.NewUnstartedServer(authenticated(t, true))
	server.TLS = &tls.Config{ClientCAs: x509.NewCertPool(), ClientAuth: tls.VerifyClientCertIfGiven}
	server.TLS.ClientCAs.AddCert(certificate)
	server.StartTLS()
	defer server.Close()
	status := func(c *http.Client) int {
		answer, err := c.Post(server.URL+secretPath, "application/json", nil)
		require.NoError(t, err)
		defer func() { _ = answer.Body.Close() }()
		return answer.StatusCode
	}
	assert.Equal(t, http.StatusNotFound, status(server.Client()))

	transport := server.Client().Transport.(*http.Transport).Clone()
	transport.TLSClientConfig.Certificates = []tls.Certificate{{Certificate: [][]byte{certificate.Raw}, PrivateKey: key}}
	assert.Equal(t, http.StatusOK, status(&http.Client{Transport: transport}))
}
