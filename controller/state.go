package controller

import (
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/scaling/spec"
)

// state is what this process remembers of an AutoScaler between reconciles. Only one reconcile
// of an AutoScaler runs at a time, so all but the observation needs no lock.
type state struct {
	uid    types.UID
	memory scaling.Memory

	// applied is the last count written, and version the workload's resourceVersion after it.
	applied *count
	version string
	// lastDown is the time of the last scale-down.
	lastDown time.Time

	held       heldCount
	contention *v1alpha1.Contention

	// sampled has the value of each metric's sample, and the count at its time.
	sampled [scaling.MaxMetrics]struct {
		count
		value float64
		ready int32
	}

	// scalable is the workload that is not known to lack a scale subresource.
	scalable types.UID
	// awaitingSince is when the wait for a first sample began, or zero.
	awaitingSince time.Time
	blocked       blockedState

	selector memo[version, labels.Selector]
	writers  memo[version, writers]
	// queries has an entry for each metric.
	queries []memo[queryInputs, profileQueries]

	// shadow is the count of a dry run; nil where there is none.
	shadow *count
	// event is a scale that no event has reported yet.
	event *scaleEvent

	forecast forecastState
	effect   effectState
	marks    markState
	// removal is the last scale-down until it is known which pods it removed.
	removal *removal
	// sentRemoval is a scale-down whose write is not known to have succeeded.
	sentRemoval *removal
	observation observation
}

// count is a workload's replica count at a time.
type count struct {
	target   types.UID
	replicas int32
	at       time.Time
}

// states holds the state of each AutoScaler by name. The lock also guards the observations.
type states struct {
	mu     sync.Mutex
	byName map[types.NamespacedName]*state
}

// get returns the state of an AutoScaler, which begins with what its status has stored.
func (s *states) get(a *v1alpha1.AutoScaler, now time.Time) *state {
	s.mu.Lock()
	defer s.mu.Unlock()
	known := s.byName[nameOf(a)]
	if known != nil && known.uid == a.UID {
		return known
	}
	next := restoredState(a, now)
	if known != nil && known.uid == "" {
		next.observation = known.observation // a sample that came first
	}
	s.byName[nameOf(a)] = next
	return next
}

func (s *states) delete(key types.NamespacedName) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.byName, key)
}

func nameOf(a *v1alpha1.AutoScaler) types.NamespacedName {
	return types.NamespacedName{Namespace: a.Namespace, Name: a.Name}
}

// restoredState is the state after a restart.
func restoredState(a *v1alpha1.AutoScaler, now time.Time) *state {
	stored := &a.Status
	s := &state{uid: a.UID, memory: spec.Memory(a, now), held: restarted(stored), contention: stored.Contention.DeepCopy()}
	s.forecast = restoredForecast(stored.Forecast, now)
	if stored.TargetReplicas != nil && *stored.TargetReplicas == 0 && !stored.Idle {
		s.memory = s.memory.Stopped(now)
	}
	if shadow := stored.Shadow; shadow != nil {
		s.shadow = &count{target: shadow.TargetUID, replicas: shadow.Replicas, at: shadow.Time.Time}
	}
	return s
}

// scaled records a write that succeeded.
func (s *state) scaled(e *evaluation, to int32, version string) {
	s.memory = s.memory.Scaled(e.now, e.base, to)
	s.wrote(e, e.target.replicas, to)
	s.version = version
	if e.decision.Usable() {
		s.event.recommended = new(e.decision.Recommended)
	}
	s.event.rule = e.decision.Rule
}

func (s *state) wrote(e *evaluation, from, to int32) {
	s.applied = &count{target: e.target.uid, replicas: to, at: e.now}
	s.held.wrote(*s.applied)
	s.confirmRemoval(e)
	if to < from {
		s.lastDown = e.now
	}
	s.event = &scaleEvent{target: e.workload(), from: from, to: to}
}

// recoverWrite records a write that succeeded although its answer was lost, or whose process
// ended before it stored the status. managedFields tell that the last change was a /scale
// write of ours, but not when, so it counts as made now.
func (s *state) recoverWrite(e *evaluation) {
	if e.autoScaler.Spec.DryRun || isHeld(e.claim.err) {
		s.held.writeSettled()
	}
	before, inDoubt := s.held.writeInDoubt()
	if !inDoubt || e.claim.ownership == nil || before.target == e.target.uid && before.replicas == e.target.replicas {
		return // the cache may not show it yet
	}
	s.held.writeSettled()
	// The API server records no manager of a /scale write where a server-side apply had left the
	// count out. Such a write is ours only if the guard has kept everybody else out. An unowned 1 may
	// also be the API server's default after an apply that removed the count.
	_, inCharge := s.held.toRestore()
	guarded := inCharge && e.mayWrite() && !e.mayHaveBeenInactive()
	ours := e.target.scaledByUs() || guarded && e.target.unowned && (e.target.replicas > 1 || e.target.idle())
	if before.target != e.target.uid || !ours {
		return
	}
	s.memory = s.memory.Scaled(e.now, before.replicas, e.target.replicas)
	s.wrote(e, before.replicas, e.target.replicas)
}

// outdated reports whether the cache has yet to see this AutoScaler's last write.
func (s *state) outdated(w metav1.Object) bool {
	if s.version == "" || s.applied.target != w.GetUID() {
		return false
	}
	order, err := resourceversion.CompareResourceVersion(w.GetResourceVersion(), s.version)
	return err == nil && order < 0
}

// describe puts the last write into the status.
func (s *state) describe(status *v1alpha1.AutoScalerStatus) {
	if s.applied == nil || s.applied.target != status.TargetUID {
		return
	}
	status.AppliedReplicas, status.LastSuccessfulScaleTime = new(s.applied.replicas), storedTime(s.applied.at)
	if !s.lastDown.IsZero() {
		status.LastScaleDownTime = storedTime(s.lastDown)
	}
}

// storedTime is a time as the API server stores it.
func storedTime(t time.Time) *metav1.Time { return new(metav1.NewTime(t.Truncate(time.Second))) }
