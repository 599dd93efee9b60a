//go:build integration

package integration

import (
	"context"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

// addHangingWebhook registers a fail-open webhook for the scale subresources of the namespace. It never
// responds, so each write waits for its timeout.
func (h *harness) addHangingWebhook(timeoutSeconds int32) {
	h.Helper()
	var called, hangs atomic.Bool
	server := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		called.Store(true)
		_, _ = io.Copy(io.Discard, r.Body) // the server notices a closed connection only after the body
		if hangs.Load() {
			<-r.Context().Done()
		}
	}))
	h.Cleanup(server.Close)
	configuration := &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: h.namespace},
		Webhooks: []admissionv1.ValidatingWebhook{{
			Name: "hangs.example.com", FailurePolicy: new(admissionv1.Ignore), TimeoutSeconds: &timeoutSeconds,
			SideEffects: new(admissionv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
			ClientConfig: admissionv1.WebhookClientConfig{
				URL: &server.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: h.namespace}},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Update},
				Rule:       admissionv1.Rule{APIGroups: []string{"apps"}, APIVersions: []string{"v1"}, Resources: []string{"deployments/scale"}},
			}},
		}},
	}
	h.create(configuration)
	h.Cleanup(func() { _ = admin.Delete(context.Background(), configuration) })
	u := h.as(person, breakGlass)
	require.Eventually(h, func() bool { return scale(h, u, "web", 7, client.DryRunAll) == nil && called.Load() },
		waitTimeout, waitInterval, "the webhook did not take effect")
	hangs.Store(true)
}

func TestSlowScaleWrite(t *testing.T) {
	t.Run("outlasts another webhook that hangs", func(t *testing.T) {
		t.Parallel()
		h := bound(t)
		h.addHangingWebhook(5)
		h.metrics.Value(900)

		a := h.next()

		assert.Equal(t, int32(9), h.replicas())
		h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonManaging)
	})

	t.Run("of the previous leader ends before a new owner is confirmed", func(t *testing.T) {
		t.Parallel()
		h := bound(t)
		h.restart()
		writesEnd := h.clock.Now().Add(30 * time.Second)
		h.options.Arbiter.PreviousLeader = func() binding.PreviousLeader { return binding.PreviousLeader{WritesEnd: writesEnd} }
		h.metrics.Value(500)
		h.poll()
		require.Equal(t, int32(5), h.replicas(), "an owner that stays does not wait")

		h.remove("web")
		h.create(h.autoscaler().Obj())
		h.metrics.Value(900)
		result, err := h.reconcile("web")
		require.NoError(t, err)
		assert.Equal(t, 30*time.Second, result.RequeueAfter)
		assert.Empty(t, h.binding().Spec.TargetUID, "not confirmed")
		assert.Equal(t, int32(5), h.replicas())

		h.clock.SetTime(writesEnd)
		h.poll()
		assert.Equal(t, int32(9), h.replicas())
	})
}
