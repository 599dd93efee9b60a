package controller

import (
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/controller/internal/busy"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/decide"
	"example.com/platform/autoscale-operator/controller/internal/effect"
	"example.com/platform/autoscale-operator/controller/internal/forecast"
	"example.com/platform/autoscale-operator/controller/internal/memo"
	"example.com/platform/autoscale-operator/controller/internal/owner"
	"example.com/platform/autoscale-operator/controller/internal/sampling"
)

// state is what this process remembers of an AutoScaler between evaluations. Each package owns its part. Only one
// evaluation of an AutoScaler runs at a time, so the parts need no lock.
type state struct {
	uid      types.UID
	owner    owner.State
	count    count.State
	sampling sampling.State
	policy   decide.State
	busy     busy.State
	forecast forecast.State
	effect   effect.State
	// validation is what is wrong with the spec, or nil.
	validation memo.Of[memo.Version, error]
}

// states holds the state of each AutoScaler by name.
type states struct {
	mu     sync.Mutex
	byName map[types.NamespacedName]*state
}

// get returns the state of an AutoScaler, which begins with what its status has stored.
func (s *states) get(f *count.Facts) *state {
	key, uid := client.ObjectKeyFromObject(f.AutoScaler), f.AutoScaler.UID
	s.mu.Lock()
	defer s.mu.Unlock()
	known := s.byName[key]
	if known == nil || known.uid != uid {
		known = &state{
			uid: uid, count: count.Restore(&f.Stored), policy: decide.Restore(f),
			forecast: forecast.Restore(f.Stored.Forecast, f.Now), effect: effect.Restore(&f.Stored, f.Now),
		}
		s.byName[key] = known
	}
	return known
}

// cancelMarking stops the patches of an AutoScaler. Only that AutoScaler's evaluation may call it.
func (s *states) cancelMarking(key types.NamespacedName) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if known := s.byName[key]; known != nil {
		known.busy.CancelMarking()
	}
}

func (s *states) delete(key types.NamespacedName) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.byName, key)
}
