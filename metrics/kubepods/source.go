package kubepods

import (
	"context"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"example.com/platform/autoscale-operator/internal/paging"
)

// source lists and watches the pods of one namespace, and reports errors to their store.
type source struct {
	pods   corev1client.PodInterface
	lister *paging.Lister
	store  *store
	clock  clock.PassiveClock
	// requested is when the outstanding page was requested. It is nil while a list waits for its turn.
	requested atomic.Pointer[time.Time]
}

func (s *source) listerWatcher() toolscache.ListerWatcher {
	return toolscache.ToListWatcherWithWatchListSemantics(&toolscache.ListWatch{ListWithContextFunc: s.list, WatchFuncWithContext: s.watch}, s)
}

// IsWatchListSemanticsUnSupported keeps the reflector from streaming the list. A new leader would stream all
// namespaces at once, and HTTP/2 buffers megabytes for each stream.
func (*source) IsWatchListSemanticsUnSupported() bool { return true }

func (s *source) list(ctx context.Context, _ metav1.ListOptions) (runtime.Object, error) {
	list, err := s.lister.List(ctx, s.page, func(obj any) (any, error) { return reduced(obj) })
	if err != nil {
		s.store.setError(err)
	}
	return list, err
}

func (s *source) page(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	s.requested.Store(new(s.clock.Now()))
	defer s.requested.Store(nil)
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	o.FieldSelector = activePods
	return s.pods.List(ctx, o)
}

// isOverdue reports whether the API server has taken longer than syncTimeout for the outstanding page.
func (s *source) isOverdue() bool {
	requested := s.requested.Load()
	return requested != nil && s.clock.Since(*requested) > syncTimeout
}

func (s *source) watch(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	o.FieldSelector = activePods
	opened, err := watchWithDeadline(ctx, s.pods, o)
	if err != nil && ctx.Err() != nil {
		return watch.NewProxyWatcher(nil), nil //nolint:nilerr // The reflector is being stopped, and would log the error as a failure.
	}
	s.store.setError(err)
	return opened, err
}

// GetObjectKind implements runtime.Object, so that a list can hold reduced pods.
func (p *pod) GetObjectKind() schema.ObjectKind { return schema.EmptyObjectKind }

// DeepCopyObject returns the pod itself, because it never changes.
func (p *pod) DeepCopyObject() runtime.Object { return p }
