//go:build release

package gitops

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// testOpenTofu covers what sets it apart from the other tools: the count can change while a plan waits.
func testOpenTofu(bed *testbed) {
	for _, resource := range []string{"kubernetes_deployment_v1", "kubernetes_manifest"} {
		tool, prefix := tool{name: resource, start: startTofu(resource)}, "OpenTofu/"+resource+"/"
		bed.run(prefix+"the count rises", tool, countChangesAfterPlan(higher))
		bed.run(prefix+"the count falls", tool, countChangesAfterPlan(lower))
		bed.run(prefix+"a worker wakes", tool, func(s *service) {
			s.wakeAfterPlan(worker())
			s.assertTofuConverges(demanded)
		})
	}
	bed.run("OpenTofu/the manual's AutoScaler", tool{start: startTofu("kubernetes_deployment_v1")}, func(s *service) {
		t := s.deployer.(*tofu)
		t.write("autoscaler.tf", []byte(strings.ReplaceAll(block(s.T, "gitops", "# autoscaler.tf"), "production", s.namespace)))
		s.applyLater(worker(), func() {})
		assert.Empty(s, s.heal())
		assert.Zero(s, s.autoScalers()[0].Spec.MinReplicas)
	})
}

func countChangesAfterPlan(count int32) func(*service) {
	return func(s *service) {
		s.begin(scaling, autoscaled())
		s.applyLater(autoscaled().withNewImage(), func() {
			s.setLoad(count)
			s.awaitCount(count)
		})
		s.assertTofuConverges(count)
	}
}

func (s *service) wakeAfterPlan(r release) {
	s.begin(idle, r)
	s.applyLater(r.withNewImage(), func() {
		s.setLoad(demanded)
		s.awaitCount(demanded)
		isOver := func() bool { return !strings.Contains(s.guard(), "@idle") && !strings.Contains(s.guard(), "@woken") }
		require.True(s, s.reaches(2*waitTimeout, isOver), "the rule for a 0 shortly after a wake no longer applies")
		s.bed.AwaitScaleGuards(s.T, s.namespace)
	})
}

// applyLater makes a plan, and applies it after something else has happened.
func (s *service) applyLater(r release, meanwhile func()) {
	t := s.deployer.(*tofu)
	require.NoError(s, s.useTool(func(ctx context.Context) error { return t.plan(ctx, r) }))
	meanwhile()
	s.startWatching()
	err := s.useTool(t.apply)
	s.deployed(r)
	// The manual says that kubernetes_manifest fails once if the count is not the plan's.
	if err != nil {
		require.Equal(s, "kubernetes_manifest", s.tool.name, "%v", err)
		require.ErrorContains(s, err, "inconsistent result")
	}
}

func (s *service) assertTofuConverges(count int32) {
	require.Equal(s, count, s.settle(count))
	s.awaitRollout()
	assert.Empty(s, s.heal())
	s.deploy(s.current.withNewImage())
	s.awaitRollout()
	if s.bed.preserves {
		s.assertSteady(count)
	}
}

// tofu deploys the Deployment with OpenTofu, and then applies the AutoScaler directly.
type tofu struct {
	s   *service
	dir string
}

func startTofu(resource string) func(*service) deployer {
	return func(s *service) deployer {
		const install = "install opentofu and terraform-provider-kubernetes as docs/development/testing.md describes"
		program, err := exec.LookPath("tofu")
		require.NoError(s, err, install)
		providers, err := filepath.Glob(filepath.Join(filepath.Dir(program), "..", "plugins", "*", "hashicorp", "kubernetes", "*", "*"))
		require.NoError(s, err)
		require.NotEmpty(s, providers, install)
		definition, err := os.ReadFile(filepath.Join("testdata", "tofu", resource+".tf"))
		require.NoError(s, err)

		t := &tofu{s: s, dir: s.TempDir()}
		t.write("main.tf", definition)
		t.write("provider.tf", []byte(block(s.T, "gitops", "# provider.tf")))
		// With an override, OpenTofu needs neither an init nor a registry.
		t.write("tofurc", fmt.Appendf(nil, "provider_installation {\n  dev_overrides {\n    \"hashicorp/kubernetes\" = %q\n  }\n}\n", providers[0]))
		return t
	}
}

func (t *tofu) write(name string, content []byte) {
	require.NoError(t.s, os.WriteFile(filepath.Join(t.dir, name), content, 0o600))
}

func (t *tofu) run(ctx context.Context, verb, argument string) error {
	command := exec.CommandContext(ctx, "tofu", verb, "-no-color", "-input=false", argument)
	command.Dir = t.dir
	command.Env = append(os.Environ(), "HOME="+t.dir, "TF_CLI_CONFIG_FILE="+filepath.Join(t.dir, "tofurc"), "KUBE_CONFIG_PATH="+t.s.bed.traffic.kubeconfig)
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("tofu %s: %w: %s", verb, err, output)
	}
	return nil
}

func (t *tofu) plan(ctx context.Context, r release) error {
	t.write("Deployment.yaml", t.s.toYAML(t.s.render(r)[0]))
	return t.run(ctx, "plan", "-out=plan")
}

func (t *tofu) apply(ctx context.Context) error { return t.run(ctx, "apply", "plan") }

func (t *tofu) deploy(ctx context.Context, r release) error {
	if err := t.plan(ctx, r); err != nil {
		return err
	}
	if err := t.apply(ctx); err != nil {
		return err
	}
	return t.s.bed.fluxClient.Apply(ctx, client.ApplyConfigurationFromUnstructured(t.s.render(r)[1]), client.FieldOwner("Terraform"))
}

// heal fails with the plan if that is not empty.
func (t *tofu) heal(ctx context.Context) (string, error) {
	return "", t.run(ctx, "plan", "-detailed-exitcode")
}

func (*tofu) awaitHealthy(context.Context) error { return nil }
