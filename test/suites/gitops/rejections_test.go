//go:build release

package gitops

import (
	"regexp"
	"slices"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// testRejections follows the advice that a deploy's rejection or warning gives, and the manual's for a rollback.
func testRejections(bed *testbed) {
	for name, test := range map[string]func(*service){
		"an HPA follows a dry run":                hpaAfterDryRun,
		"the emergency patch can be undone":       undoEmergencyPatch,
		"an AutoScaler replaces an HPA with Wait": waitForHPA,
		"a rename is rolled back with Wait":       rollBackWithWait(renameWithWait),
		"a new HPA is rolled back with Wait":      rollBackWithWait(replaceWithHPA),
		"a rename is rolled back without Wait":    rollBackWithoutWait(renameWithWait, "autoscaler renamed"),
		"a new HPA is rolled back without Wait":   rollBackWithoutWait(replaceWithHPA, "hpa "+workload),
		"a rename follows a stranger's removal":   renameWhileStrangerWaits,
		"a rollback follows a stranger's removal": rollBackWhileStrangerWaits,
	} {
		for _, tool := range []tool{helm3, helm4, fluxTool} {
			bed.run("rejection/"+name+"/"+tool.name, tool, test)
		}
	}
}

const adviceToWait = `already scales Deployment "` + workload + `"; if this change removes that autoscaler, set claimPolicy: Wait`

func withoutWait() release {
	r := autoscaled()
	r.withoutWait = true
	return r
}

// assertScales checks that the release's autoscaler is the only one and follows the load, and that no pod was lost.
func (s *service) assertScales() {
	s.Helper()
	s.await("only the release's AutoScaler is left", func() bool {
		left := s.autoScalers()
		if s.current.hpa {
			return len(left) == 0
		}
		return len(left) == 1 && left[0].Name == s.current.autoScaler && s.guardClosed()
	})
	s.setLoad(higher)
	s.awaitCount(higher)
	s.requireHealthy()
	assert.True(s, slices.IsSorted(s.counts()), "the count must not fall: %v", s.counts())
}

func replaceWithHPA(s *service) {
	s.deployDryRun()
	s.deploy(release{hpa: true}.withNewImage())
}

func renameWithWait(s *service) {
	s.deploy(rename.next(autoscaled()).withNewImage())
	s.await("the new AutoScaler has taken over", func() bool { return s.guard() == "/"+workload+"=renamed/" })
}

func hpaAfterDryRun(s *service) {
	s.begin(scaling, withoutWait())
	require.ErrorContains(s, s.tryDeploy(release{hpa: true}), "first deploy the AutoScaler with dryRun: true")

	replaceWithHPA(s)

	s.assertScales()
}

func undoEmergencyPatch(s *service) {
	s.begin(scaling, withoutWait())
	rejection := s.tryDeploy(release{hpa: true})
	require.Error(s, rejection)
	commands := regexp.MustCompile(`emergency, run: (kubectl [^']*'\{"[^']*').*? undo it, run: (kubectl [^']*'[^']*')`).FindStringSubmatch(rejection.Error())
	require.NotNil(s, commands, "%v", rejection)
	s.shell(s.TempDir(), commands[1])
	s.awaitGuard("the guard is open", func() bool { return !s.guardClosed() })
	s.deploy(withoutWait()) // The change is dropped.
	require.True(s, s.autoScalers()[0].Spec.DryRun, "the patch outlasts a deploy")

	s.shell(s.TempDir(), commands[2])

	s.assertScales()
	s.deployDryRun() // The patches have left nothing that conflicts with a deploy.
}

func waitForHPA(s *service) {
	s.setLoad(demanded)
	s.deploy(release{hpa: true})
	s.awaitCount(demanded)
	s.startWatching()
	require.ErrorContains(s, s.tryDeploy(withoutWait()), adviceToWait)

	s.deploy(autoscaled())

	s.assertTold("this AutoScaler waits")
	s.assertScales()
}

func rollBackWithWait(replace func(*service)) func(*service) {
	return func(s *service) {
		first := autoscaled()
		s.begin(scaling, first)
		replace(s)

		first.rollback = true
		s.deploy(first)

		s.assertScales()
	}
}

// rollBackWithoutWait takes the autoscaler of the bad release as kubectl names it.
func rollBackWithoutWait(replace func(*service), successor string) func(*service) {
	return func(s *service) {
		first := withoutWait()
		s.begin(scaling, first)
		replace(s)
		first.rollback = true
		require.ErrorContains(s, s.tryDeploy(first), adviceToWait)

		if s.tool.heals {
			first.withoutWait = false
		} else {
			s.shell(s.TempDir(), "kubectl -n production delete "+successor)
		}
		s.deploy(first)

		s.assertScales()
	}
}

// deployPastStranger leaves another team's AutoScaler waiting, whose maximum would cut the count. The release is
// rejected until that one is gone.
func (s *service) deployPastStranger(r release) {
	s.Helper()
	stranger := builders.MakeAutoScaler(s.namespace, "stranger").Target(workload).Bounds(1, lower).
		Metric("load", profile, "1").ClaimPolicy(v1alpha1.ClaimWait).Obj()
	require.NoError(s, s.bed.Client.Create(s.Context(), stranger))
	s.await("the operator has seen the stranger", func() bool {
		return s.bed.Client.Get(s.Context(), client.ObjectKeyFromObject(stranger), stranger) == nil && len(stranger.Status.Conditions) > 0
	})

	require.ErrorContains(s, s.tryDeploy(r), `AutoScaler "stranger" already waits`)

	s.assertSteady(demanded)
	require.NoError(s, s.bed.Client.Delete(s.Context(), stranger))
	s.deploy(r)
}

func renameWhileStrangerWaits(s *service) {
	s.begin(scaling, autoscaled())

	s.deployPastStranger(rename.next(autoscaled()))

	s.assertScales()
}

func rollBackWhileStrangerWaits(s *service) {
	first := autoscaled()
	s.begin(scaling, first)
	renameWithWait(s)
	first.rollback = true

	s.deployPastStranger(first)
	if !s.tool.heals {
		// Helm compares with the failed rollback, and so no longer knows of this one.
		s.shell(s.TempDir(), "kubectl -n production delete autoscaler renamed")
	}

	s.assertScales()
}
