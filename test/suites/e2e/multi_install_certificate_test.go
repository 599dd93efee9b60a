//go:build release

package e2e

import (
	"context"
	"crypto/ecdsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/cert-manager/cert-manager/pkg/util/pki"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// manualIssuer manages the second install's certificate as an administrator would: the CA, the Secret
// and the webhook CA bundles.
type manualIssuer struct {
	*testEnv
	secret string
	ca     *x509.Certificate
	key    *ecdsa.PrivateKey
	bundle []byte // The CA as PEM.
	// notAfter is when the certificate in the Secret expires.
	notAfter time.Time
}

// newManualIssuer creates a CA and the serving Secret. Call it before the second install.
func (w *testEnv) newManualIssuer(lifetime time.Duration) *manualIssuer {
	w.Helper()
	k := &manualIssuer{testEnv: w, secret: "kept-by-hand"}
	var err error
	k.key, err = pki.GenerateECPrivateKey(pki.ECCurve256)
	require.NoError(w, err)
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "by hand"},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	k.bundle, k.ca, err = pki.SignCertificate(template, template, k.key.Public(), k.key)
	require.NoError(w, err)
	w.create(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: second, Name: k.secret}, Type: corev1.SecretTypeTLS, Data: k.issue(lifetime)})
	return k
}

// issue returns Secret data with a new certificate.
func (k *manualIssuer) issue(lifetime time.Duration) map[string][]byte {
	k.Helper()
	key, err := pki.GenerateECPrivateKey(pki.ECCurve256)
	require.NoError(k, err)
	k.notAfter = time.Now().Add(lifetime).Truncate(time.Second)
	certificate, _, err := pki.SignCertificate(&x509.Certificate{
		SerialNumber: big.NewInt(k.notAfter.Unix()), DNSNames: []string{secondName + "-webhook." + second + ".svc"},
		NotBefore: time.Now().Add(-time.Minute), NotAfter: k.notAfter,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}, k.ca, key.Public(), k.key)
	require.NoError(k, err)
	private, err := pki.EncodePKCS8PrivateKey(key)
	require.NoError(k, err)
	return map[string][]byte{corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: private}
}

func (k *manualIssuer) injectCABundle() {
	k.Helper()
	var v admissionv1.ValidatingWebhookConfiguration
	var m admissionv1.MutatingWebhookConfiguration
	key := client.ObjectKey{Name: secondName}
	require.NoError(k, errors.Join(k.client.Get(k.Context(), key, &v), k.client.Get(k.Context(), key, &m)))
	for i := range v.Webhooks {
		require.Empty(k, v.Webhooks[i].ClientConfig.CABundle, "the CA bundle must not be injected in provided mode")
		v.Webhooks[i].ClientConfig.CABundle = k.bundle
	}
	for i := range m.Webhooks {
		m.Webhooks[i].ClientConfig.CABundle = k.bundle
	}
	require.NoError(k, errors.Join(k.client.Update(k.Context(), &v), k.client.Update(k.Context(), &m)))
}

// expireAndRenew lets the certificate expire, checks the effects, and renews it.
func (k *manualIssuer) expireAndRenew(w *testEnv) {
	before := w.operatorPods(secondRelease, second)
	require.Len(w, before, 2)
	require.True(w, time.Now().Before(k.notAfter), "the install took longer than the certificate lives: %s", k.notAfter)
	for i := range before {
		k.expectExpiryMetric(w, &before[i], k.notAfter)
	}

	w.eventually("both replicas to be not ready", time.Until(k.notAfter)+timeout, func(ctx context.Context) error { return w.checkReadyReplicas(ctx, 0) })
	after := time.Since(k.notAfter)
	assert.Positive(w, after, "replicas became unready before the certificate expired")
	for i := range before {
		output := w.readyz(before[i].Name)
		assert.Contains(w, output, "the certificate expired at "+k.notAfter.UTC().Format(time.RFC3339)+" and was not renewed")
		assert.Contains(w, output, "[+]caches ok")
	}
	// The Service's endpoints lag behind its pods. Until they catch up, a connection from before the expiry still works.
	w.eventually("calls of the webhook to fail", timeout, func(ctx context.Context) error {
		err := w.client.Create(ctx, w.invalidAutoScaler(warehouse), client.DryRunAll)
		require.Error(w, err, "admission must fail closed")
		if !strings.Contains(err.Error(), "failed calling webhook") {
			return err
		}
		return nil
	})
	w.waitForInvalidDenied(shop)

	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: second, Name: k.secret}}
	require.NoError(w, w.client.Get(w.Context(), client.ObjectKeyFromObject(secret), secret))
	secret.Data = k.issue(time.Hour)
	require.NoError(w, w.client.Update(w.Context(), secret))
	renewed := w.eventually("both replicas to be ready again", 2*timeout, func(ctx context.Context) error { return w.checkReadyReplicas(ctx, 2) })
	w.waitForInvalidDenied(warehouse)
	now := w.operatorPods(secondRelease, second)
	require.Len(w, now, 2)
	for i := range now {
		assert.Zero(w, now[i].Status.ContainerStatuses[0].RestartCount)
		assert.Contains(w, []string{before[0].Name, before[1].Name}, now[i].Name)
		k.expectExpiryMetric(w, &now[i], k.notAfter)
	}
	w.report("- a certificate that expires: both replicas were not ready %.0f s later, and `/readyz` says why; the other install went on. "+
		"A new one in the Secret: ready again after %.0f s, without a restart", after.Seconds(), renewed.Seconds())
}

// checkReadyReplicas returns nil if exactly want replicas of the second install are ready.
func (w *testEnv) checkReadyReplicas(ctx context.Context, want int) error {
	pods, err := w.podsOf(ctx, secondRelease, second)
	if err != nil {
		return err
	}
	ready := 0
	for i := range pods {
		for _, c := range pods[i].Status.Conditions {
			if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
				ready++
			}
		}
	}
	if ready != want || len(pods) != 2 {
		return fmt.Errorf("%d of %d replicas are ready", ready, len(pods))
	}
	return nil
}

// readyz returns the /readyz body of an unready replica of the second install.
func (w *testEnv) readyz(pod string) string {
	w.Helper()
	output, err := w.clientset.CoreV1().Pods(second).ProxyGet("http", pod, "8081", "readyz", nil).DoRaw(w.Context())
	require.Error(w, err, "readyz must fail")
	return string(output)
}

// expectExpiryMetric checks that a replica exports notAfter as its certificate's expiry time.
func (k *manualIssuer) expectExpiryMetric(w *testEnv, pod *corev1.Pod, notAfter time.Time) {
	w.Helper()
	if !w.canReachPods() {
		return
	}
	token, err := w.clientset.CoreV1().ServiceAccounts(monitoring).CreateToken(w.Context(), "prometheus", &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	require.NoError(w, err)
	request, err := http.NewRequestWithContext(w.Context(), http.MethodGet, "https://"+net.JoinHostPort(pod.Status.PodIP, "8443")+"/metrics", http.NoBody)
	require.NoError(w, err)
	request.Header.Set("Authorization", "Bearer "+token.Status.Token)
	roots := x509.NewCertPool()
	roots.AddCert(k.ca)
	scraper := &http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{
		MinVersion: tls.VersionTLS12, RootCAs: roots, ServerName: secondName + "-webhook." + second + ".svc",
	}}}
	response, err := scraper.Do(request)
	require.NoError(w, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	require.NoError(w, err)
	require.Equal(w, http.StatusOK, response.StatusCode, string(text))
	want := fmt.Sprintf("\nautoscale_serving_certificate_not_after_timestamp_seconds %g\n", float64(notAfter.Unix()))
	assert.Contains(w, string(text), want)
}
