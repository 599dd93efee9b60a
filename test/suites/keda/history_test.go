//go:build release

package keda

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

type change struct {
	at       time.Time
	replicas int32
}

// history is the count at the beginning of a step, followed by each change.
type history []change

func (h history) last() change { return h[len(h)-1] }

func (h history) counts() []int32 {
	counts := make([]int32, len(h))
	for i, c := range h {
		counts[i] = c.replicas
	}
	return counts
}

func (h history) hasSettledAt(count int32) bool {
	return h.last().replicas == count && time.Since(h.last().at) > quiet
}

func (h history) hasReturnedTo(count int32) bool {
	counts := h.counts()
	first := slices.Index(counts, count)
	return first >= 0 && slices.Contains(counts[first+1:], count)
}

func (h history) String() string {
	var text strings.Builder
	fmt.Fprint(&text, h[0].replicas)
	for _, c := range h[1:] {
		fmt.Fprintf(&text, " → %d (%.0f s)", c.replicas, c.at.Sub(h[0].at).Seconds())
	}
	return text.String()
}

// recorder has every replica count of every Deployment.
type recorder struct {
	mu      sync.Mutex
	changes map[client.ObjectKey]history
	ready   map[client.ObjectKey]int32
}

func newRecorder(t *testing.T, deployments cache.SharedIndexInformer) *recorder {
	t.Helper()
	r := &recorder{changes: map[client.ObjectKey]history{}, ready: map[client.ObjectKey]int32{}}
	_, err := deployments.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(object any) { r.record(object.(*appsv1.Deployment)) },
		UpdateFunc: func(_, object any) { r.record(object.(*appsv1.Deployment)) },
	})
	require.NoError(t, err)
	return r
}

func (r *recorder) record(d *appsv1.Deployment) {
	r.mu.Lock()
	defer r.mu.Unlock()
	key := client.ObjectKeyFromObject(d)
	if h := r.changes[key]; len(h) == 0 || h.last().replicas != *d.Spec.Replicas {
		r.changes[key] = append(h, change{time.Now(), *d.Spec.Replicas})
	}
	r.ready[key] = d.Status.ReadyReplicas
}

func (r *recorder) hasReadyPods(key client.ObjectKey, count int32) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	ready, known := r.ready[key]
	return known && ready == count
}

// since returns the history of a Deployment that existed at that time.
func (r *recorder) since(key client.ObjectKey, begin time.Time) history {
	r.mu.Lock()
	defer r.mu.Unlock()
	h := r.changes[key]
	for len(h) > 1 && h[1].at.Before(begin) {
		h = h[1:]
	}
	h = slices.Clone(h)
	h[0].at = begin
	return h
}
