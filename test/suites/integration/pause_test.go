//go:build integration

package integration

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPauseAdmission(t *testing.T) {
	patch := func(h *harness, spec string) (string, error) {
		return h.kubectl(nil, "patch", "autoscaler", "web", "--namespace="+h.minimalAutoScaler().Namespace, "--type=merge", `--patch={"spec":{`+spec+`}}`)
	}
	t.Run("keeps its checks and warnings", func(t *testing.T) {
		h := newHarness(t)
		h.mustSend(h.minimalAutoScaler(), "create")
		output, err := patch(h, `"paused":true,"pausedUntil":"2001-01-01T00:00:00Z"`)
		require.NoError(t, err, output)
		assert.Contains(t, output, "this time has passed")
		for _, end := range []string{"tomorrow", "2099-02-30T00:00:00Z", "2099-01-01T00:00:00+99:00"} {
			output, err = patch(h, `"pausedUntil":"`+end+`"`)
			require.Error(t, err, end)
			assert.Contains(t, output, "is invalid", end)
		}
		for _, spec := range []string{`"pausedUntil":"2099-02-29T00:00:00Z"`, `"pausedUntil":"2099-01-01T25:00:00Z"`, `"pausedUntil":5`, `"paused":"yes"`, `"pauseKeepsCount":"yes"`} {
			output, err = patch(h, spec)
			require.Error(t, err, spec)
			assert.Contains(t, output, "is invalid", spec)
		}
	})
	t.Run("needs the webhook for everything but a pause", func(t *testing.T) {
		h := newHarness(t)
		h.mustSend(h.minimalAutoScaler(), "create")
		operatorDown.Store(true)
		t.Cleanup(func() { operatorDown.Store(false) })
		for _, step := range []struct {
			spec   string
			passes bool
		}{
			{`"paused":true,"maxReplicas":77`, false},
			{`"paused":true,"pausedUntil":"2099-01-01T12:00:00Z","pauseReason":"INC-1"`, true},
			{`"pausedUntil":"2099-01-01T13:00:00+02:00"`, false},
			{`"pausedUntil":"2099-01-01T11:00:00-02:00"`, true},
			{`"pauseKeepsCount":true,"pausedUntil":"2001-01-01T00:00:00Z"`, false},
			{`"pauseKeepsCount":true`, true},
			{`"pausedUntil":"2099-12-31T23:59:59.5Z"`, true},
			{`"pausedUntil":"2104-02-29T00:00:00Z"`, true},
			{`"pausedUntil":null`, true},
			{`"paused":false`, false},
			{`"paused":null`, false},
		} {
			output, err := patch(h, step.spec)
			require.Equal(t, step.passes, err == nil, "%s: %s", step.spec, output)
			assert.Equal(t, !step.passes, strings.Contains(output, "failed calling webhook"), output)
			assert.NotContains(t, output, webhookSecret(t), step.spec)
		}
	})
}
