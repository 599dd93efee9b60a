package certs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cert-manager/cert-manager/pkg/util/pki"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestAnUnusableCertificateNeverReplacesAValidOne(t *testing.T) {
	var failure error
	e := newEnv(t, interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
		return errors.Join(failure, c.Get(ctx, key, obj, opts...))
	}})
	ca := newAuthority(t, now)
	first, second := ca.issue(now), ca.issue(now)
	e.write(first)
	e.refresh(t.Context())
	e.serves(first)

	e.write(with(second, "tls.key", string(first["tls.key"])))
	e.refresh(t.Context())
	e.serves(first)
	require.NoError(t, e.Check())

	failure = errors.New("the API server is down")
	e.refresh(t.Context())
	e.serves(first)
	require.NoError(t, e.Check())

	e.clock.SetTime(now.Add(life + time.Second))
	require.ErrorContains(t, e.Check(), "Secret system/cert cannot be read: the API server is down", "it has expired, and this is why there is no other one")

	failure = nil
	renewed := ca.issue(e.clock.Now())
	e.write(renewed)
	e.refresh(t.Context())
	e.serves(renewed)
	require.NoError(t, e.Check())
}

func TestRecreatedSecret(t *testing.T) {
	e := newEnv(t, interceptor.Funcs{})
	first := newAuthority(t, now).issue(now)
	e.write(first)
	e.refresh(t.Context())

	require.NoError(t, e.client.DeleteAllOf(t.Context(), &corev1.Secret{}, client.InNamespace(e.Secret.Namespace)))
	e.refresh(t.Context())
	e.serves(first)
	require.NoError(t, e.Check())

	fromAnotherCA := newAuthority(t, now).issue(now)
	e.write(fromAnotherCA)
	e.refresh(t.Context())
	e.serves(fromAnotherCA)
}

func TestExpiryMetric(t *testing.T) {
	soon := now.Add(time.Hour)
	leafEnd := now.Add(life)
	ca := newAuthority(t, now)
	expiring := newAuthority(t, soon.Add(-caLife))
	outlivesCA := expiring.issue(now)
	renewed := expiring.renewed(now.Add(caLife))
	for name, tc := range map[string]struct {
		data map[string][]byte
		want time.Time
	}{
		"reports the certificate if it expires first":   {ca.intermediate(now.Add(caLife)).issue(now), leafEnd},
		"reports the certificate without a ca.crt":      {with(outlivesCA, "ca.crt", ""), leafEnd},
		"reports a root that expires first":             {outlivesCA, soon},
		"reports an intermediate CA that expires first": {ca.intermediate(soon).issue(now), soon},
		"ignores a CA that is not in the chain":         {with(ca.issue(now), "ca.crt", string(expiring.pem)+string(ca.pem)), leafEnd},
		"ignores a CA whose renewal comes after it":     {with(outlivesCA, "ca.crt", string(expiring.pem)+renewed), leafEnd},
		"ignores a CA whose renewal comes before it":    {with(outlivesCA, "ca.crt", renewed+string(expiring.pem)), leafEnd},
	} {
		t.Run(name, func(t *testing.T) {
			e := newEnv(t, interceptor.Funcs{})
			// The metric has to follow even if only ca.crt changes.
			e.write(outlivesCA)
			e.refresh(t.Context())

			e.write(tc.data)
			e.refresh(t.Context())

			e.serves(tc.data)
			assert.Equal(t, float64(tc.want.Unix()), testutil.ToFloat64(e.Watcher))
		})
	}
}

func TestStart(t *testing.T) {
	e := newEnv(t, interceptor.Funcs{})
	require.ErrorIs(t, e.Check(), errNotRead)
	assert.Zero(t, testutil.CollectAndCount(e.Watcher))
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- e.Start(ctx) }()
	step := func(interval time.Duration) {
		t.Helper()
		require.Eventually(t, e.clock.HasWaiters, 10*time.Second, time.Millisecond)
		e.clock.Step(interval)
		require.Eventually(t, e.clock.HasWaiters, 10*time.Second, time.Millisecond)
	}

	for range eventInterval/retryInterval - 1 {
		step(retryInterval)
	}
	assert.Empty(t, e.events.Events, "an install has its certificate sooner")
	step(retryInterval)
	assert.Equal(t, "Warning CertificateNotReady the Secret system/cert does not exist", <-e.events.Events)

	ca := newAuthority(t, now)
	first := ca.issue(now)
	e.write(first)
	step(retryInterval)
	e.serves(first)
	require.NoError(t, e.Check())
	leaf, err := e.GetCertificate(nil)
	require.NoError(t, err)
	assert.Equal(t, float64(leaf.Leaf.NotAfter.Unix()), testutil.ToFloat64(e.Watcher))
	problems, err := testutil.CollectAndLint(e.Watcher)
	require.NoError(t, err)
	assert.Empty(t, problems)

	second := ca.issue(now)
	e.write(second)
	step(pollInterval)
	e.serves(second)

	e.clock.SetTime(now.Add(life + time.Minute))
	require.ErrorContains(t, e.Check(), "the certificate expired at 2026-03-02T12:00:00Z and was not renewed")
	assert.Equal(t, "Warning CertificateNotReady the Secret system/cert: the certificate expired at 2026-03-02T12:00:00Z and was not renewed", <-e.events.Events)

	cancel()
	require.NoError(t, <-ended)
}

// serve answers HTTPS requests with a replica's certificate, and returns its URL.
func serve(t *testing.T, w *Watcher) string {
	t.Helper()
	listener, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{GetCertificate: w.GetCertificate, MinVersion: tls.VersionTLS12})
	require.NoError(t, err)
	server := &http.Server{Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}), ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(func() { _ = server.Close() })
	return "https://" + listener.Addr().String()
}

// Two replicas are called all the time, with a new handshake for each request, while the
// certificate is renewed fifty times.
func TestFC36RenewalsFailNoRequest(t *testing.T) {
	e := newEnv(t, interceptor.Funcs{})
	at := time.Now().Add(-time.Hour) // Clients verify certificates with the real clock.
	e.clock.SetTime(time.Now())
	ca := newAuthority(t, at)
	e.write(ca.issue(at))
	roots := x509.NewCertPool()
	roots.AddCert(ca.certificate)
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	var requests, failures atomic.Int64
	replicas := []*Watcher{e.Watcher, e.replica()}
	for _, w := range replicas {
		w.refresh(t.Context())
		url := serve(t, w)
		caller := &http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}}}
		running.Go(func() {
			for ctx.Err() == nil {
				requests.Add(1)
				response, err := caller.Get(url)
				if err != nil {
					failures.Add(1)
					t.Log(err)
					continue
				}
				_ = response.Body.Close()
			}
		})
		running.Go(func() {
			for ctx.Err() == nil {
				w.refresh(ctx)
			}
		})
	}

	var last map[string][]byte
	for range 50 {
		last = ca.issue(at)
		e.write(last)
	}

	leaf, err := pki.DecodeX509CertificateBytes(last["tls.crt"])
	require.NoError(t, err)
	served := func() bool {
		for _, w := range replicas {
			if current, err := w.GetCertificate(nil); err != nil || !current.Leaf.Equal(leaf) {
				return false
			}
		}
		return requests.Load() > 100
	}
	assert.Eventually(t, served, 30*time.Second, 5*time.Millisecond)
	cancel()
	running.Wait()
	assert.Zero(t, failures.Load())
}
