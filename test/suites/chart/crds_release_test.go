//go:build integration && release

package chart

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/helm"
	"example.com/platform/autoscale-operator/test/env/release"
)

// The release is adopted from plain manifests, so kubectl owns the CRDs' annotations, and removes those that config/crd lacks.
func TestCRDsThatLeaveTheRelease(t *testing.T) {
	const name = "adopted"
	old := release.Latest.Chart(t)
	tools, err := binaries.Build(t.Context(), os.Stderr, binaries.Kubectl)
	require.NoError(t, err)
	for version, adopt := range map[binaries.Tool][]string{
		binaries.Helm3: {"--take-ownership"},
		binaries.Helm4: {"--take-ownership", "--server-side=false"},
	} {
		t.Run("are kept by "+string(version)+" after config/crd has been applied", func(t *testing.T) {
			c, err := cluster.Start(t.Context(), cluster.Options{Dir: filepath.Join(t.TempDir(), "cluster"), Progress: os.Stderr})
			require.NoError(t, err)
			t.Cleanup(func() { assert.NoError(t, c.Stop()) })
			admin, err := client.New(c.Config(), client.Options{Scheme: env.Scheme})
			require.NoError(t, err)
			kubectl := func(args ...string) {
				command := exec.CommandContext(t.Context(), tools.Path(binaries.Kubectl), args...)
				command.Env = helm.Variables(t.TempDir(), c.Kubeconfig())
				output, err := command.CombinedOutput()
				require.NoError(t, err, "%s", output)
			}
			stored := builders.MakeAutoScaler(metav1.NamespaceDefault, "web").Obj()
			requireKept := func(when string) {
				var crd apiextensionsv1.CustomResourceDefinition
				require.NoError(t, admin.Get(t.Context(), client.ObjectKey{Name: "autoscalers.autoscale.example.com"}, &crd), when)
				require.Nil(t, crd.DeletionTimestamp, when)
				require.NoError(t, admin.Get(t.Context(), client.ObjectKeyFromObject(stored), stored), when)
			}

			manifest, err := chart.Render(chart.Release{Chart: old, Name: name, Namespace: name, CreateNamespace: true},
				chart.Set("certificates.mode=generated,fullnameOverride="+name+",watchNamespaces={"+name+"}"))
			require.NoError(t, err)
			for _, o := range manifest {
				require.NoError(t, admin.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("kubectl")))
			}
			kubectl("annotate", "--overwrite", "validatingwebhookconfiguration", name, "meta.helm.sh/release-name="+name, "meta.helm.sh/release-namespace="+name)
			r := namespacedRelease{T: t, helm: helm.New(t, version, c.Kubeconfig()), name: name}
			r.deploy(old, "", adopt...)
			require.NoError(t, admin.Create(t.Context(), stored))

			kubectl("apply", "--server-side", "--force-conflicts", "-f", filepath.Join("..", "..", "..", "config", "crd"))
			r.deploy(chartDir, "crds: {enabled: false}")
			requireKept("after the upgrade")
			r.deploy(chartDir, "{crds: {enabled: false}, replicaCount: 3}")
			requireKept("after a second upgrade")

			_, err = r.helm.Run(t.Context(), "rollback", name, "--namespace="+name)
			require.NoError(t, err)
			requireKept("after a rollback")

			// Helm cannot patch CRDs back into a release, so docs/rollback.md gives another way.
			_, err = r.helm.Run(t.Context(), "rollback", name, "1", "--namespace="+name)
			require.ErrorContains(t, err, "metadata.resourceVersion")
			requireKept("after a rollback to the revision that had them")
			r.deploy(old, "", "--reset-values", "--set=crds.enabled=false")
			kubectl("apply", "--server-side", "--force-conflicts", "-f", release.Latest.Path(t, "config", "crd"))
			requireKept("after an upgrade to the earlier chart")

			_, err = r.helm.Run(t.Context(), "uninstall", name, "--namespace="+name, "--wait")
			require.NoError(t, err)
			requireKept("after an uninstall")
		})
	}
}
