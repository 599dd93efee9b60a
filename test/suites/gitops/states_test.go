//go:build release

package gitops

import (
	"fmt"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// The counts all differ, so each one shows where it came from.
const (
	// minActive is the count to which a workload without work is woken.
	minActive int32 = 1
	// lower and higher are counts in manifests.
	lower    int32 = 2
	demanded int32 = 3
	pausedAt int32 = 4
	higher   int32 = 5
)

// state is what a service is doing when a release arrives.
type state struct {
	name  string
	count int32
	// release is what has been deployed, under this load.
	release release
	load    int32
	// enter brings the deployed service into the state.
	enter func(s *service)
}

var (
	scaling = &state{name: "scaling", count: demanded, release: autoscaled(), load: demanded, enter: (*service).awaitScaling}
	idle    = &state{name: "idle", count: 0, release: worker(), load: 0, enter: (*service).awaitIdle}
	// waking has just been scaled up from 0, and its pods do not start before the release has been applied.
	waking = &state{name: "waking", count: demanded, release: worker(), load: 0, enter: func(s *service) {
		s.awaitIdle()
		s.bed.pods.holdBack(s.namespace)
		s.setLoad(demanded)
		s.awaitCount(demanded)
	}}
	paused = &state{name: "paused", count: pausedAt, release: autoscaled(), load: demanded, enter: func(s *service) {
		s.awaitScaling()
		s.pauseAtCount()
	}}
	stopped = &state{name: "stopped", count: 0, release: autoscaled(), load: demanded, enter: func(s *service) {
		s.awaitScaling()
		s.stop()
		s.awaitReason(v1alpha1.ReasonTargetAtZero)
		s.awaitGuard("the guard is open", func() bool { return !s.guardClosed() })
	}}
	waiting = &state{name: "waiting", count: demanded, release: besideHPA(), load: demanded, enter: func(s *service) {
		s.awaitHPA()
		s.awaitWaiting()
	}}

	states = []*state{scaling, idle, waking, paused, stopped, waiting}
)

func worker() release {
	r := autoscaled()
	r.scaleToZero = true
	return r
}

// besideHPA has an AutoScaler that waits for an HPA, and that keeps any count for the rest of the test.
func besideHPA() release {
	r := autoscaled()
	r.hpa, r.windowSeconds = true, 3600
	return r
}

func (s *service) awaitScaling() {
	s.Helper()
	s.awaitCount(demanded)
	s.awaitGuard("the guard is closed", s.guardClosed)
	s.awaitRollout()
}

func (s *service) awaitIdle() {
	s.Helper()
	s.awaitCount(0)
	s.awaitReason(v1alpha1.ReasonIdle)
	s.awaitGuard("the guard knows that the workload is idle", func() bool { return strings.Contains(s.guard(), workload+"@idle") })
}

func (s *service) awaitWaiting() {
	s.Helper()
	s.awaitReason(v1alpha1.ReasonWaitingForRelease)
	s.awaitGuard("the guard knows that the AutoScaler waits", func() bool { return strings.Contains(s.guard(), workload+"@open") })
}

// awaitHPA lets the HPA scale the service. The AutoScaler sees a lower load, so it can only arrive at the
// HPA's count by keeping or restoring it.
func (s *service) awaitHPA() {
	s.Helper()
	s.bed.loads.set(s.namespace, 1, demanded)
	s.awaitCount(demanded)
	s.awaitRollout()
}

func (s *service) pauseAtCount() {
	s.Helper()
	s.pause("--for=2h", fmt.Sprintf("--replicas=%d", pausedAt))
	s.awaitCount(pausedAt)
	s.await("the pause is visible", func() bool { return !s.pausedUntil().IsZero() })
}
