//go:build integration

package integration

import (
	"net/url"
	"path"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/webhook"
)

// webhookSecret returns the first part of the validating webhook's path.
func webhookSecret(t *testing.T) string {
	t.Helper()
	validating, _, err := webhookConfigurations(t.Context())
	require.NoError(t, err)
	registered, err := url.Parse(*validating.Webhooks[0].ClientConfig.URL)
	require.NoError(t, err)
	return path.Base(path.Dir(registered.Path))
}

func TestWebhookSecret(t *testing.T) {
	t.Run("is not in the error of a create while the operator is down", func(t *testing.T) {
		h := newHarness(t)
		operatorDown.Store(true)
		t.Cleanup(func() { operatorDown.Store(false) })
		output, err := h.send(h.minimalAutoScaler(), "create")
		require.Error(t, err)
		require.Contains(t, output, webhook.DefaulterPath)
		assert.NotContains(t, output, webhookSecret(t))
	})
}
