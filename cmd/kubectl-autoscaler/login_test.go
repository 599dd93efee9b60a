package main

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// idToken has no valid signature, because a client reads only the expiry.
func idToken(validFor time.Duration) string {
	claims := fmt.Appendf(nil, `{"exp":%d}`, time.Now().Add(validFor).Unix())
	return "header." + base64.RawURLEncoding.EncodeToString(claims) + ".signature"
}

func TestOIDC(t *testing.T) {
	valid := idToken(time.Hour)
	issuer := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/token" {
			serveJSON(map[string]string{"access_token": "unused", "id_token": valid, "refresh_token": "second"})(w, r)
			return
		}
		serveJSON(map[string]string{"token_endpoint": "http://" + r.Host + "/token"})(w, r)
	}))
	t.Cleanup(issuer.Close)

	// logIn runs a command on a cluster that accepts only the valid token, and returns the kubeconfig afterwards.
	logIn := func(t *testing.T, token string) string {
		t.Helper()
		cluster, err := url.Parse(useCluster(t, manifestOf("hpa", "web")).url)
		require.NoError(t, err)
		// A kubeconfig's credentials are sent only over TLS.
		secured := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") != "Bearer "+valid {
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			httputil.NewSingleHostReverseProxy(cluster).ServeHTTP(w, r)
		}))
		t.Cleanup(secured.Close)
		kubeconfig := os.Getenv("KUBECONFIG")
		require.NoError(t, os.WriteFile(kubeconfig, fmt.Appendf(nil, `
clusters: [{name: c, cluster: {server: %q, insecure-skip-tls-verify: true}}]
users: [{name: u, user: {auth-provider: {name: oidc, config: {idp-issuer-url: %q, client-id: c, id-token: %q, refresh-token: first}}}}]
contexts: [{name: c, context: {cluster: c, user: u, namespace: shop}}]
current-context: c`, secured.URL, issuer.URL, token), 0o600))

		_, errs, code := run(t, "", "handover", "hpa/web")

		require.Zero(t, code, errs)
		stored, err := os.ReadFile(kubeconfig)
		require.NoError(t, err)
		return string(stored)
	}
	t.Run("sends the token of the kubeconfig", func(t *testing.T) {
		assert.Contains(t, logIn(t, valid), "refresh-token: first")
	})
	t.Run("renews an expired token, and stores the new refresh token for kubectl", func(t *testing.T) {
		assert.Contains(t, logIn(t, idToken(-time.Hour)), "refresh-token: second")
	})
}
