package binding

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"example.com/platform/autoscale-operator/binding/workload"
)

// newManagers finds these objects. Lists of a kind with an error fail.
func newManagers(t *testing.T, failing map[string]error, objects ...client.Object) *Managers {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, autoscalingv2.AddToScheme(scheme))
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).
		WithIndex(&autoscalingv2.HorizontalPodAutoscaler{}, ManagerTarget, IndexHPA).
		WithInterceptorFuncs(interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
				if err := failing[list.GetObjectKind().GroupVersionKind().Kind]; err != nil {
					return err
				}
				return c.List(ctx, list, opts...)
			},
		}).Build()
	m, err := NewManagers(ManagersOptions{Cached: c, Live: c, Registered: DefaultManagers()})
	require.NoError(t, err)
	return m
}

func hpa(name, target string) *autoscalingv2.HorizontalPodAutoscaler {
	h := &autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}}
	h.Spec.ScaleTargetRef = autoscalingv2.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: target}
	return h
}

func manager(kind, name, target string) *unstructured.Unstructured {
	group := map[string]string{"ScaledObject": "keda.sh", "WatermarkPodAutoscaler": "datadoghq.com"}[kind]
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": group + "/v1alpha1", "kind": kind,
		"metadata": map[string]any{"namespace": "shop", "name": name, "uid": kind + name},
		"spec":     map[string]any{"scaleTargetRef": map[string]any{"kind": "Deployment", "apiVersion": "apps/v1", "name": target}},
	}}
}

// eachFind calls both ways to find a manager of a Deployment.
func eachFind(t *testing.T, m *Managers, target string, check func(t *testing.T, err error)) {
	t.Helper()
	for name, find := range map[string]func(context.Context, string, workload.Key) error{"Find": m.Find, "FindLive": m.FindLive} {
		t.Run(name, func(t *testing.T) { check(t, find(t.Context(), "shop", workload.Key(target))) })
	}
}

func TestAManagerIsNamedWithTheSolution(t *testing.T) {
	created := hpa("keda-hpa-web", "web")
	created.OwnerReferences = []metav1.OwnerReference{{Kind: "ScaledObject", Name: "web-scaler", Controller: new(true)}}
	for name, tc := range map[string]struct {
		objects []client.Object
		want    string
	}{
		"an HPA": {
			[]client.Object{hpa("web-hpa", "web")},
			`HorizontalPodAutoscaler "web-hpa" already scales Deployment "web"; delete it first (kubectl -n shop delete hpa web-hpa), or set dryRun to compare both`,
		},
		"a ScaledObject": {
			[]client.Object{manager("ScaledObject", "web-scaler", "web")},
			`ScaledObject "web-scaler" already scales Deployment "web"; with restoreToOriginalReplicaCount off, delete it first (kubectl -n shop delete scaledobjects.keda.sh web-scaler), or set dryRun to compare both`,
		},
		"a WatermarkPodAutoscaler": {
			[]client.Object{manager("WatermarkPodAutoscaler", "w", "web")},
			`WatermarkPodAutoscaler "w" already scales Deployment "web"; delete it first (kubectl -n shop delete watermarkpodautoscalers.datadoghq.com w), or set dryRun to compare both`,
		},
		"a ScaledObject before the HPA that it created": {
			[]client.Object{created, manager("ScaledObject", "web-scaler", "web")},
			`ScaledObject "web-scaler" already scales`,
		},
		"an HPA of an unknown ScaledObject": {
			[]client.Object{created},
			`HorizontalPodAutoscaler "keda-hpa-web" already scales Deployment "web"; with restoreToOriginalReplicaCount off, delete ScaledObject "web-scaler" first, which created it, or set dryRun to compare both`,
		},
		"the first of several": {
			[]client.Object{hpa("c", "web"), hpa("a", "other"), hpa("b", "web")},
			`HorizontalPodAutoscaler "b"`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			eachFind(t, newManagers(t, nil, tc.objects...), "web", func(t *testing.T, err error) {
				t.Helper()
				require.ErrorAs(t, err, new(*ManagerError))
				assert.ErrorContains(t, err, tc.want)
			})
		})
	}
}

func TestNoManagerOfTheDeployment(t *testing.T) {
	elsewhere := hpa("web", "web")
	elsewhere.Namespace = "elsewhere"
	deleted := manager("ScaledObject", "deleted", "web")
	deleted.SetDeletionTimestamp(new(metav1.Now()))
	deleted.SetFinalizers([]string{"finalizer.keda.sh"})
	invalid := manager("ScaledObject", "invalid", "web")
	invalid.Object["spec"] = "web"
	for name, obj := range map[string]client.Object{
		"another namespace": elsewhere,
		"another name":      hpa("my-web", "my-web"),
		"being deleted":     deleted,
		"an invalid one":    invalid,
		"another target":    manager("WatermarkPodAutoscaler", "web", "worker"),
	} {
		t.Run(name, func(t *testing.T) {
			eachFind(t, newManagers(t, nil, obj), "web", func(t *testing.T, err error) {
				t.Helper()
				assert.NoError(t, err)
			})
		})
	}
	eachFind(t, newManagers(t, nil, invalid, manager("ScaledObject", "valid", "web")), "web", func(t *testing.T, err error) {
		t.Helper()
		assert.ErrorContains(t, err, `ScaledObject "valid"`)
	})
}

func TestFC38_AFailureMattersOnlyWithoutAConflict(t *testing.T) {
	forbidden := apierrors.NewForbidden(schema.GroupResource{Group: "keda.sh", Resource: "scaledobjects"}, "", errors.New("no"))
	m := newManagers(t, map[string]error{
		"ScaledObjectList":           forbidden,
		"WatermarkPodAutoscalerList": apierrors.NewNotFound(schema.GroupResource{}, ""), // not installed
	}, hpa("web", "web"))
	eachFind(t, m, "worker", func(t *testing.T, err error) {
		t.Helper()
		require.True(t, apierrors.IsForbidden(err), err)
		assert.EqualError(t, err, "looking up scaledobjects.keda.sh of Deployment shop/worker: "+forbidden.Error())
	})
	eachFind(t, m, "web", func(t *testing.T, err error) {
		t.Helper()
		assert.ErrorAs(t, err, new(*ManagerError))
	})
}

// test/suites/integration has the cache with a real API server.
func TestTheCacheKeepsNamesAndTargetsOnly(t *testing.T) {
	m := newManagers(t, nil)
	web, worker := manager("ScaledObject", "a", "web"), manager("ScaledObject", "a", "worker")
	web.SetResourceVersion("7")

	reduced, err := m.reduce(t.Context(), web)

	require.NoError(t, err)
	assert.Equal(t, map[string]any{
		"apiVersion": "keda.sh/v1alpha1", "kind": "ScaledObject", reducedField: []any{"web"},
		"metadata": map[string]any{"namespace": "shop", "name": "a", "uid": "ScaledObjecta", "resourceVersion": "7"},
	}, reduced.(*unstructured.Unstructured).Object)
	again, err := m.reduce(t.Context(), reduced)
	require.NoError(t, err)
	assert.Equal(t, reduced, again)

	var changed []string
	m.OnChange(func(namespace string, target workload.Key) { changed = append(changed, namespace+"/"+string(target)) })
	m.notify(reduced, again)
	assert.Empty(t, changed)
	moved, err := m.reduce(t.Context(), worker)
	require.NoError(t, err)
	m.notify(reduced, moved)
	assert.ElementsMatch(t, []string{"shop/web", "shop/worker"}, changed)
}

func TestACanceledLookupIsAnError(t *testing.T) {
	m := newManagers(t, nil, manager("ScaledObject", "a", "web"))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	m.kinds = m.kinds[:1] // no later list notices the cancellation
	m.kinds[0].targets = func(context.Context, client.Object) ([]workload.Key, error) {
		cancel()
		return nil, ctx.Err()
	}
	require.ErrorIs(t, m.FindLive(ctx, "shop", "web"), context.Canceled)
	assert.Zero(t, m.reported.Len(), "the object is not logged as invalid")
}

func TestSimilarNames(t *testing.T) {
	t.Run("are other workloads", func(t *testing.T) {
		m := newManagers(t, nil, hpa("a", "web-2"), hpa("b", "my-web"), hpa("web", "we"), manager("ScaledObject", "web", "web-2"))
		assert.NoError(t, m.Find(t.Context(), "shop", "web"))
		assert.NoError(t, m.FindLive(t.Context(), "shop", "web"))
	})
	t.Run("are other kinds, which may own pods", func(t *testing.T) {
		assert.False(t, (&ManagerError{Resource: hpaResource, CreatedBy: `ScaledObjectSet "web"`}).IsDeletable())
	})
}

func TestFindLive(t *testing.T) {
	t.Run("reads every page", func(t *testing.T) {
		m := newManagers(t, nil, hpa("a", "web"), manager("ScaledObject", "b", "worker"))
		m.options.Live = interceptor.NewClient(m.options.Live.(client.WithWatch), interceptor.Funcs{
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
				if new(client.ListOptions).ApplyOptions(opts).Continue == "" {
					list.SetContinue("second")
					return nil
				}
				return c.List(ctx, list)
			},
		})
		assert.ErrorContains(t, m.FindLive(t.Context(), "shop", "web"), `HorizontalPodAutoscaler "a"`)
		assert.ErrorContains(t, m.FindLive(t.Context(), "shop", "worker"), `ScaledObject "b"`)
	})
	t.Run("fails for a kind that it may not list", func(t *testing.T) {
		forbidden := apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))
		m := newManagers(t, map[string]error{"RolloutList": forbidden})
		assert.ErrorIs(t, m.FindLive(t.Context(), "shop", "web"), forbidden)
	})
	t.Run("sends no request for a kind that is known to be absent", func(t *testing.T) {
		m := newManagers(t, map[string]error{"ScaledObjectList": errDiscovery}, hpa("a", "worker"))
		require.ErrorIs(t, m.FindLive(t.Context(), "shop", "web"), errDiscovery)

		m.kinds[0].absent = true

		assert.NoError(t, m.FindLive(t.Context(), "shop", "web"))
		assert.ErrorContains(t, m.FindLive(t.Context(), "shop", "worker"), `HorizontalPodAutoscaler "a"`)
	})
}
