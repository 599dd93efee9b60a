package binding

import (
	"context"
	"testing"

	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache/informertest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"example.com/platform/autoscale-operator/binding/workload"
)

// logged returns a context whose log lines are appended to a list.
func logged(t *testing.T, lines *[]string) context.Context {
	t.Helper()
	return log.IntoContext(t.Context(), funcr.New(func(_, line string) { *lines = append(*lines, line) }, funcr.Options{}))
}

func TestWatch(t *testing.T) {
	t.Run("reports each workload that a manager starts or stops scaling", func(t *testing.T) {
		m, informers := newManagers(t, nil), &informertest.FakeInformers{}
		var changed []string
		m.OnChange(func(namespace string, target workload.Key) { changed = append(changed, namespace+"/"+string(target)) })
		m.watch(t.Context(), m.kinds[0], informers)
		cached := func(target string) client.Object {
			full := manager("ScaledObject", "queue", target)
			full.SetOwnerReferences([]metav1.OwnerReference{{Kind: "App", Name: "shop", Controller: new(true)}})
			reduced, err := m.reduce(t.Context(), full)
			require.NoError(t, err)
			return reduced.(client.Object)
		}
		informer, err := informers.FakeInformerFor(t.Context(), cached("web"))
		require.NoError(t, err)

		informer.Add(cached("web"))
		informer.Update(cached("web"), cached("web"))
		informer.Update(cached("web"), cached("api"))
		informer.Delete(cached("api"))
		m.notify(toolscache.DeletedFinalStateUnknown{Key: "shop/missed", Obj: cached("worker")}, nil)

		assert.ElementsMatch(t, []string{"shop/web", "shop/web", "shop/api", "shop/api", "shop/worker"}, changed)
		assert.Equal(t, &ManagerError{
			Namespace: "shop", Target: "api", Kind: "ScaledObject", Name: "queue", Resource: "scaledobjects.keda.sh", CreatedBy: `App "shop"`,
		}, m.Departed("shop", "api"))
	})
	t.Run("skips a kind that is not served, and logs a wrong version once", func(t *testing.T) {
		m, mapper := newManagers(t, map[string]error{"ScaledObjectList": assert.AnError}), meta.NewDefaultRESTMapper(nil)
		mapper.Add(m.kinds[0].GroupKind().WithVersion("v2"), meta.RESTScopeNamespace)
		m.options.Cache.Mapper = mapper
		var lines []string
		for _, k := range []*managerKind{m.kinds[0], m.kinds[0], m.kinds[1]} {
			m.watch(logged(t, &lines), k, &informertest.FakeInformers{Error: &meta.NoKindMatchError{}})
		}
		assert.Len(t, lines, 1)
		assert.NoError(t, m.Find(t.Context(), "shop", "web"))
		assert.NoError(t, m.EachPausedHPA(t.Context(), "shop", nil))
	})
	t.Run("runs on every replica", func(t *testing.T) { assert.False(t, newManagers(t, nil).NeedLeaderElection()) })
}

func TestWatchHPAs(t *testing.T) {
	m, informers := newManagers(t, nil), &informertest.FakeInformers{}
	require.ErrorIs(t, m.WatchHPAs(t.Context(), &informertest.FakeInformers{Error: assert.AnError}), assert.AnError)
	require.NoError(t, m.WatchHPAs(t.Context(), informers))
	informer, err := informers.FakeInformerFor(t.Context(), hpa("old", "web"))
	require.NoError(t, err)
	informer.Delete(hpa("old", "web"))
	assert.Equal(t, oldHPAReference, latestPredecessor(nil, m.Departed("shop", "web")))
}

func TestLatestManager(t *testing.T) {
	keda, createdKEDA := &ManagerError{Kind: "ScaledObject"}, &ManagerError{Kind: "ScaledObject", CreatedBy: "App"}
	createdHPA := &ManagerError{Kind: HPAKind, CreatedBy: "ScaledObject"}
	assert.Same(t, keda, latestManager(keda, createdHPA))
	assert.Same(t, errOldHPA, latestManager(keda, errOldHPA))
	assert.Same(t, createdKEDA, latestManager(keda, createdKEDA))
	assert.Same(t, createdHPA, latestManager(errOldHPA, createdHPA))
}
