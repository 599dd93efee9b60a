//go:build release

package gitops

import "github.com/stretchr/testify/require"

// change is what a release does to a service.
type change struct {
	name string
	// first, if set, is the revision before the one of the state.
	first *release
	// prepare, if set, is a release that the manual asks for beforehand.
	prepare func(s *service)
	// next derives the release from the current one.
	next func(r release) release
}

var (
	noChange = &change{name: "none", next: func(r release) release { return r }}
	newImage = &change{name: "image", next: func(r release) release {
		r.replicas = nil
		return r.withNewImage()
	}}
	newImageWithReplicas = &change{name: "image-with-replicas", next: func(r release) release { return r.withNewImage().withReplicas(lower) }}
	rename               = &change{name: "rename", prepare: (*service).stopWaiting, next: func(r release) release {
		r.autoScaler = "renamed"
		return r
	}}
	toHPA = &change{name: "to-hpa", prepare: (*service).deployDryRun, next: func(r release) release {
		return release{hpa: true, replicas: r.replicas}
	}}
	fromHPA = &change{name: "from-hpa", next: func(r release) release {
		r.hpa = false
		return r
	}}
	toHigherCount   = toFixedCount("to-higher-count", higher)
	toLowerCount    = toFixedCount("to-lower-count", lower)
	toZero          = toFixedCount("to-zero", 0)
	rollbackToCount = rollbackTo("rollback-to-count", release{}.withReplicas(higher))
	rollbackToHPA   = rollbackTo("rollback-to-hpa", release{hpa: true})

	changes = []*change{
		noChange, newImage, newImageWithReplicas, rename, toHPA, fromHPA, toHigherCount, toLowerCount, toZero, rollbackToCount, rollbackToHPA,
	}
)

// toFixedCount changes nothing else in the Deployment, so a tool that compares first may see no reason to apply it.
func toFixedCount(name string, count int32) *change {
	return &change{name: name, next: func(release) release { return release{}.withReplicas(count) }}
}

func rollbackTo(name string, first release) *change {
	return &change{name: name, first: &first, next: func(release) release {
		r := first
		r.rollback = true
		return r
	}}
}

// deployDryRun is the first of the two commits that replace an AutoScaler with a new HPA.
func (s *service) deployDryRun() {
	s.Helper()
	r := s.current
	r.dryRun = true
	s.deploy(r)
	s.awaitGuard("the guard is open", func() bool { return !s.guardClosed() })
}

// stopWaiting precedes the rename of an AutoScaler that waits for an HPA, because only one may wait.
func (s *service) stopWaiting() {
	s.Helper()
	if !s.current.hpa {
		return
	}
	if !s.tool.prunesFirst {
		atOnce := s.current
		atOnce.autoScaler = "renamed"
		require.ErrorContains(s, s.tryDeploy(atOnce), `AutoScaler "`+workload+`" already waits`)
	}
	s.deployDryRun()
}
