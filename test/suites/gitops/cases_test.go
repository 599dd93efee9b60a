//go:build release

package gitops

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// testCases runs the failures that were seen with real tools, and that no cell of the matrix reproduces.
func testCases(bed *testbed) {
	each := func(name string, test func(*service), tools ...tool) {
		for _, tool := range tools {
			bed.run("case/"+name+"/"+tool.name, tool, test)
		}
	}
	always := func(release) bool { return true }
	alwaysIgnoring := []tool{
		{name: "client-side", start: startArgoCD(argoSettings{ignore: always})},
		{name: "server-side", start: startArgoCD(argoSettings{ignore: always, serverSide: true})},
	}
	sendingCounts := []tool{helm3, helm4, fluxTool, argoCD}

	each("the manual's patch pauses for good", pauseByPatch, fluxTool)
	each("an ignored 0 keeps the count of a pause", ignoredZeroDuringPause, sendingCounts...)
	each("a pause without a count keeps the current one", lowerDuringPlainPause, helm3, helm4)
	each("a pause from Git keeps the count", lowerDuringPauseFromGit, sendingCounts...)
	each("a pause at 0 from Git stops a service", stopFromGit, sendingCounts...)
	each("a paused dry run at 0 from Git stops a worker", stopWorkerFromGit, sendingCounts...)
	each("a new worker with 0 in its manifest starts", startWorkerAtZero, sendingCounts...)
	each("an old deploy's count does not wake a worker", oldCountOfIdleWorker, helm3, helm4)
	each("a copied 0 does not strand a worker without its AutoScaler", copiedZeroWithoutAutoScaler, alwaysIgnoring...)
	each("a stale 0 does not stop a worker that wakes during a sync", staleZero, alwaysIgnoring...)
	each("a stale 0 does not strand a worker in a rollback to an HPA", staleZeroAfterPrune, argoCDIgnoring)
	for _, count := range []int32{0, 1} {
		each(fmt.Sprintf("a handover survives a chart that falls to %d without its HPA", count), switchHPAOff(count, true), sendingCounts...)
		each(fmt.Sprintf("one release replaces the HPA of a chart that falls to %d", count), switchHPAOff(count, false), helm3, helm4)
	}
	each("a rollback ends at its higher count", slowRollback, helm3, helm4)
	each("a new HPA in one commit is rejected with the advice to use two", newHPAInOneCommit, fluxTool)
}

// begin deploys a release and brings the service into a state.
func (s *service) begin(st *state, r release) {
	s.Helper()
	s.setLoad(st.load)
	s.deploy(r)
	st.enter(s)
	s.startWatching()
}

// assertSteady checks that the count has never changed since startWatching.
func (s *service) assertSteady(count int32) {
	s.Helper()
	s.settle()
	assert.Equal(s, []int32{count}, s.counts(), "the count must not change")
}

func pauseByPatch(s *service) {
	s.begin(scaling, autoscaled())
	s.shell(s.TempDir(), block(s.T, "manual-takeover", `"pausedUntil":"`))

	assert.Empty(s, s.heal())
	s.assertSteady(demanded)
	assert.NotZero(s, s.pausedUntil(), "the pause must last")

	// Under kubectl's own name, Flux does undo a pause. Otherwise the above would prove nothing.
	s.shell(s.TempDir(), block(s.T, "manual-takeover", `"paused":false`)+
		`kubectl -n production patch autoscaler order-service --type=merge -p '{"spec":{"paused":true}}'`)
	assert.Contains(s, s.heal(), "AutoScaler")
	s.await("Flux has ended the pause", func() bool { return !s.autoScalers()[0].Spec.Paused })
}

func ignoredZeroDuringPause(s *service) {
	r := worker()
	s.begin(paused, r)

	s.deploy(r.withNewImage().withReplicas(0))

	s.assertTold(warningAtDeploy)
	if s.bed.preserves {
		s.assertSteady(pausedAt)
	}
	assert.NotZero(s, s.pausedUntil(), "the pause must last")
}

func lowerDuringPlainPause(s *service) {
	s.begin(scaling, autoscaled())
	s.pause("--for=2h")

	s.deploy(autoscaled().withNewImage().withReplicas(lower))

	s.assertTold(warningAtDeploy)
	s.assertPauseKeepsCount()
}

// assertPauseKeepsCount checks the count after a deploy that asked for a lower one.
func (s *service) assertPauseKeepsCount() {
	s.Helper()
	if s.bed.preserves {
		s.assertSteady(demanded)
	} else {
		assert.Equal(s, lower, s.settle(lower))
	}
}

func lowerDuringPauseFromGit(s *service) {
	r := autoscaled()
	s.begin(scaling, r)
	r.paused = true
	s.deploy(r)
	s.awaitGuard("the guard knows of the pause", func() bool { return strings.Contains(s.guard(), workload+"@keep") })

	s.deploy(r.withNewImage().withReplicas(lower))

	s.assertPauseKeepsCount()
}

func stopFromGit(s *service) {
	r := autoscaled()
	s.begin(scaling, r)

	r.paused = true
	s.deploy(r.withReplicas(0))

	assert.Zero(s, s.settle(0))
}

// stopWorkerFromGit makes the manual's two commits, and then reverts them. There is work all the time.
func stopWorkerFromGit(s *service) {
	r := worker()
	s.begin(scaling, r)

	r.paused, r.dryRun = true, true
	s.deploy(r)
	s.awaitGuard("the guard has let go", func() bool { return !strings.Contains(s.guard(), workload) })
	s.deploy(r.withReplicas(0))
	require.Zero(s, s.settle(0))

	s.deploy(worker().withReplicas(0))
	assert.Equal(s, demanded, s.settle(demanded))
}

// startWorkerAtZero deploys a worker with 0 replicas, for which jobs are waiting.
func startWorkerAtZero(s *service) {
	s.setLoad(demanded)
	s.deploy(release{}.withReplicas(0))

	s.deploy(worker().withReplicas(0))

	assert.Equal(s, demanded, s.settle(demanded))
}

// oldCountOfIdleWorker removes the AutoScaler after a deploy without a count has superseded one with a count.
func oldCountOfIdleWorker(s *service) {
	s.begin(idle, worker())
	s.deploy(worker().withNewImage().withReplicas(higher))
	require.Zero(s, s.settle(0))
	s.deploy(worker().withNewImage().withNewImage())
	require.Zero(s, s.settle(0))
	s.startWatching()

	s.deploy(release{}.withReplicas(0))

	s.settle()
	assert.LessOrEqual(s, slices.Max(s.counts()), minActive)
}

// copiedZeroWithoutAutoScaler removes the AutoScaler but not ignoreDifferences, so Argo CD applies a copy of
// the operator's 0 and never corrects it.
func copiedZeroWithoutAutoScaler(s *service) {
	s.begin(idle, worker().withReplicas(lower))

	s.deploy(release{}.withNewImage().withReplicas(lower))

	assert.Contains(s, []int32{minActive, lower}, s.settle(minActive, lower))
	s.assertTold(eventWoken)
	// On a new cluster, the garbage collector that finishes Argo CD's prune may not know the kind yet.
	s.await("the AutoScaler is pruned", func() bool { return len(s.autoScalers()) == 0 })
	assert.Empty(s, s.heal())
}

// deployInterrupted runs a function in the middle of a deploy, before its first matching request for the Deployment.
func (s *service) deployInterrupted(r release, before func(*http.Request) bool, interruption func()) {
	s.Helper()
	// The tool must have seen the current count, or it would copy an older one.
	s.requireHealthy()
	require.Empty(s, s.heal())
	gate := s.bed.traffic.closeGate(s.namespace, before)
	result := make(chan error, 1)
	go func() { result <- s.deployer.deploy(s.Context(), r) }()
	select {
	case <-gate.reached:
	case err := <-result:
		s.Fatalf("the deploy ended without the expected request: %v", err)
	}
	interruption()
	close(gate.opened)
	require.NoError(s, <-result)
	s.deployed(r)
}

// staleZeroAfterPrune lets the operator wake the workload between the prune of its AutoScaler and the
// apply of the copied 0. The HPA that follows would never scale it up from there.
func staleZeroAfterPrune(s *service) {
	first := release{hpa: true}.withReplicas(lower)
	s.deploy(first)
	s.begin(idle, worker().withReplicas(lower))
	isApply := func(r *http.Request) bool { return r.Method == http.MethodPatch && !r.URL.Query().Has("dryRun") }

	s.deployInterrupted(first, isApply, func() {
		s.await("the AutoScaler is pruned", func() bool { return len(s.autoScalers()) == 0 })
		s.reaches(quietPeriod, func() bool { return s.count() > 0 })
	})

	assert.Contains(s, []int32{minActive, lower}, s.settle(minActive, lower))
}

// staleZero delays a sync after Argo CD has copied the idle workload's 0 into its manifest, until the
// workload has woken.
func staleZero(s *service) {
	r := worker().withReplicas(lower)
	s.begin(idle, r)

	s.deployInterrupted(r.withNewImage(), func(*http.Request) bool { return true }, func() {
		s.setLoad(demanded)
		s.awaitCount(demanded)
		s.startWatching()
	})

	require.Equal(s, demanded, s.settle(demanded))
	if s.bed.preserves {
		s.assertSteady(demanded)
	}
	s.assertTold(warningAtDeploy) // This also proves that the sync has sent the 0.
	assert.Empty(s, s.heal())
	s.requireHealthy()
}

// switchHPAOff imitates a chart that renders a count only while its HPA is off. The AutoScaler has either
// been waiting, as in the manual's handover, or comes with the same release.
func switchHPAOff(count int32, waits bool) func(*service) {
	return func(s *service) {
		s.deploy(release{hpa: true})
		s.awaitHPA()
		if waits {
			s.deploy(besideHPA())
			s.awaitWaiting()
		}
		s.startWatching()

		s.deploy(fromHPA.next(besideHPA()).withReplicas(count))

		got := s.settle(demanded)
		if waits {
			s.assertTold(warningAtDeploy)
		}
		if count == 0 && s.tool.prunesFirst && got == 0 {
			return // The takeover came first, so this was a deploy that stops a held workload, with a warning.
		}
		assert.Equal(s, demanded, got, "the AutoScaler must continue from the HPA's count")
	}
}

func newHPAInOneCommit(s *service) {
	s.begin(scaling, autoscaled())
	before, next := s.current, release{hpa: true}.withNewImage()

	require.ErrorContains(s, s.tryDeploy(next), "first deploy the AutoScaler with dryRun: true")

	s.assertSteady(demanded)
	assert.Equal(s, before.image(), s.deployment().Spec.Template.Spec.Containers[0].Image, "Flux applies nothing")

	s.deployDryRun()
	s.deploy(next)
	s.assertSteady(demanded)
	s.requireHealthy()
	assert.Empty(s, s.autoScalers())
}

// slowRollback gives the operator time to react between the update of the workload and the removal of its AutoScaler.
func slowRollback(s *service) {
	const window = 2 * quietPeriod
	r := autoscaled()
	r.windowSeconds = int(window.Seconds())
	s.begin(scaling, r)
	s.await("the scale-down window is full", func() bool { return time.Since(s.latest().time) > window })

	s.deploy(r.withReplicas(higher))
	if !s.bed.preserves {
		s.awaitReason(v1alpha1.ReasonContended)
	}
	require.NoError(s, s.bed.Client.Delete(s.Context(), &s.autoScalers()[0]))

	assert.Equal(s, higher, s.settle(higher))
	assert.Equal(s, []int32{demanded, higher}, s.counts())
}
