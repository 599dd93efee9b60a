package controller

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// claimDeadline bounds the requests that are made under a lock, except for the scale write itself.
const claimDeadline = 15 * time.Second

// targetLocks keep a scale write and a change of the owner of the same workload apart. Workloads
// share no lock, because a write may take binding.WriteTimeout. The zero value is ready.
type targetLocks struct {
	mu sync.Mutex
	// held has a channel for each locked workload, which is closed when it is unlocked.
	held map[types.NamespacedName]chan struct{}
}

// lock returns the function that unlocks.
func (t *targetLocks) lock(target types.NamespacedName) (unlock func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for t.held[target] != nil {
		unlocked := t.held[target]
		t.mu.Unlock()
		<-unlocked
		t.mu.Lock()
	}
	if t.held == nil {
		t.held = map[types.NamespacedName]chan struct{}{}
	}
	t.held[target] = make(chan struct{})
	return func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		close(t.held[target])
		delete(t.held, target)
	}
}
