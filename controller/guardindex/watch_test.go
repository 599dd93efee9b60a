package guardindex

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache/informertest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllertest"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// registerKEDA gives the reconciler a paused ScaledObject for the Deployment "worker".
func (f *fixture) registerKEDA() {
	var paused unstructured.Unstructured
	require.NoError(f.t, yaml.Unmarshal([]byte(`{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, spec: {scaleTargetRef: {name: worker}},
  metadata: {namespace: production, name: queue, annotations: {autoscaling.keda.sh/paused: "true"}}}`), &paused))
	f.Put(&paused)
	var err error
	f.Managers, err = binding.NewManagers(binding.ManagersOptions{Live: f.Live, Registered: binding.DefaultManagers()[:1]})
	require.NoError(f.t, err)
}

// start runs the reconciler in a manager, and returns the informers of these objects.
func (f *fixture) start(watched ...client.Object) map[client.Object]*controllertest.FakeInformer {
	all, byObject := &informertest.FakeInformers{Scheme: f.Live.Scheme()}, map[client.Object]*controllertest.FakeInformer{}
	mgr, err := ctrl.NewManager(&rest.Config{}, ctrl.Options{
		Scheme: all.Scheme, Metrics: server.Options{BindAddress: "0"}, Controller: config.Controller{SkipNameValidation: new(true)},
		NewCache: func(*rest.Config, cache.Options) (cache.Cache, error) { return all, nil },
	})
	require.NoError(f.t, err)
	for _, obj := range watched {
		byObject[obj], err = all.FakeInformerFor(f.t.Context(), obj)
		require.NoError(f.t, err)
	}
	require.NoError(f.t, f.SetupWithManager(mgr))
	var running sync.WaitGroup
	running.Go(func() { assert.NoError(f.t, mgr.Start(f.t.Context())) })
	f.t.Cleanup(running.Wait)
	<-time.After(time.Second)
	return byObject
}

func TestWatches(t *testing.T) {
	held, guard, hpa := new(closedBinding("web", "web")), scaleGuard(0, "/"), builders.HPA("production", "old", "api")
	for name, tc := range map[string]struct {
		added          client.Object
		keepsHPACounts bool
		want           []string
	}{
		"include bindings":                      {held, false, []string{"guard /web=/"}},
		"include ScaleGuards":                   {guard, false, []string{"guard /web=/"}},
		"include HPAs if their counts are kept": {hpa, true, []string{"guard /web=/worker@hpa:keda-hpa-queue/"}},
		"leave them out otherwise":              {hpa, false, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := newFixture(t)
				f.KeepHPACounts = tc.keepsHPACounts
				f.registerKEDA()
				informers := f.start(held, guard, hpa)
				synctest.Wait()
				informers[tc.added].Add(tc.added)
				synctest.Wait()
				assert.Equal(t, tc.want, f.entries())
			})
		})
	}
}

func TestDeletedScaleGuard(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, guard := newFixture(t), scaleGuard(0, "/web=/")
		informers := f.start(new(closedBinding("web", "web")), guard)
		synctest.Wait()
		require.Empty(t, f.entries(), "nothing else causes an evaluation")

		informers[guard].Delete(guard)
		synctest.Wait()
		assert.Equal(t, []string{"guard /web=/"}, f.entries())
	})
}
