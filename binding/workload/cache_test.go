package workload_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

var webName = client.ObjectKey{Namespace: "shop", Name: "web"}

// watched is a Cache of StatefulSets, with the API server and the discovery that its informer talks to.
type watched struct {
	meta.RESTMapper
	cache     *workload.Cache
	api       *fakeapi.Server
	installed atomic.Bool
	// failDiscovery hides whether the kind is installed.
	failDiscovery atomic.Bool
	// listed lets the first list through, events feeds the watch, and reports has the calls of the observer and the listener.
	listed          chan struct{}
	events, reports chan string
}

func (w *watched) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	if w.failDiscovery.Load() {
		return nil, fakeapi.ErrUnavailable
	}
	if !w.installed.Load() {
		return nil, &meta.NoKindMatchError{}
	}
	return w.RESTMapper.RESTMapping(kind, versions...)
}

func (w *watched) RoundTrip(r *http.Request) (*http.Response, error) {
	response := httptest.NewRecorder()
	response.Header().Set("Content-Type", "application/json")
	switch query := r.URL.Query(); {
	case query.Has("sendInitialEvents"):
		response.WriteHeader(http.StatusBadRequest) // The informer falls back to a list.
	case query.Has("watch"):
		select {
		case text := <-w.events:
			fmt.Fprint(response, text)
		case <-r.Context().Done():
		}
	default:
		<-w.listed
		fmt.Fprint(response, `{"apiVersion": "apps/v1", "kind": "StatefulSetList", "items": []}`)
	}
	return response.Result(), nil
}

func (w *watched) Observe(_ workload.Kind, obj client.Object) {
	w.reports <- "observed " + obj.GetName()
}

func (w *watched) Forget(namespace string, key workload.Key) {
	w.reports <- "forgot " + namespace + "/" + string(key)
}

// send delivers an event, and returns what the Cache reports of it.
func (w *watched) send(eventType string, replicas int) (reports []string) {
	w.events <- fmt.Sprintf(`{"type": %q, "object": {"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": {"replicas": %d},
		"metadata": {"namespace": "shop", "name": "web", "resourceVersion": "%d", "labels": {"team": "shop"}}}}`, eventType, replicas, time.Now().Unix())
	<-time.After(time.Second)
	for len(w.reports) > 0 {
		reports = append(reports, <-w.reports)
	}
	return reports
}

func startCache(t *testing.T) *watched {
	t.Helper()
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(statefulSet.GroupVersionKind(), meta.RESTScopeNamespace)
	w := &watched{RESTMapper: mapper, api: fakeapi.New(t), listed: make(chan struct{}), events: make(chan string), reports: make(chan string, 10)}
	enabled, err := workload.NewKinds([]workload.Kind{statefulSet})
	require.NoError(t, err)
	options := workload.CacheOptions{Kinds: enabled, Cached: w.api.Cached, Live: w.api.Live, Config: &rest.Config{Transport: w}, Interval: time.Second}
	options.Cache.Mapper = w
	w.cache = workload.NewCache(options)
	w.cache.AddObserver(w)
	w.cache.OnChange(func(namespace string, key workload.Key) { w.reports <- "changed " + namespace + "/" + string(key) })
	go func() { assert.NoError(t, w.cache.Start(t.Context())) }()
	synctest.Wait()
	return w
}

func TestCache(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := startCache(t)
		read := func(kind workload.Kind) (isCached bool, err error) {
			_, isCached = w.cache.Peek(t.Context(), kind, webName)
			w.api.Requests = nil
			return isCached, w.cache.Get(t.Context(), webName, kind.NewObject())
		}
		assert.False(t, w.cache.NeedLeaderElection())
		w.api.Put(builders.Deployment("shop", "web", 1))
		isCached, err := read(workload.Deployment)
		require.NoError(t, err)
		assert.True(t, isCached)
		assert.Equal(t, []string{"cached get Deployment"}, w.api.Requests)

		isCached, err = read(statefulSet)
		assert.False(t, isCached)
		assert.True(t, meta.IsNoMatchError(err), "the kind is not installed")

		w.failDiscovery.Store(true)
		<-time.After(2 * time.Second)
		_, err = read(statefulSet)
		assert.True(t, meta.IsNoMatchError(err), "a failed discovery changes nothing")

		w.failDiscovery.Store(false)
		w.installed.Store(true)
		<-time.After(2 * time.Second)
		isCached, err = read(statefulSet)
		assert.False(t, isCached)
		assert.True(t, apierrors.IsNotFound(err))
		assert.Equal(t, []string{"get StatefulSet"}, w.api.Requests, "it reads live until the informer has synced")

		close(w.listed)
		const observed, changed = "observed web", "changed shop/StatefulSet.apps:web"
		assert.Equal(t, []string{observed, changed}, w.send("ADDED", 2))
		assert.Equal(t, []string{observed}, w.send("MODIFIED", 2))
		assert.Equal(t, []string{observed, changed}, w.send("MODIFIED", 3))
		cached, isCached := w.cache.Peek(t.Context(), statefulSet, webName)
		require.True(t, isCached)
		assert.EqualValues(t, 3, cached.Replicas)
		assert.Empty(t, cached.GetLabels(), "it is reduced")

		assert.Equal(t, []string{"forgot shop/StatefulSet.apps:web", changed}, w.send("DELETED", 3))
		_, err = read(statefulSet)
		assert.True(t, apierrors.IsNotFound(err))
		assert.Empty(t, w.api.Requests)
	})
}

func TestChanged(t *testing.T) {
	assert.True(t, cache.Changed(view(t, cache, "spec: {pool: {size: 0}}").Object, view(t, cache, "{}").Object), "a removed count is no 0")
	assert.True(t, cache.Changed(view(t, cache, "metadata: {uid: old}").Object, view(t, cache, "metadata: {uid: new}").Object), "it was recreated while the watch was down")
}
