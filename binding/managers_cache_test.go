package binding

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

var errDiscovery = errors.New("discovery failed")

// kedaAPI serves a ScaledObject for the Deployment "web" in each namespace, and is its own RESTMapper.
type kedaAPI struct {
	meta.RESTMapper
	forbidBank, failDiscovery atomic.Bool
	// notInstalled hides the kind from discovery. With uninstalled, only discovery still remembers it.
	notInstalled, uninstalled atomic.Bool
	discoveries               atomic.Int32
	// version overrides the version in the configuration.
	version string
	lastLog atomic.Value
}

func (a *kedaAPI) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	a.discoveries.Add(1)
	if a.notInstalled.Load() {
		return nil, &meta.NoKindMatchError{}
	}
	if a.failDiscovery.Load() {
		return nil, errDiscovery
	}
	return a.RESTMapper.RESTMapping(kind, versions...)
}

func (a *kedaAPI) RESTMappings(kind schema.GroupKind, versions ...string) ([]*meta.RESTMapping, error) {
	mapping, err := a.RESTMapping(kind, versions...)
	return []*meta.RESTMapping{mapping}, err
}

func (a *kedaAPI) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	switch namespace := r.PathValue("namespace"); {
	case a.uninstalled.Load():
		w.WriteHeader(http.StatusNotFound)
	case namespace == "bank" && a.forbidBank.Load():
		w.WriteHeader(http.StatusForbidden)
	case r.URL.Query().Has("sendInitialEvents"):
		w.WriteHeader(http.StatusBadRequest) // the informer falls back to a list
	case r.URL.Query().Has("watch"):
		<-r.Context().Done()
	default:
		obj := manager("ScaledObject", namespace+"-scaler", "web")
		obj.SetNamespace(namespace)
		_ = json.NewEncoder(w).Encode(map[string]any{"apiVersion": obj.GetAPIVersion(), "kind": "ScaledObjectList", "items": []any{obj}})
	}
}

// start runs Managers for the namespaces shop and bank. A request for any other fails the test.
func (a *kedaAPI) start(t *testing.T) *Managers {
	t.Helper()
	namespaces := map[string]cache.Config{"shop": {}, "bank": {}}
	mux := http.NewServeMux()
	mux.Handle("/apis/keda.sh/v1alpha1/namespaces/{namespace}/scaledobjects", a)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Regexp(t, "/namespaces/(shop|bank)/", r.URL.Path)
		mux.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)

	keda := DefaultManagers()[0]
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{keda.groupVersionKind().GroupVersion()})
	mapper.Add(keda.groupVersionKind(), meta.RESTScopeNamespace)
	mapper.Add(keda.groupVersionKind().GroupVersion().WithKind("ScaledObjectList"), meta.RESTScopeNamespace) // as discovery does
	a.RESTMapper, keda.Version = mapper, cmp.Or(a.version, keda.Version)
	config := &rest.Config{Host: server.URL, QPS: -1}
	live, err := client.New(config, client.Options{Mapper: a})
	require.NoError(t, err)
	m, err := NewManagers(ManagersOptions{
		Cached: newManagers(t, nil).options.Cached, Live: live, Registered: []ManagerConfig{keda},
		Config: config, Cache: cache.Options{Mapper: a, DefaultNamespaces: namespaces}, Interval: time.Millisecond,
	})
	require.NoError(t, err)
	var running sync.WaitGroup
	logger := funcr.New(func(_, line string) { a.lastLog.Store(line) }, funcr.Options{})
	running.Go(func() { assert.NoError(t, m.Start(log.IntoContext(t.Context(), logger))) })
	t.Cleanup(running.Wait)
	return m
}

func (a *kedaAPI) awaitLog(t *testing.T, pattern string) {
	t.Helper()
	require.EventuallyWithT(t, func(t *assert.CollectT) { assert.Regexp(t, pattern, a.lastLog.Load()) }, time.Minute, time.Millisecond)
}

// awaitCache waits until the ScaledObjects have a cache that is synced, or is not.
func awaitCache(t *testing.T, m *Managers, synced bool) {
	t.Helper()
	require.Eventually(t, func() bool {
		m.mu.RLock()
		defer m.mu.RUnlock()
		return m.kinds[0].cached != nil && m.kinds[0].hasSynced() == synced
	}, time.Minute, time.Millisecond)
}

func TestEachWatchedNamespaceIsCachedAndNoOtherIsListed(t *testing.T) {
	var api kedaAPI
	m := api.start(t)
	awaitCache(t, m, true)
	api.forbidBank.Store(true) // a live list would fail

	for _, namespace := range []string{"shop", "bank"} {
		require.ErrorContains(t, m.Find(t.Context(), namespace, "web"), namespace+"-scaler")
		assert.NoError(t, m.Find(t.Context(), namespace, "worker"))
	}
}

func TestFC38_APermissionMissingInOneNamespaceAffectsNoOther(t *testing.T) {
	var api kedaAPI
	api.forbidBank.Store(true)
	m := api.start(t)
	awaitCache(t, m, false)

	assert.True(t, apierrors.IsForbidden(m.Find(t.Context(), "bank", "web")))
	require.ErrorContains(t, m.Find(t.Context(), "shop", "web"), "shop-scaler")
	require.NoError(t, m.Find(t.Context(), "shop", "worker"))

	api.forbidBank.Store(false)
	assert.ErrorContains(t, m.Find(t.Context(), "bank", "web"), "bank-scaler")
}

func TestFailingDiscoveryDoesNotMakeAKindAbsent(t *testing.T) {
	var api kedaAPI
	api.failDiscovery.Store(true)
	m := api.start(t)
	require.Eventually(t, func() bool { return api.discoveries.Load() > 2 }, time.Minute, time.Millisecond)
	require.ErrorIs(t, m.Find(t.Context(), "shop", "web"), errDiscovery)
	api.awaitLog(t, `cannot be watched.*discovery failed.*scaledobjects.keda.sh`)

	api.failDiscovery.Store(false)
	awaitCache(t, m, true)
	assert.ErrorContains(t, m.Find(t.Context(), "shop", "web"), "shop-scaler")
}

func TestAVersionThatIsNotServedIsLoggedWithTheOneThatIs(t *testing.T) {
	api := kedaAPI{version: "v2"}
	api.start(t)
	api.awaitLog(t, `correct their version.*"configured".*v2.*"served".*v1alpha1`)
}

func TestOptionalKind(t *testing.T) {
	t.Run("is found once it is installed", func(t *testing.T) {
		var api kedaAPI
		api.notInstalled.Store(true)
		m := api.start(t)
		require.Eventually(t, func() bool { _, absent := m.syncedCache(m.kinds[0]); return absent }, time.Minute, time.Millisecond)
		require.NoError(t, m.Find(t.Context(), "shop", "web"))

		api.notInstalled.Store(false)
		awaitCache(t, m, true)
		assert.ErrorContains(t, m.Find(t.Context(), "shop", "web"), "shop-scaler")
	})
	t.Run("stays absent until a discovery succeeds", func(t *testing.T) {
		var api kedaAPI
		api.notInstalled.Store(true)
		m := api.start(t)
		require.Eventually(t, func() bool { _, absent := m.syncedCache(m.kinds[0]); return absent }, time.Minute, time.Millisecond)

		api.failDiscovery.Store(true)
		api.notInstalled.Store(false)
		before := api.discoveries.Load()
		require.Eventually(t, func() bool { return api.discoveries.Load() > before+2 }, time.Minute, time.Millisecond)
		require.NoError(t, m.Find(t.Context(), "shop", "web"))
		require.ErrorIs(t, m.FindLive(t.Context(), "shop", "web"), errDiscovery, "for HPAs")

		api.failDiscovery.Store(false)
		awaitCache(t, m, true)
		assert.ErrorContains(t, m.Find(t.Context(), "shop", "web"), "shop-scaler")
		assert.ErrorContains(t, m.FindLive(t.Context(), "shop", "web"), "shop-scaler")
	})
	t.Run("has an empty cache once it is uninstalled", func(t *testing.T) {
		var api kedaAPI
		api.uninstalled.Store(true)
		m := api.start(t)
		awaitCache(t, m, true)
		assert.NoError(t, m.Find(t.Context(), "shop", "web"))
	})
}
