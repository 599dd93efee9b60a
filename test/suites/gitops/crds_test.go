//go:build release

package gitops

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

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

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/argocd"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	releases "example.com/platform/autoscale-operator/test/env/release"
)

// platformChart is an Application of a chart that can have the operator as a subchart.
type platformChart struct {
	*testing.T
	application *argocd.Application
	settings    argoSettings
}

// sync deploys the operator's chart from a folder, or none, and waits until the Application is in sync. No operator runs,
// so its webhooks are limited to its own namespace.
func (p platformChart) sync(subchart string, values ...string) {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.Context(), 3*time.Minute)
	defer cancel()
	dir := p.TempDir()
	require.NoError(p, os.Mkdir(filepath.Join(dir, "templates"), 0o700))
	require.NoError(p, os.WriteFile(filepath.Join(dir, "Chart.yaml"), []byte("{apiVersion: v2, name: platform, version: 1.0.0}"), 0o600))
	require.NoError(p, os.WriteFile(filepath.Join(dir, "templates", "own.yaml"), []byte("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: own}\n"), 0o600))
	if subchart != "" {
		require.NoError(p, os.CopyFS(filepath.Join(dir, "charts", chart.Name), os.DirFS(subchart)))
	}
	values = append(values, "certificates.mode=provided", "certificates.secretName=serving-cert",
		"webhook.pathSecret="+strings.Repeat("a1", 16), "watchNamespaces={"+chart.Namespace+"}")
	spec := p.settings.spec(p.T, chart.Namespace, release{})
	require.NoError(p, unstructured.SetNestedMap(spec, chart.Set(strings.Join(values, ",")), "source", "helm", "valuesObject", chart.Name))

	require.NoError(p, p.application.Commit(ctx, spec, os.DirFS(dir)))
	require.NoError(p, p.application.Sync(ctx))
	_, err := p.application.Await(ctx, func(s argocd.Status) bool { return s.Sync.Status == argocd.Synced })
	require.NoError(p, err)
	status, err := p.application.Refresh(ctx)
	require.NoError(p, err)
	require.Equal(p, argocd.Synced, status.Sync.Status, "%s", status)
}

func TestCRDsInArgoCD(t *testing.T) {
	log.SetLogger(logr.Discard())
	root, err := binaries.CheckoutRoot()
	require.NoError(t, err)
	old, current := releases.Latest.Chart(t), filepath.Join(root, "charts", chart.Name)
	for _, serverSide := range []bool{false, true} {
		t.Run(fmt.Sprint("are not pruned if it tracks by label and ServerSideApply is ", serverSide), func(t *testing.T) {
			c, err := cluster.Start(t.Context(), cluster.Options{Dir: filepath.Join(t.TempDir(), "cluster"), Controllers: true, Progress: os.Stderr})
			require.NoError(t, err)
			t.Cleanup(func() { assert.NoError(t, c.Stop()) })
			server, err := argocd.Start(t.Context(), argocd.Options{
				Dir: t.TempDir(), Admin: c.Config(), Kubeconfig: c.Kubeconfig(), Settings: map[string]string{"application.resourceTrackingMethod": "label"},
			})
			require.NoError(t, err)
			t.Cleanup(func() { assert.NoError(t, server.Stop()) })
			admin, err := client.New(c.Config(), client.Options{Scheme: env.Scheme})
			require.NoError(t, err)
			require.NoError(t, admin.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: chart.Namespace}}))
			platform := platformChart{T: t, application: server.Application(chart.Name), settings: argoSettings{serverSide: serverSide}}
			stored := builders.MakeAutoScaler(metav1.NamespaceDefault, "web").Obj()
			// crds counts those that the labels select and that are not being deleted.
			crds := func(labels client.ListOption) (n int) {
				var list apiextensionsv1.CustomResourceDefinitionList
				require.NoError(t, admin.List(t.Context(), &list, labels))
				for i := range list.Items {
					if list.Items[i].DeletionTimestamp == nil {
						n++
					}
				}
				return n
			}
			ours, tracked := client.MatchingLabels{"app.kubernetes.io/name": chart.Name}, client.HasLabels{"app.kubernetes.io/instance"}
			requireKept := func(when string) {
				require.Equal(t, 4, crds(ours), when)
				require.NoError(t, admin.Get(t.Context(), client.ObjectKeyFromObject(stored), stored), when)
			}

			platform.sync(old)
			require.NoError(t, admin.Create(t.Context(), stored))
			platform.sync(current)
			platform.sync(current, "replicaCount=3")
			requireKept("after two upgrades")
			assert.Zero(t, crds(tracked))
			platform.sync(old)
			requireKept("after a rollback")

			platform.sync(current)
			platform.sync(current, "crds.enabled=false")
			requireKept("with crds.enabled: false")
			platform.sync(current)
			platform.sync("")
			requireKept("without the subchart")
			err = admin.Get(t.Context(), client.ObjectKey{Namespace: chart.Namespace, Name: chart.Name}, &appsv1.Deployment{})
			assert.True(t, apierrors.IsNotFound(err), "the operator is pruned: %v", err)
		})
	}
}
