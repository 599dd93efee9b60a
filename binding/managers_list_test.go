package binding

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestAnInvalidManagerIsLoggedOnce(t *testing.T) {
	m := newManagers(t, nil, manager("ScaledObject", "valid", "web"), manager("ScaledObject", "invalid", ""))
	var lines []string
	for range 2 {
		require.NoError(t, m.FindLive(logged(t, &lines), "shop", "other"))
	}
	assert.Len(t, lines, 1)
}

func TestConflicts(t *testing.T) {
	m := newManagers(t, nil)
	order, conflicts, err := m.Conflicts(t.Context(), manager("ScaledObject", "queue", "web"))
	require.NoError(t, err)
	assert.Zero(t, order)
	assert.Equal(t, []*ManagerError{{Namespace: "shop", Target: "web", Kind: "ScaledObject", Name: "queue", Resource: "scaledobjects.keda.sh"}}, conflicts)

	order, conflicts, err = m.Conflicts(t.Context(), builders.Deployment("shop", "web", 1))
	require.NoError(t, err)
	assert.Equal(t, -1, order)
	assert.Empty(t, conflicts)

	_, _, err = m.Conflicts(t.Context(), manager("ScaledObject", "invalid", ""))
	assert.Error(t, err)
}

func TestFind(t *testing.T) {
	t.Run("names the first HPA, however each spells the kind", func(t *testing.T) {
		a, b := hpa("a", "web"), hpa("b", "web")
		a.Spec.ScaleTargetRef = autoscalingv2.CrossVersionObjectReference{APIVersion: "example.com/v1", Kind: "pool", Name: "web"}
		b.Spec.ScaleTargetRef = autoscalingv2.CrossVersionObjectReference{APIVersion: "example.com/v1", Kind: "Pool", Name: "web"}
		eachFind(t, newManagers(t, nil, a, b), "Pool.example.com:web", func(t *testing.T, err error) {
			t.Helper()
			assert.ErrorContains(t, err, `"a" already scales Pool "web"`)
		})
	})
}

func TestListOfPauses(t *testing.T) {
	t.Run("is empty if KEDA is not registered", func(t *testing.T) {
		m, err := NewManagers(ManagersOptions{})
		require.NoError(t, err)
		assert.NoError(t, m.EachPausedHPA(t.Context(), "shop", nil))
	})
	t.Run("reports a failure, with or without a cache", func(t *testing.T) {
		m := newManagers(t, map[string]error{"ScaledObjectList": assert.AnError})
		assert.ErrorIs(t, m.EachPausedHPA(t.Context(), "shop", nil), assert.AnError)
		m.kinds[0].cached, m.kinds[0].hasSynced = m.options.Cached, func() bool { return true }
		assert.ErrorIs(t, m.EachPausedHPA(t.Context(), "shop", nil), assert.AnError)
	})
	t.Run("has a paused count, whatever the other annotation says", func(t *testing.T) {
		paused := manager("ScaledObject", "second", "web")
		paused.SetAnnotations(map[string]string{"autoscaling.keda.sh/paused-replicas": "9", "autoscaling.keda.sh/paused": "false"})
		var found []string
		m := newManagers(t, nil, manager("ScaledObject", "first", "api"), paused)
		require.NoError(t, m.EachPausedHPA(t.Context(), "shop", func(target workload.Key, _ string) { found = append(found, string(target)) }))
		assert.Equal(t, []string{"web"}, found)
	})
}

func TestManagerThatMayOwnPods(t *testing.T) {
	assert.ErrorContains(t, &ManagerError{Resource: "scalers.example.com"}, "change it so that it no longer scales this workload")
	assert.ErrorContains(t, &ManagerError{Resource: "rollouts.argoproj.io"}, "point spec.targetRef at the Rollout")
	assert.ErrorContains(t, &ManagerError{Resource: "hpa", CreatedBy: `App "shop"`}, `turn off autoscaling in App "shop"`)
}
