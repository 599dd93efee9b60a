//go:build release

package gitops

import (
	"context"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/deploy"
)

const warningOfHPA = warningAtDeploy + `.*An HPA or a ScaledObject scales`

// testHPACounts follows docs/concepts/guard.md with the real HPA controller.
func testHPACounts(bed *testbed) {
	kubectl := tool{name: "kubectl", start: func(s *service) deployer { return kubectlApply{s} }}
	for _, tool := range []tool{kubectl, helm3, helm4, fluxTool, argoCD} {
		bed.run("keep-count/"+tool.name, tool, keepHPACount)
	}
	if bed.preserves {
		bed.run("keep-count/OpenTofu", tool{start: startTofu("kubernetes_manifest")}, keepHPACountWithTofu)
	}
}

func keepHPACount(s *service) {
	r := release{hpa: true}.withReplicas(lower)
	s.shell(s.TempDir(), block(s.T, "guard", "label namespace"))
	s.deploy(r)
	s.awaitHPA()
	s.awaitGuard("the guard knows the HPA", func() bool { return strings.Contains(s.guard(), "@hpa:") })

	// The second deploy comes from a tool that already owns the count.
	for range 2 {
		s.startWatching()
		s.deploy(s.current.withNewImage())
		s.assertTold(warningOfHPA)
		require.Equal(s, demanded, s.settle(demanded))
		assert.Equal(s, s.bed.preserves, len(s.counts()) == 1, "the counts were %v", s.counts())
	}
	if !s.bed.preserves {
		return
	}
	assert.Equal(s, s.tool.name == argoCD.name, s.heal() != "", "only Argo CD finds a difference")
	s.deploy(release{hpa: true})
	s.assertSteady(demanded)

	s.setLoad(higher)
	s.awaitCount(higher)

	s.deploy(release{}.withReplicas(lower))
	s.awaitGuard("the guard has forgotten the HPA", func() bool { return s.guard() == "" })
	s.deploy(s.current)
	s.awaitCount(lower)
}

// kubectlApply is a client-side apply that prunes HPAs.
type kubectlApply struct{ s *service }

func (k kubectlApply) deploy(ctx context.Context, r release) error {
	apply := deploy.Kubectl(k.s, k.s.bed.traffic.kubeconfig, "--prune", "--all", "--prune-allowlist=autoscaling/v2/HorizontalPodAutoscaler")
	return apply(ctx, k.s.chartOf(r))
}

func (kubectlApply) heal(context.Context) (string, error) { return "", nil }

func (kubectlApply) awaitHealthy(context.Context) error { return nil }
