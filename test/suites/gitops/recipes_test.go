//go:build release

package gitops

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/ssa/jsondiff"
	ssautils "github.com/fluxcd/pkg/ssa/utils"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/argocd"
)

// testRecipes follows docs/tasks/gitops.md. The matrix already uses its Application, its health check and its
// snippet for Helm.
func testRecipes(bed *testbed) {
	never := func(release) bool { return false }
	ignoreReplicas := jsondiff.IgnoreRule{Paths: []string{"/spec/replicas"}, Selector: &jsondiff.Selector{Kind: "Deployment"}}

	bed.run("recipe/kubectl forgets replicas", helm4, removeReplicasWithKubectl)
	for _, tool := range []tool{helm3, helm4, fluxTool, argoCD} {
		bed.run("recipe/replicas can be removed/"+tool.name, tool, removeReplicas)
	}
	bed.run("recipe/Argo CD ignores replicas client-side", tool{start: startArgoCD(argoSettings{ignore: release.hasScaler})}, replicasStayInGit(nil))
	bed.run("recipe/Argo CD ignores the replicas of annotated workloads", tool{start: startArgoCD(argoSettings{ignore: never})},
		replicasStayInGit(map[string]any{"example.com/autoscaled": "true"}))
	bed.run("recipe/Argo CD shows a missing MetricProfile as Degraded", argoCD, degradedWithoutProfile)
	bed.run("recipe/Argo CD names a stop without holding up a later wave", argoCD, stopInEarlierWave)
	bed.run("recipe/Flux ignores replicas", tool{start: startFlux(ignoreReplicas)}, replicasStayInGit(nil))
	bed.run("recipe/Flux ignores a count that is higher than the current one", tool{start: startFlux(ignoreReplicas)}, func(s *service) {
		s.begin(scaling, autoscaled().withReplicas(lower))
		s.deploy(autoscaled().withReplicas(higher))
		assert.Empty(s, s.heal())
		s.deploy(autoscaled().withReplicas(higher).withNewImage())
		s.assertSteady(demanded)
		assert.Empty(s, s.heal())
	})
	bed.run("recipe/Flux removes replicas with a patch", tool{start: startPatchingFlux}, func(s *service) {
		replicasStayInGit(nil)(s)
		assert.ErrorContains(s, s.tryDeploy(autoscaled()), "replicas", "the manual says that the patch fails without the field")
	})
}

func removeReplicasWithKubectl(s *service) {
	dir, objects := s.TempDir(), s.render(autoscaled().withReplicas(lower))
	require.NoError(s, os.WriteFile(filepath.Join(dir, "order-service.yaml"), s.toYAML(objects[0]), 0o600))
	require.NoError(s, os.WriteFile(filepath.Join(dir, "autoscaler.yaml"), s.toYAML(objects[1]), 0o600))
	s.setLoad(demanded)
	s.shell(dir, "kubectl apply -f order-service.yaml -f autoscaler.yaml")
	s.awaitScaling()
	s.startWatching()

	s.shell(dir, strings.ReplaceAll(block(s.T, "remove-replicas", "set-last-applied"), "/web", "/order-service"))
	s.shell(dir, "sed '/replicas:/d' order-service.yaml | kubectl apply -f -")

	s.assertSteady(demanded)
}

// removeReplicas drops the field after the operator has changed the count.
func removeReplicas(s *service) {
	s.begin(scaling, autoscaled().withReplicas(lower))
	if s.tool.name == helm3.name {
		s.shell(s.TempDir(), strings.ReplaceAll(block(s.T, "remove-replicas", "get scaleguards"), "/web", "/order-service"))
	}

	s.deploy(autoscaled())

	assert.Equal(s, demanded, s.settle(demanded))
	// Before 1.36, the manual says that the count drops with Helm 3 or a client-side apply, and has steps for them.
	if clientSide := slices.Contains([]string{helm3.name, argoCD.name}, s.tool.name); s.bed.preserves || !clientSide {
		s.assertSteady(demanded)
	} else {
		s.assertTold(warningAtDeploy)
	}
	assert.Empty(s, s.heal())
}

// replicasStayInGit checks that a count in Git neither changes the count nor shows as drift, on any version.
func replicasStayInGit(annotations map[string]any) func(*service) {
	return func(s *service) {
		r := autoscaled().withReplicas(lower)
		r.annotations = annotations
		s.begin(scaling, r)
		assert.Empty(s, s.heal())

		s.deploy(r.withNewImage())

		s.assertSteady(demanded)
		assert.Empty(s, s.heal())
		s.requireHealthy()
	}
}

func degradedWithoutProfile(s *service) {
	r := autoscaled()
	r.profile = "missing"
	s.setLoad(demanded)
	s.deploy(r)

	ctx, cancel := context.WithTimeout(s.Context(), waitTimeout)
	defer cancel()
	status, err := s.deployer.(*argoApplication).Await(ctx, func(s argocd.Status) bool { return s.Health.Status == argocd.Degraded })
	require.NoError(s, err)
	assert.Contains(s, status.String(), r.profile, "the health message names what is missing")

	s.deploy(autoscaled())
	s.requireHealthy()
}

// stopInEarlierWave syncs a Deployment whose wave begins only when its AutoScaler is Healthy.
func stopInEarlierWave(s *service) {
	s.begin(scaling, autoscaled())
	s.deploy(autoscaled().withReplicas(0))
	ctx, cancel := context.WithTimeout(s.Context(), waitTimeout)
	defer cancel()
	_, err := s.deployer.(*argoApplication).Await(ctx, func(status argocd.Status) bool {
		return slices.ContainsFunc(status.Resources, func(r argocd.Resource) bool {
			return strings.Contains(r.Health.Message, "is stopped: argocd-controller scaled it to 0")
		})
	})
	require.NoError(s, err)

	r := autoscaled().withReplicas(lower)
	r.annotations = map[string]any{"argocd.argoproj.io/sync-wave": "1"}
	s.deploy(r)

	s.awaitCount(demanded)
}

// startPatchingFlux builds each release with the patches of the manual's Kustomization.
func startPatchingFlux(s *service) deployer {
	var kustomization struct {
		Spec struct {
			Patches []any `json:"patches"`
		} `json:"spec"`
	}
	recipe(s.T, "flux-kustomization.yaml", &kustomization)
	file, err := yaml.Marshal(map[string]any{"resources": []string{"shop.yaml"}, "patches": kustomization.Spec.Patches})
	require.NoError(s, err)
	f := newFlux(s)
	f.build = func(r release) ([]*unstructured.Unstructured, error) {
		files := filesys.MakeFsInMemory()
		require.NoError(s, files.WriteFile("kustomization.yaml", file))
		require.NoError(s, files.WriteFile("shop.yaml", s.toYAML(s.render(r)...)))
		resources, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(files, ".")
		if err != nil {
			return nil, err
		}
		built, err := resources.AsYaml()
		require.NoError(s, err)
		return ssautils.ReadObjects(bytes.NewReader(built))
	}
	return f
}
