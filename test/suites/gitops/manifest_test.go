//go:build release

package gitops

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
	"time"

	ssautils "github.com/fluxcd/pkg/ssa/utils"
	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/argocd"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/flux"
	releases "example.com/platform/autoscale-operator/test/env/release"
)

// No operator runs, so its webhooks are limited to its own namespace.
const manifestValues = "certificates.mode=generated,metricProfiles.enabled=true,watchNamespaces={" + chart.Namespace + "}"

// pruningTool makes the cluster match the manifests in a folder.
type pruningTool func(fstest.MapFS)

func TestInstallManifests(t *testing.T) {
	log.SetLogger(logr.Discard())
	released, profiles := releasedManifests(t)
	crds, operator := splitManifests(t)
	for name, start := range map[string]func(*testing.T, *cluster.Cluster, client.Client) pruningTool{"Flux": pruningFlux, "Argo CD": pruningArgoCD} {
		t.Run("lose nothing that users have stored when "+name+" prunes", func(t *testing.T) {
			c, err := cluster.Start(t.Context(), cluster.Options{Dir: filepath.Join(t.TempDir(), "cluster"), Controllers: true, Progress: os.Stderr})
			require.NoError(t, err)
			t.Cleanup(func() { assert.NoError(t, c.Stop()) })
			admin, err := client.New(c.Config(), client.Options{Scheme: env.Scheme})
			require.NoError(t, err)
			sync := start(t, c, admin)

			// Argo CD can apply a profile before it knows the kind, so the profiles come second.
			sync(fstest.MapFS{"install.yaml": released})
			sync(fstest.MapFS{"install.yaml": {Data: slices.Concat(released.Data, profiles.Data)}})
			autoScaler := builders.MakeAutoScaler(metav1.NamespaceDefault, "web").Obj()
			require.NoError(t, admin.Create(t.Context(), autoScaler))
			requireKept := func(when string) {
				for _, o := range []client.Object{
					autoScaler,
					&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: chart.Namespace}},
					&apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: "autoscalers.autoscale.example.com"}},
					&v1alpha1.MetricProfile{ObjectMeta: metav1.ObjectMeta{Name: "cpu"}},
				} {
					require.NoError(t, admin.Get(t.Context(), client.ObjectKeyFromObject(o), o), when)
					require.Nil(t, o.GetDeletionTimestamp(), "%s %s", o.GetName(), when)
				}
			}

			sync(fstest.MapFS{"crds.yaml": crds, "operator.yaml": operator})
			requireKept("after the two files have replaced the single one")

			sync(fstest.MapFS{"other.yaml": {Data: []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: other, namespace: default}}")}})
			requireKept("after both files have been removed")
			assert.Eventually(t, func() bool {
				return apierrors.IsNotFound(admin.Get(t.Context(), client.ObjectKey{Namespace: chart.Namespace, Name: chart.Name}, &appsv1.Deployment{}))
			}, time.Minute, 100*time.Millisecond, "the operator is pruned")
		})
	}
}

// releasedManifests renders the last release, without the annotations that prevent pruning.
func releasedManifests(t *testing.T) (operator, profiles *fstest.MapFile) {
	t.Helper()
	file := func(objects []*unstructured.Unstructured, err error) *fstest.MapFile {
		require.NoError(t, err)
		text, err := ssautils.ObjectsToYAML(objects)
		require.NoError(t, err)
		return &fstest.MapFile{Data: []byte(text)}
	}
	last := chart.Release{Chart: releases.Latest.Chart(t), CreateNamespace: true}
	return file(chart.Render(last, chart.Set(manifestValues))), file(chart.MetricProfiles(last, chart.Set(manifestValues)))
}

// splitManifests runs the program behind make install-manifest.
func splitManifests(t *testing.T) (crds, operator *fstest.MapFile) {
	t.Helper()
	renderer, err := binaries.Checkout(t.Context(), os.Stderr, "./test/env/cmd")
	require.NoError(t, err)
	values, err := yaml.Marshal(chart.Set(manifestValues))
	require.NoError(t, err)
	dir := t.TempDir()
	valuesFile := filepath.Join(dir, "values.yaml")
	require.NoError(t, os.WriteFile(valuesFile, values, 0o600))
	output, err := exec.CommandContext(t.Context(), renderer, "manifest", "--values="+valuesFile, dir).CombinedOutput()
	require.NoError(t, err, "%s", output)
	read := func(name string) *fstest.MapFile {
		data, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		return &fstest.MapFile{Data: data}
	}
	return read("crds.yaml"), read("operator.yaml")
}

func pruningFlux(t *testing.T, _ *cluster.Cluster, admin client.Client) pruningTool {
	t.Helper()
	kustomization := flux.New(admin, chart.Namespace, chart.Name)
	return func(files fstest.MapFS) {
		var objects []*unstructured.Unstructured
		for _, file := range files {
			read, err := ssautils.ReadObjects(bytes.NewReader(file.Data))
			require.NoError(t, err)
			objects = append(objects, read...)
		}
		_, err := kustomization.Reconcile(t.Context(), objects)
		require.NoError(t, err)
	}
}

func pruningArgoCD(t *testing.T, c *cluster.Cluster, _ client.Client) pruningTool {
	t.Helper()
	server, err := argocd.Start(t.Context(), argocd.Options{Dir: t.TempDir(), Admin: c.Config(), Kubeconfig: c.Kubeconfig()})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, server.Stop()) })
	application := server.Application(chart.Name)
	spec := argoSettings{serverSide: true}.spec(t, chart.Namespace, release{})
	hasSynced := false
	return func(files fstest.MapFS) {
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
		defer cancel()
		if hasSynced {
			// Argo CD prunes by what its cache shows, which lags behind the previous sync.
			status, err := application.Await(ctx, func(s argocd.Status) bool { return s.Sync.Status == argocd.Synced })
			require.NoError(t, err, "%s", status)
		}
		hasSynced = true
		require.NoError(t, application.Commit(ctx, spec, files))
		require.NoError(t, application.Sync(ctx))
	}
}
