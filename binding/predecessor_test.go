package binding

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	toolscache "k8s.io/client-go/tools/cache"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestDeparted(t *testing.T) {
	hpa, retargeted, ofKEDA := builders.HPA("shop", "old", "web"), builders.HPA("shop", "old", "api"), builders.HPA("shop", "keda-hpa-queue", "web")
	ofKEDA.OwnerReferences = []metav1.OwnerReference{{Kind: "ScaledObject", Name: "queue", Controller: new(true)}}
	scaledObject := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "queue"}}
	type handler = toolscache.ResourceEventHandler
	for name, tc := range map[string]struct {
		events func(hpas, keda handler)
		want   *v1alpha1.ManagerReference
	}{
		"is a deleted HPA": {func(hpas, _ handler) { hpas.OnDelete(hpa) }, &v1alpha1.ManagerReference{Resource: "hpa", Name: "old"}},
		"is an HPA whose deletion the watch missed": {
			func(hpas, _ handler) { hpas.OnDelete(toolscache.DeletedFinalStateUnknown{Obj: hpa}) }, &v1alpha1.ManagerReference{Resource: "hpa", Name: "old"},
		},
		"is an HPA with another target": {func(hpas, _ handler) { hpas.OnUpdate(hpa, retargeted) }, &v1alpha1.ManagerReference{Resource: "hpa", Name: "old"}},
		"is not an HPA that stays":      {func(hpas, _ handler) { hpas.OnUpdate(hpa, hpa) }, nil},
		"is the ScaledObject, not its HPA": {
			func(hpas, keda handler) { keda.OnDelete(scaledObject); hpas.OnDelete(ofKEDA) },
			&v1alpha1.ManagerReference{Resource: "scaledobjects.keda.sh", Name: "queue"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			m, err := NewManagers(ManagersOptions{Registered: DefaultManagers()[:1]})
			require.NoError(t, err)

			tc.events(m.departureHandler(m.kinds[1], HPATargets), m.departureHandler(m.kinds[0], func(client.Object) []workload.Key { return []workload.Key{"web"} }))

			assert.Equal(t, tc.want, latestPredecessor(nil, m.Departed("shop", "web")))
			assert.Nil(t, m.Departed("bank", "web"))
		})
	}
}

// In each case the cache has dropped all managers, and the events are those that the handlers have received by then.
func TestLastSeen(t *testing.T) {
	old, hpa, ofKEDA := builders.HPA("shop", "old", "web"), builders.HPA("shop", "web", "web"), builders.HPA("shop", "keda-hpa-queue", "web")
	ofKEDA.OwnerReferences = []metav1.OwnerReference{{Kind: "ScaledObject", Name: "queue", Controller: new(true)}}
	scaledObject := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "queue"}}
	type handler = toolscache.ResourceEventHandler
	for name, tc := range map[string]struct {
		events func(hpas, keda handler)
		want   string
	}{
		"is an HPA whose deletion is still to be handled": {func(hpas, _ handler) { hpas.OnAdd(hpa, true) }, "web"},
		"is an HPA whose deletion has been handled":       {func(hpas, _ handler) { hpas.OnAdd(hpa, true); hpas.OnDelete(hpa) }, "web"},
		"is an HPA that had another target at first":      {func(hpas, _ handler) { hpas.OnUpdate(builders.HPA("shop", "web", "api"), hpa) }, "web"},
		"is the last of two HPAs":                         {func(hpas, _ handler) { hpas.OnAdd(hpa, true); hpas.OnAdd(old, true); hpas.OnDelete(old) }, "web"},
		"is a ScaledObject that goes with its HPA":        {func(hpas, keda handler) { keda.OnAdd(scaledObject, true); hpas.OnAdd(ofKEDA, true) }, "queue"},
		"is a ScaledObject that went before its HPA":      {func(hpas, keda handler) { hpas.OnAdd(ofKEDA, true); keda.OnDelete(scaledObject) }, "queue"},
	} {
		t.Run(name, func(t *testing.T) {
			m, err := NewManagers(ManagersOptions{Registered: DefaultManagers()[:1]})
			require.NoError(t, err)

			tc.events(m.departureHandler(m.kinds[1], HPATargets), m.departureHandler(m.kinds[0], func(client.Object) []workload.Key { return []workload.Key{"web"} }))

			last := m.LastSeen("shop", "web")
			require.NotNil(t, last)
			assert.Equal(t, tc.want, last.Name)
			assert.Nil(t, m.LastSeen("bank", "web"))
		})
	}

	t.Run("is not an HPA that was deleted long ago", func(t *testing.T) {
		m, err := NewManagers(ManagersOptions{Registered: DefaultManagers()})
		require.NoError(t, err)
		clock := clocktesting.NewFakeClock(time.Unix(0, 0))
		m.departed = utilcache.NewLRUExpireCacheWithClock(maxDepartures, clock)
		hpas := m.departureHandler(m.kinds[len(m.kinds)-1], HPATargets)

		hpas.OnAdd(hpa, true)
		hpas.OnDelete(hpa)
		clock.Step(departureRetention + time.Second)

		assert.Nil(t, m.LastSeen("shop", "web"))
	})
}
