package binding

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding/workload"
)

func pausedHPAs(t *testing.T, m *Managers) (found []string) {
	t.Helper()
	require.NoError(t, m.EachPausedHPA(t.Context(), "shop", func(target workload.Key, hpa string) { found = append(found, string(target)+" "+hpa) }))
	return found
}

func TestEachPausedHPA(t *testing.T) {
	for name, tc := range map[string]struct {
		annotation, value, hpa string
		want                   []string
	}{
		"finds a pause at a count":          {"paused-replicas", "0", "", []string{"web keda-hpa-scaler"}},
		"finds a plain pause":               {"paused", "true", "", []string{"web keda-hpa-scaler"}},
		"treats other text as true":         {"paused", "yes", "", []string{"web keda-hpa-scaler"}},
		"uses the configured name":          {"paused", "true", "own", []string{"web own"}},
		"skips a pause that is off":         {"paused", "false", "", nil},
		"skips a pause that keeps the HPA":  {"paused-scale-in", "true", "", nil},
		"skips a name that no HPA can have": {"paused", "true", "a/web=", nil},
	} {
		t.Run(name, func(t *testing.T) {
			scaler := manager("ScaledObject", "scaler", "web")
			scaler.SetAnnotations(map[string]string{"autoscaling.keda.sh/" + tc.annotation: tc.value})
			require.NoError(t, unstructured.SetNestedField(scaler.Object, tc.hpa, "spec", "advanced", "horizontalPodAutoscalerConfig", "name"))
			assert.Equal(t, tc.want, pausedHPAs(t, newManagers(t, nil, scaler)), "live")

			m := newManagers(t, nil)
			after, err := m.reduce(t.Context(), scaler)
			require.NoError(t, err)
			m.kinds[0].cached, m.kinds[0].hasSynced = newManagers(t, nil, after.(client.Object)).options.Cached, func() bool { return true }
			assert.Equal(t, tc.want, pausedHPAs(t, m), "cached")
			m.kinds[0].handled.Add("shop/scaler", after)
			assert.Len(t, m.NamespacesWithPauses(), len(tc.want))
			assert.Equal(t, tc.want != nil, m.kinds[0].conflict(after.(client.Object), "web").Paused)

			before, err := m.reduce(t.Context(), manager("ScaledObject", "scaler", "web"))
			require.NoError(t, err)
			var changed []string
			m.OnChange(func(_ string, target workload.Key) { changed = append(changed, string(target)) })
			m.notify(before, after)
			m.notify(after, before)
			assert.Len(t, changed, 2*len(tc.want), "the start and the end of a pause")
		})
	}
	t.Run("finds nothing without the CRD", func(t *testing.T) {
		assert.Empty(t, pausedHPAs(t, newManagers(t, map[string]error{"ScaledObjectList": &meta.NoKindMatchError{}})))
	})
}
