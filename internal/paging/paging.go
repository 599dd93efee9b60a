// Package paging fills caches without holding a whole list in memory. A reflector of client-go decodes all
// objects of a list before it reduces any, which can take many times the memory of the filled cache.
package paging

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
)

const (
	// pageSize is the number of objects in one response.
	pageSize = 50
	// concurrentPages is how many pages a Lister reads at once, apart from slow ones. A turn can include waiting:
	// the API server checks only every 100 ms whether its cache is current enough for a list.
	concurrentPages = 6
	// longestTurn is how long a page may keep other lists waiting. A slower request goes on without its turn.
	longestTurn = time.Second
)

// Lister reads lists page by page. Concurrent lists take turns for each page, so a short list does not wait
// for the end of a long one.
type Lister struct {
	turns chan struct{}
}

// NewLister returns a Lister that is safe for concurrent use.
func NewLister() *Lister {
	return &Lister{turns: make(chan struct{}, concurrentPages)}
}

// List returns the current objects of a source, each of them reduced to another runtime.Object.
//
// It requests no resource version, because the API server ignores the page size for version 0. The result is
// therefore at least as new as any version that a reflector asks for.
func (l *Lister) List(ctx context.Context, source toolscache.ListWithContextFunc, reduce toolscache.TransformFunc) (runtime.Object, error) {
	list := &metainternalversion.List{}
	for {
		if err := l.appendPage(ctx, list, source, reduce); err != nil {
			return nil, err
		}
		if list.Continue == "" {
			return list, nil
		}
	}
}

func (l *Lister) appendPage(ctx context.Context, list *metainternalversion.List, source toolscache.ListWithContextFunc, reduce toolscache.TransformFunc) error {
	endTurn, err := l.awaitTurn(ctx)
	if err != nil {
		return err
	}
	defer endTurn()

	page, err := source(ctx, metav1.ListOptions{Limit: pageSize, Continue: list.Continue})
	if err != nil {
		return err
	}
	position, err := meta.ListAccessor(page)
	if err != nil {
		return err
	}
	list.ResourceVersion, list.Continue = position.GetResourceVersion(), position.GetContinue()
	// Each item is copied, because a pointer into the page would keep the whole page in memory.
	return meta.EachListItemWithAlloc(page, func(item runtime.Object) error {
		reduced, err := reduce(item)
		if err != nil {
			return err
		}
		object, ok := reduced.(runtime.Object)
		if !ok {
			return fmt.Errorf("a %T was reduced to a %T, which is not a runtime.Object", item, reduced)
		}
		list.Items = append(list.Items, object)
		return nil
	})
}

// awaitTurn serves its callers in the order of their arrival.
func (l *Lister) awaitTurn(ctx context.Context) (endTurn func(), err error) {
	select {
	case l.turns <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	release := sync.OnceFunc(func() { <-l.turns })
	expiry := time.AfterFunc(longestTurn, release)
	return func() {
		expiry.Stop()
		release()
	}, nil
}
