package decide

import (
	"slices"
	"time"

	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

// State is the policy's memory of an AutoScaler. Each method that changes it is named after what has happened.
type State struct {
	memory scaling.Memory
	// awaitingSince is when the wait for a first sample began, or zero.
	awaitingSince time.Time
}

// Restore returns the state after a restart. Windows start again.
func Restore(f *count.Facts) State {
	s := State{memory: spec.Memory(f.AutoScaler, f.Now)}
	if replicas := f.Stored.Replicas; replicas != nil && *replicas == 0 && !f.Stored.Idle {
		s.SetByPerson(f.Now)
	}
	return s
}

// Memory returns the memory, which must not be changed.
func (s *State) Memory() scaling.Memory { return s.memory }

// Scaled counts a real or simulated write toward the step limits.
func (s *State) Scaled(now time.Time, from, to int32) { s.memory = s.memory.Scaled(now, from, to) }

// SetByPerson gives the count with which a person ends a stop, or wakes an idle workload, a full window.
func (s *State) SetByPerson(now time.Time) { s.memory = s.memory.Stopped(now) }

// RestartDownWindows holds the count for a full scale-down window. Scale-ups go on as before.
func (s *State) RestartDownWindows(now time.Time) {
	s.memory.Windows, s.memory.PendingSince = slices.Clone(s.memory.Windows), time.Time{}
	for i := range s.memory.Windows {
		s.memory.Windows[i].Down.Since = now
	}
}

// DryRunEnded forgets the simulated writes, but not the demand that was seen.
func (s *State) DryRunEnded(lastRealScaleDown time.Time) {
	s.memory.Scales, s.memory.LastDown, s.memory.BusyWait = nil, lastRealScaleDown, scaling.BusyWait{}
}

// OrderBroken holds further scale-downs after one has removed a busy pod that it should have spared.
func (s *State) OrderBroken(now time.Time) { s.memory.BusyWait.OrderBroken = now }
