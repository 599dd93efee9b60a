package webhook

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/internal/httplimit"
)

// maxRequests is how many requests are read at the same time.
const maxRequests = 64

// Authenticator accepts webhook requests from the API server only. It recognizes the API server by
// the path, whose secret part is only in the webhook configurations, and by a client certificate if
// the platform has one.
type Authenticator struct {
	configurations client.Reader
	name           string
	// requireCertificate: the server verifies client certificates.
	requireCertificate bool
	requests           chan struct{}
	sizeLimit          sizeLimit
}

// NewAuthenticator returns an Authenticator for the webhook configurations with this name.
func NewAuthenticator(configurations client.Reader, name string, requireCertificate bool) *Authenticator {
	return &Authenticator{configurations: configurations, name: name, requireCertificate: requireCertificate, requests: make(chan struct{}, maxRequests)}
}

// Handler passes requests from the API server on. All others get 404, before their body is read.
func (a *Authenticator) Handler(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if a.requireCertificate && (r.TLS == nil || len(r.TLS.VerifiedChains) == 0) || !a.isRegistered(r.Context(), r.URL.Path) {
			http.NotFound(w, r)
			return
		}
		httplimit.MarkAuthenticated(r)
		select {
		case a.requests <- struct{}{}:
			defer func() { <-a.requests }()
		case <-r.Context().Done():
			return
		}
		a.sizeLimit.serve(w, r, next)
	})
}

// isRegistered reports whether a webhook configuration has this path.
func (a *Authenticator) isRegistered(ctx context.Context, path string) bool {
	var validating admissionv1.ValidatingWebhookConfiguration
	var mutating admissionv1.MutatingWebhookConfiguration
	for _, configuration := range []client.Object{&validating, &mutating} {
		err := a.configurations.Get(ctx, client.ObjectKey{Name: a.name}, configuration)
		if client.IgnoreNotFound(err) != nil {
			log.FromContext(ctx).Error(err, "a webhook configuration cannot be read, so requests are rejected")
		}
	}
	matches := func(c *admissionv1.WebhookClientConfig) bool {
		return slices.ContainsFunc(acceptedPaths(pathOf(c)), func(accepted string) bool {
			return subtle.ConstantTimeCompare([]byte(path), []byte(accepted)) == 1
		})
	}
	for i := range validating.Webhooks {
		if matches(&validating.Webhooks[i].ClientConfig) {
			return true
		}
	}
	for i := range mutating.Webhooks {
		if matches(&mutating.Webhooks[i].ClientConfig) {
			return true
		}
	}
	return false
}

// acceptedPaths adds the form of the defaulter's path that has a hash of the secret, as the chart computes it.
// A rollback can remove that form from the configuration while requests for it are under way.
func acceptedPaths(registered string) []string {
	prefix, isDefaulter := strings.CutSuffix(registered, DefaulterPath)
	if !isDefaulter {
		return []string{registered}
	}
	hash := sha256.Sum256([]byte(strings.TrimPrefix(prefix, "/")))
	return []string{registered, fmt.Sprintf("/%.50s%s", hex.EncodeToString(hash[:]), DefaulterPath)}
}

func pathOf(c *admissionv1.WebhookClientConfig) string {
	if c.URL == nil {
		return ptr.Deref(c.Service.Path, "")
	}
	parsed, err := url.Parse(*c.URL)
	if err != nil {
		return ""
	}
	return parsed.Path
}
