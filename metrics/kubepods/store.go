package kubepods

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	toolscache "k8s.io/client-go/tools/cache"

	"example.com/platform/autoscale-operator/scaling"
)

// store holds the pods of one namespace. It is indexed by label, so that finding the pods of a
// workload does not get slower with the number of other workloads.
type store struct {
	mu      sync.RWMutex
	byName  map[string]*pod
	byLabel map[label]map[string]*pod
	synced  bool
	// err is that of the last list or watch, until a watch is opened.
	err error
}

type label struct{ key, value string }

var _ toolscache.ReflectorStore = (*store)(nil)

func newStore() *store {
	return &store{byName: map[string]*pod{}, byLabel: map[label]map[string]*pod{}}
}

// setError records the result of a request. Pods that are known outlast an outage of the API server,
// but not the loss of the permission, which may be for good.
func (s *store) setError(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.err = err
	if apierrors.IsForbidden(err) {
		s.synced = false
	}
}

func (s *store) find(q Query) ([]scaling.Pod, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if !s.synced || apierrors.IsForbidden(s.err) {
		return nil, cmp.Or(s.err, ErrNotSynced)
	}
	var selected []*pod
	for _, p := range s.candidates(q.Selector) {
		if q.Selector.Matches(p.labels) {
			selected = append(selected, p)
		}
	}
	selected = own(q.Workload, selected, func(p *pod) (controller, map[string]string) { return p.controller.Value(), p.labels })
	found := slices.Grow([]scaling.Pod(nil), len(selected))
	for _, p := range selected {
		found = append(found, p.forStage(q.Request))
	}
	slices.SortFunc(found, func(a, b scaling.Pod) int { return cmp.Compare(a.Name, b.Name) })
	return found, nil
}

// candidates returns the pods with the rarest label that the selector requires.
func (s *store) candidates(selector labels.Selector) map[string]*pod {
	fewest := s.byName
	requirements, _ := selector.Requirements()
	for _, r := range requirements {
		values := r.ValuesUnsorted()
		if op := r.Operator(); len(values) != 1 || op != selection.Equals && op != selection.In {
			continue
		}
		if pods := s.byLabel[label{r.Key(), values[0]}]; len(pods) < len(fewest) {
			fewest = pods
		}
	}
	return fewest
}

// reduced accepts both forms that a reflector passes on.
func reduced(obj any) (*pod, error) {
	switch p := obj.(type) {
	case *pod:
		return p, nil
	case *corev1.Pod:
		return reduce(p), nil
	}
	return nil, fmt.Errorf("%T is not a pod", obj)
}

// Add implements toolscache.ReflectorStore.
func (s *store) Add(obj any) error { return s.Update(obj) }

// Update implements toolscache.ReflectorStore.
func (s *store) Update(obj any) error {
	p, err := reduced(obj)
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.remove(p.Name)
	s.insert(p)
	return nil
}

// Delete implements toolscache.ReflectorStore.
func (s *store) Delete(obj any) error {
	p, err := reduced(obj)
	if err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.remove(p.Name)
	return nil
}

// Replace implements toolscache.ReflectorStore.
func (s *store) Replace(objects []any, _ string) error {
	next := newStore()
	for _, obj := range objects {
		if err := next.Update(obj); err != nil {
			return err
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.byName, s.byLabel, s.synced = next.byName, next.byLabel, true
	return nil
}

// Resync implements toolscache.ReflectorStore.
func (s *store) Resync() error { return nil }

func (s *store) insert(p *pod) {
	s.byName[p.Name] = p
	for key, value := range p.labels {
		l := label{key, value}
		if s.byLabel[l] == nil {
			s.byLabel[l] = map[string]*pod{}
		}
		s.byLabel[l][p.Name] = p
	}
}

func (s *store) remove(name string) {
	p := s.byName[name]
	if p == nil {
		return
	}
	delete(s.byName, name)
	for key, value := range p.labels {
		l := label{key, value}
		delete(s.byLabel[l], name)
		if len(s.byLabel[l]) == 0 {
			delete(s.byLabel, l)
		}
	}
}

// get returns nil for a pod that is not known.
func (s *store) get(name string) *pod {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.byName[name]
}
