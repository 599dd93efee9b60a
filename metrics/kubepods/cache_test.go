package kubepods

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/watch"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/utils/clock"
)

// server is an API server that has the same pods in every namespace.
type server struct {
	corev1client.PodInterface
	pods []corev1.Pod

	mu                sync.Mutex
	listErr, watchErr error
	hangs             bool
	// listLatency delays the response to a list.
	listLatency time.Duration
	// stuck is the number of further requests that get no response.
	stuck   struct{ lists, watches int }
	watches []*watch.RaceFreeFakeWatcher
}

func (s *server) Pods(string) corev1client.PodInterface { return s }

func (s *server) List(ctx context.Context, _ metav1.ListOptions) (*corev1.PodList, error) {
	if s.hangs || s.isStuck(&s.stuck.lists) {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	if s.listLatency > 0 {
		<-time.After(s.listLatency)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return &corev1.PodList{Items: s.pods}, s.listErr
}

func (s *server) isStuck(left *int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	*left--
	return *left >= 0
}

func (s *server) Watch(ctx context.Context, _ metav1.ListOptions) (watch.Interface, error) {
	if s.isStuck(&s.stuck.watches) {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.watchErr != nil {
		return nil, s.watchErr
	}
	s.watches = append(s.watches, watch.NewRaceFreeFake())
	return s.watches[len(s.watches)-1], nil
}

// opened returns the watches that have been opened so far.
func (s *server) opened() []*watch.RaceFreeFakeWatcher {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.watches
}

// fail sets the errors of further requests, ends the open watches, and waits for the retries.
func (s *server) fail(listErr, watchErr error) {
	s.mu.Lock()
	s.listErr, s.watchErr = listErr, watchErr
	for _, w := range s.watches {
		w.Stop()
	}
	s.mu.Unlock()
	passTime(2 * time.Minute)
}

// passTime advances the fake time of the test's bubble.
func passTime(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

func labeled(name, app string) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"app": app, "team": "shop"}}}
}

var web, worker = types.NamespacedName{Namespace: "shop", Name: "web"}, types.NamespacedName{Namespace: "shop", Name: "worker"}

type fixture struct {
	*testing.T
	server *server
	cache  *Cache
}

func (f fixture) find(user types.NamespacedName, selector string) ([]string, error) {
	f.Helper()
	parsed, err := labels.Parse(selector)
	require.NoError(f, err)
	pods, err := f.cache.Pods(f.Context(), user, Query{Selector: parsed})
	synctest.Wait()
	var names []string
	for _, p := range pods {
		names = append(names, p.Name)
	}
	return names, err
}

func (f fixture) requireFound(selector string, want ...string) {
	f.Helper()
	names, err := f.find(web, selector)
	require.NoError(f, err)
	require.Equal(f, want, names, selector)
}

func (f fixture) start(user types.NamespacedName) { _, _ = f.find(user, "app") }

func TestCache(t *testing.T) {
	// The default handlers pace themselves by a time from outside the bubble.
	handlers := utilruntime.ErrorHandlers
	utilruntime.ErrorHandlers = nil                            //nolint:reassign // restored below
	t.Cleanup(func() { utilruntime.ErrorHandlers = handlers }) //nolint:reassign // as it was
	forbidden := apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no right"))
	for name, test := range map[string]func(f fixture){
		"finds pods by any selector, and follows their changes": func(f fixture) {
			f.server.listLatency = time.Second
			_, err := f.find(web, "app=web")
			require.ErrorIs(f, err, ErrNotSynced)
			passTime(time.Second)
			f.requireFound("app=web,team=shop", "web-1", "web-2")
			f.requireFound("app in (web, worker)", "web-1", "web-2", "worker-1")
			f.requireFound("app notin (web)", "worker-1")
			f.requireFound("app=other")
			f.server.opened()[0].Modify(labeled("web-1", "debug"))
			f.server.opened()[0].Delete(labeled("web-2", "web"))
			f.server.opened()[0].Add(labeled("web-3", "web"))
			synctest.Wait()
			f.requireFound("app=web", "web-3")
		},
		"watches once per namespace, from its first user to its last": func(f fixture) {
			synctest.Wait()
			require.Empty(f, f.server.opened())
			f.start(web)
			f.start(worker)
			require.Len(f, f.server.opened(), 1)
			f.cache.Release(web)
			synctest.Wait()
			assert.False(f, f.server.opened()[0].IsStopped())
			f.cache.Release(worker)
			synctest.Wait()
			assert.True(f, f.server.opened()[0].IsStopped())
			assert.Empty(f, f.cache.namespaces)
		},
		"keeps the pods through an outage": func(f fixture) {
			f.start(web)
			down := apierrors.NewServiceUnavailable("down")
			f.server.fail(down, down)
			f.requireFound("app=web", "web-1", "web-2")
		},
		"reports a lost permission until it is back": func(f fixture) {
			f.start(web)
			for _, listErr := range []error{forbidden, nil} {
				f.server.fail(listErr, forbidden)
				_, err := f.find(web, "app=web")
				assert.True(f, apierrors.IsForbidden(err), "%v", err)
			}
			f.server.fail(nil, nil)
			f.requireFound("app=web", "web-1", "web-2")
		},
		"repeats a list and a watch that get no response": func(f fixture) {
			f.server.stuck.lists, f.server.stuck.watches = 1, 1
			f.start(web)
			passTime(3 * time.Minute)
			f.requireFound("app=web", "web-1", "web-2")
			assert.Len(f, f.server.opened(), 1)
		},
		"replaces a watch that the server fails to end": func(f fixture) {
			f.start(web)
			passTime(5 * time.Minute)
			require.Len(f, f.server.opened(), 1)
			passTime(6*time.Minute + 30*time.Second)
			assert.Len(f, f.server.opened(), 2)
			assert.True(f, f.server.opened()[0].IsStopped())
		},
		"does not take the wait for other namespaces for a failure": func(f fixture) {
			f.server.listLatency = time.Second / 2
			for i := range 600 { // With six lists at once, they take 50 s.
				f.start(types.NamespacedName{Namespace: strconv.Itoa(i), Name: "web"})
			}
			f.start(web)
			passTime(syncTimeout + time.Second)
			_, err := f.find(web, "app=web")
			assert.ErrorIs(f, err, ErrNotSynced)
			passTime(syncTimeout)
			f.requireFound("app=web", "web-1", "web-2")
		},
		"does not wait for a list forever": func(f fixture) {
			f.server.hangs = true
			f.start(web)
			passTime(syncTimeout + time.Second)
			_, err := f.find(web, "app=web")
			assert.ErrorContains(f, err, "did not list the pods")
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := &server{pods: []corev1.Pod{*labeled("web-2", "web"), *labeled("web-1", "web"), *labeled("worker-1", "worker")}}
				f := fixture{T: t, server: s, cache: New(s, clock.RealClock{})}
				go func() { assert.NoError(t, f.cache.Run(t.Context())) }()
				test(f)
			})
		})
	}
}
