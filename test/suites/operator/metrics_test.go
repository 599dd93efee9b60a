//go:build integration

package operator

import (
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/test/env"
)

func TestMetricsAreForThoseWhoMayGetThem(t *testing.T) {
	address := env.FreeAddress(t)
	c, _ := startOperator(t, "", "--metrics-bind-address="+address, "--metrics-secure=true")
	serving, trust := c.servingCertificate()
	scraper := &http.Client{Transport: &http.Transport{ForceAttemptHTTP2: true, TLSClientConfig: trust}}
	scrape := func(token string) (int, string) {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "https://"+address+"/metrics", http.NoBody)
		require.NoError(t, err)
		if token != "" {
			request.Header.Set("Authorization", "Bearer "+token)
		}
		response, err := scraper.Do(request)
		require.NoError(t, err)
		defer response.Body.Close()
		assert.Equal(t, "HTTP/1.1", response.Proto)
		text, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		return response.StatusCode, string(text)
	}
	token := func(name string) string {
		account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: name}}
		c.create(account)
		request := &authenticationv1.TokenRequest{}
		require.NoError(t, c.user.SubResource("token").Create(t.Context(), account, request))
		return request.Status.Token
	}

	code, _ := scrape("")
	assert.Equal(t, http.StatusUnauthorized, code)
	code, _ = scrape("nonsense")
	assert.NotEqual(t, http.StatusOK, code)
	code, _ = scrape(token("nobody"))
	assert.Equal(t, http.StatusForbidden, code)

	prometheus, reader := token("prometheus"), metav1.ObjectMeta{Name: "metrics-reader"}
	c.create(&rbacv1.ClusterRole{ObjectMeta: reader, Rules: []rbacv1.PolicyRule{{NonResourceURLs: []string{"/metrics"}, Verbs: []string{"get"}}}},
		&rbacv1.ClusterRoleBinding{
			ObjectMeta: reader, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: reader.Name},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: c.namespace, Name: "prometheus"}},
		})
	// The operator caches a denial for 30 s, so wait for the role before scraping.
	eventually(c, true, func() bool {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User:                  "system:serviceaccount:" + c.namespace + ":prometheus",
			NonResourceAttributes: &authorizationv1.NonResourceAttributes{Path: "/metrics", Verb: "get"},
		}}
		require.NoError(t, c.user.Create(t.Context(), review))
		return review.Status.Allowed
	}, "the role is in effect")
	code, text := scrape(prometheus)
	assert.Equal(t, http.StatusOK, code)
	assert.Contains(t, text, "\nautoscale_leader ")
	assert.Contains(t, text, fmt.Sprintf("\nautoscale_serving_certificate_not_after_timestamp_seconds %g\n", float64(serving.Leaf.NotAfter.Unix())))

	t.Run("keeps the connection of an authorized scraper when the port is full", func(t *testing.T) {
		_, trust := c.servingCertificate()
		conn, err := tls.Dial("tcp", address, trust)
		require.NoError(t, err)
		defer conn.Close()
		require.Equal(t, http.StatusOK, statusOn(t, conn, "/metrics", "Bearer "+prometheus))
		fillPort(t, address)
		// The server accepts connections in order, so it has seen all the others by then.
		newest, err := tls.Dial("tcp", address, trust)
		require.NoError(t, err)
		defer newest.Close()
		assert.Equal(t, http.StatusOK, statusOn(t, conn, "/metrics", "Bearer "+prometheus))
	})
}
