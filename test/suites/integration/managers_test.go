//go:build integration

package integration

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/crds"
)

const (
	waitTimeout  = 20 * time.Second
	waitInterval = 20 * time.Millisecond
)

// managerOf returns an object of a CRD's kind that scales a Deployment.
func managerOf(crd *apiextensionsv1.CustomResourceDefinition, namespace, name, target string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": crd.Spec.Group + "/" + crd.Spec.Versions[0].Name, "kind": crd.Spec.Names.Kind,
		"metadata": map[string]any{"namespace": namespace, "name": name},
		"spec": map[string]any{
			"scaleTargetRef": map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "name": target},
			"triggers":       []any{map[string]any{"type": "cpu", "metadata": map[string]any{"value": "50"}}},
		},
	}}
}

// allow grants a user these verbs on other replica managers.
func allow(t *testing.T, user string, verbs ...string) {
	t.Helper()
	role := &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: user}, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{"autoscaling"}, Resources: []string{"horizontalpodautoscalers"}, Verbs: []string{"list"}},
		{APIGroups: []string{"argoproj.io", "datadoghq.com"}, Resources: []string{"rollouts", "datadogpodautoscalers"}, Verbs: []string{"list"}},
		{APIGroups: []string{"keda.sh", "datadoghq.com"}, Resources: []string{"scaledobjects", "watermarkpodautoscalers"}, Verbs: verbs},
	}}
	err := admin.Create(t.Context(), role)
	if apierrors.IsAlreadyExists(err) {
		require.NoError(t, admin.Update(t.Context(), role))
		return
	}
	require.NoError(t, err)
	require.NoError(t, admin.Create(t.Context(), &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: user}, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: user},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: user}},
	}))
}

// Package binding tests each step against a fake API server.
func TestFC38_OptionalKindsComeAndGoWithTheirPermissions(t *testing.T) {
	scaledObject, err := crds.ScaledObject(t.Context())
	require.NoError(t, err)
	watermark, err := crds.WatermarkPodAutoscaler()
	require.NoError(t, err)
	for _, crd := range []*apiextensionsv1.CustomResourceDefinition{scaledObject, watermark} {
		kind := crd.Spec.Names.Kind
		t.Run(kind, func(t *testing.T) {
			namespace, user := environment.Namespace(t), "reader-of-"+crd.Name
			config := environment.UserConfig(user, "system:authenticated")
			live, err := client.NewWithWatch(config, client.Options{Scheme: env.Scheme})
			require.NoError(t, err)
			managers, err := binding.NewManagers(binding.ManagersOptions{
				Cached: indexed(live), Live: live, Registered: binding.DefaultManagers(), Interval: 200 * time.Millisecond,
				Config: config, Cache: cache.Options{Mapper: live.RESTMapper()},
			})
			require.NoError(t, err)
			var mu sync.Mutex
			var changes []string
			managers.OnChange(func(_ string, target workload.Key) {
				mu.Lock()
				defer mu.Unlock()
				changes = append(changes, string(target))
			})
			requireFinds := func(target workload.Key, want string) {
				t.Helper()
				require.EventuallyWithT(t, func(c *assert.CollectT) {
					for _, err := range []error{managers.Find(t.Context(), namespace, target), managers.FindLive(t.Context(), namespace, target)} {
						if want == "" {
							require.NoError(c, err)
							continue
						}
						require.ErrorContains(c, err, want)
					}
				}, waitTimeout, waitInterval)
			}

			changed := func(targets ...string) {
				t.Helper()
				require.EventuallyWithT(t, func(c *assert.CollectT) {
					mu.Lock()
					defer mu.Unlock()
					assert.Equal(c, targets, slices.Sorted(slices.Values(changes)))
				}, waitTimeout, waitInterval)
			}

			allow(t, user, "get")
			ctx, cancel := context.WithCancel(t.Context())
			ended := make(chan error, 1)
			go func() { ended <- managers.Start(ctx) }()
			require.Eventually(t, func() bool { return managers.Find(t.Context(), namespace, "web") == nil }, waitTimeout, waitInterval,
				"a kind that is not installed needs no permission")

			require.NoError(t, admin.Create(t.Context(), crd.DeepCopy()))
			t.Cleanup(func() { _ = admin.Delete(context.Background(), crd.DeepCopy()) })
			requireFinds("worker", fmt.Sprintf("cannot list resource %q", crd.Spec.Names.Plural))
			a := managerOf(crd, namespace, "a", "web")
			require.Eventually(t, func() bool { return admin.Create(t.Context(), a) == nil }, waitTimeout, waitInterval, "the kind is served")
			allow(t, user, "get", "list", "watch")
			requireFinds("worker", "")
			requireFinds("web", fmt.Sprintf("%s %q", kind, "a"))
			changed("web") // the cache has synced

			require.NoError(t, unstructured.SetNestedField(a.Object, "worker", "spec", "scaleTargetRef", "name"))
			a.SetFinalizers([]string{"example.com/wait"})
			require.NoError(t, admin.Update(t.Context(), a))
			requireFinds("worker", fmt.Sprintf("%s %q", kind, "a"))
			requireFinds("web", "")
			require.NoError(t, admin.Delete(t.Context(), a))
			requireFinds("worker", "") // FC-27: a deletion timestamp is enough
			changed("web", "web", "worker", "worker")

			require.NoError(t, admin.Patch(t.Context(), a, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))))
			require.NoError(t, admin.Create(t.Context(), managerOf(crd, namespace, "b", "web")))
			requireFinds("web", fmt.Sprintf("%s %q", kind, "b"))
			served := &apiextensionsv1.CustomResourceDefinition{}
			require.NoError(t, admin.Get(t.Context(), client.ObjectKeyFromObject(crd), served))
			for i := range served.Spec.Versions {
				served.Spec.Versions[i].Served = false
			}
			require.NoError(t, admin.Update(t.Context(), served))
			requireFinds("web", "") // no delete event is sent for the object
			require.NoError(t, admin.Delete(t.Context(), crd.DeepCopy()))
			requireFinds("web", "")
			cancel()
			assert.NoError(t, <-ended)
		})
	}
}

func TestALiveLookGoesThroughAllPages(t *testing.T) {
	h := newHarness(t)
	var creates errgroup.Group
	creates.SetLimit(8)
	for i := range 501 { // the page size is 500
		creates.Go(func() error {
			return admin.Create(t.Context(), builders.HPA(h.namespace, fmt.Sprintf("hpa-%03d", i), fmt.Sprintf("web-%03d", i)))
		})
	}
	require.NoError(t, creates.Wait())
	assert.ErrorContains(t, h.options.Arbiter.Managers.FindLive(t.Context(), h.namespace, "web-500"), "hpa-500")
	assert.NoError(t, h.options.Arbiter.Managers.FindLive(t.Context(), h.namespace, "none"))
}
