//go:build integration

package integration

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// send passes the manifest of an AutoScaler to a kubectl command.
func (h *harness) send(a *v1alpha1.AutoScaler, command ...string) (string, error) {
	h.Helper()
	manifest, err := yaml.Marshal(toUnstructured(h.T, a, func(map[string]any) {}).Object)
	require.NoError(h, err)
	return h.kubectl(manifest, append(command, "--filename=-")...)
}

func (h *harness) mustSend(a *v1alpha1.AutoScaler, command ...string) {
	h.Helper()
	output, err := h.send(a, command...)
	require.NoError(h, err, output)
}

func TestReplace(t *testing.T) {
	begin := func(t *testing.T, behavior *v1alpha1.Behavior, command ...string) (*harness, *v1alpha1.AutoScaler) {
		t.Helper()
		h := newHarness(t)
		h.setPlatformDefaults(oldDefaults)
		a := h.minimalAutoScaler()
		a.Spec.Behavior = behavior
		h.mustSend(a, command...)
		t.Cleanup(func() { operatorDown.Store(false) })
		return h, a
	}

	for name, tc := range map[string]struct {
		behavior *v1alpha1.Behavior
		command  []string
	}{
		"created without a behavior":          {nil, []string{"create"}},
		"applied with a behavior":             {&v1alpha1.Behavior{ToleranceUp: "0.2"}, []string{"apply"}},
		"applied server-side with a behavior": {&v1alpha1.Behavior{ToleranceUp: "0.2"}, []string{"apply", "--server-side"}},
	} {
		t.Run("of an unchanged manifest works with the operator up or down: "+name, func(t *testing.T) {
			h, a := begin(t, tc.behavior, tc.command...)
			before := h.get("web")
			h.setPlatformDefaults(newDefaults)
			h.mustSend(a, "replace")
			assert.Equal(t, before.Spec, h.get("web").Spec)
			assert.Equal(t, before.Generation, h.get("web").Generation)

			operatorDown.Store(true)
			h.mustSend(a, "replace")
			h.mustSend(a, "replace")

			operatorDown.Store(false)
			a.Spec.MaxReplicas++
			h.mustSend(a, "replace")
			assert.Equal(t, newDefaults.PollIntervalSeconds, h.get("web").Spec.PollIntervalSeconds, "the next change stores defaults again")
		})
	}

	t.Run("of a changed manifest fails with the operator down", func(t *testing.T) {
		h, a := begin(t, &v1alpha1.Behavior{ToleranceUp: "0.2"}, "create")
		a.Spec.PollIntervalSeconds, a.Spec.DryRun = 45, true
		h.mustSend(a, "replace")
		operatorDown.Store(true)
		for name, change := range map[string]func(s *v1alpha1.AutoScalerSpec){
			"another maximum":         func(s *v1alpha1.AutoScalerSpec) { s.MaxReplicas++ },
			"another tolerance":       func(s *v1alpha1.AutoScalerSpec) { s.Behavior.ToleranceUp = "0.4" },
			"another default":         func(s *v1alpha1.AutoScalerSpec) { s.Behavior.ToleranceDown = "0.4" },
			"a new field":             func(s *v1alpha1.AutoScalerSpec) { s.Paused = true },
			"a new field of behavior": func(s *v1alpha1.AutoScalerSpec) { s.Behavior.ScaleDownMinIntervalSeconds = new(int32(9)) },
			"without its behavior":    func(s *v1alpha1.AutoScalerSpec) { s.Behavior = nil },
			"without its interval":    func(s *v1alpha1.AutoScalerSpec) { s.PollIntervalSeconds = 0 },
			"without dryRun":          func(s *v1alpha1.AutoScalerSpec) { s.DryRun = false },
		} {
			changed := a.DeepCopy()
			change(&changed.Spec)
			output, err := h.send(changed, "replace")
			require.Error(t, err, name)
			assert.Contains(t, output, "failed calling webhook", name)
			assert.NotContains(t, output, webhookSecret(t), name)
		}
	})
}
