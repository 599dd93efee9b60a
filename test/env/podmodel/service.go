package podmodel

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// ServiceLabel is the pod label whose value is the name of the pod's service.
const ServiceLabel = "app"

// Application describes how the pods of a service behave. Requests, limits, sidecars and the grace
// period come from each pod's spec.
type Application struct {
	// ReadyAfter is the time from the start of a pod's first container until the pod serves.
	ReadyAfter time.Duration
	// StartupCPU is the number of cores that the first container uses during that time.
	StartupCPU float64
	// Memory is the working set of each container, in bytes. It grows linearly to that size during
	// the MemoryRamp after the container's start.
	Memory     float64
	MemoryRamp time.Duration
	// MaxScheduled is the number of pods for which the cluster has room. Others stay Pending. Zero
	// means no limit.
	MaxScheduled int32
	// Unschedulable are the ordinals of a StatefulSet's pods that stay Pending, as if their volumes were in a
	// zone without room.
	Unschedulable []string
}

// Service is a set of pods that share a load.
//
// Until the first call of SetLoad it is being set up: its pods have no metrics, and they appear as
// if they had been started an hour ago.
type Service struct {
	app Application

	mu        sync.Mutex
	load      float64
	live      bool
	scheduled sets.Set[types.UID]
	// nextLoad, if set, replaces load after metrics-server's next sample.
	nextLoad *float64
}

func newService(app Application) *Service {
	return &Service{app: app, scheduled: sets.New[types.UID]()}
}

// SetLoad sets the number of cores that the serving pods need together.
func (s *Service) SetLoad(cores float64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.load, s.live = cores, true
}

// SetLoadAfterSample changes the load when metrics-server has taken its next sample, so that none averages
// the old load and the new one.
func (s *Service) SetLoadAfterSample(cores float64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.nextLoad = &cores
}

func (s *Service) applyNextLoad() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.nextLoad != nil {
		s.load, s.nextLoad = *s.nextLoad, nil
	}
}

func (s *Service) currentLoad() (cores float64, live bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.load, s.live
}

// reserve reports whether there is room for a pod, and keeps it for that pod until release.
func (s *Service) reserve(pod types.UID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.app.MaxScheduled == 0 || len(s.scheduled) < int(s.app.MaxScheduled) {
		s.scheduled.Insert(pod)
	}
	return s.scheduled.Has(pod)
}

func (s *Service) release(pod types.UID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.scheduled.Delete(pod)
}
