package retention

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

var (
	noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)
	web  = ctrl.Request{NamespacedName: client.ObjectKey{Namespace: "ns", Name: "web"}}
)

// fixture has a binding without a workload, which has been free for a day.
type fixture struct {
	*fakeapi.Server
	Reconciler
	t       *testing.T
	binding *v1alpha1.ScaleBinding
	again   time.Duration
}

// change alters a fixture before its binding is stored.
type change = func(*fixture)

func newFixture(t *testing.T, changes ...change) *fixture {
	t.Helper()
	api, clock := fakeapi.New(t), clocktesting.NewFakePassiveClock(noon)
	f := &fixture{Server: api, t: t, Reconciler: Reconciler{
		Client: api.Cached, Clock: clock, Workloads: workload.NewCache(workload.CacheOptions{Cached: api.Cached}),
		Arbiter: binding.NewArbiter(binding.ArbiterOptions{Live: api.Live, Writer: api.Cached, Clock: clock}),
	}}
	f.binding = &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "web", CreationTimestamp: metav1.NewTime(noon.Add(-24 * time.Hour))},
		Spec:       v1alpha1.ScaleBindingSpec{TargetRef: v1alpha1.TargetReference{Name: "web"}},
	}
	for _, apply := range changes {
		apply(f)
	}
	f.Put(f.binding)
	return f
}

func (f *fixture) reconcile() error {
	result, err := f.Reconcile(f.t.Context(), web)
	f.again = result.RequeueAfter
	return err
}

func claimed(f *fixture)    { f.binding.Spec.OwnerUID = "a" }
func unrecorded(f *fixture) { f.binding.Spec.Epoch++ }
func idle(f *fixture)       { f.binding.Spec.Idle = true }
func stopped(f *fixture)    { f.binding.Spec.Stopped = true }
func runs(f *fixture)       { f.Put(builders.Deployment("ns", "web", 1)) }
func atZero(f *fixture)     { f.Put(builders.Deployment("ns", "web", 0)) }

func freeFor(age time.Duration) change {
	return func(f *fixture) {
		f.binding.Status.Transitions = []v1alpha1.BindingTransition{{Time: metav1.NewTime(noon.Add(-age))}, {}}
	}
}

func TestReconcile(t *testing.T) {
	const deletes, clears, records = "delete ScaleBinding", "update ScaleBinding", "update ScaleBinding/status"
	cachedAt := func(replicas int32) change {
		return func(f *fixture) { f.FreezeCache(f.binding, builders.Deployment("ns", "web", replicas)) }
	}
	newLeader := func(f *fixture) {
		f.Arbiter.PreviousLeader = func() binding.PreviousLeader { return binding.PreviousLeader{WritesEnd: noon.Add(time.Second)} }
	}
	for name, tc := range map[string]struct {
		given []change
		write string
		again time.Duration
	}{
		"deletes an old binding":                  {nil, deletes, 0},
		"waits for a younger one":                 {[]change{freeFor(23 * time.Hour)}, "", time.Hour},
		"waits a day at most":                     {[]change{freeFor(-time.Hour)}, "", 24 * time.Hour},
		"keeps one with an owner":                 {[]change{claimed}, "", 0},
		"keeps one whose workload exists":         {[]change{runs, func(f *fixture) { f.binding.Spec.WokenAt = new(metav1.NewTime(noon)) }}, "", 0},
		"keeps one that cannot be decoded":        {[]change{func(f *fixture) { fakeapi.MakeUndecodable(f.binding) }}, "", 0},
		"skips one that is being deleted":         {[]change{func(f *fixture) { f.binding.DeletionTimestamp = new(metav1.NewTime(noon)) }}, "", 0},
		"skips one that is gone":                  {[]change{func(f *fixture) { f.FreezeCache() }}, "", 0},
		"first records a release":                 {[]change{unrecorded}, records, recordAgainAfter},
		"clears the idle flag of a running one":   {[]change{idle, runs}, clears, 0},
		"clears the stop of a running one":        {[]change{stopped, runs}, clears, 0},
		"keeps the flag while the cache shows 0":  {[]change{idle, runs, cachedAt(0)}, "", 0},
		"keeps it if only the cache has replicas": {[]change{idle, atZero, cachedAt(1)}, "", 0},
		"keeps it while a 0 may still arrive":     {[]change{idle, runs, newLeader}, "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			setUp := func(t *testing.T) *fixture {
				t.Helper()
				return newFixture(t, tc.given...)
			}
			f := setUp(t)
			require.NoError(t, f.reconcile())
			assert.Equal(t, tc.write, strings.Join(f.Writes(), ", "))
			assert.Equal(t, tc.again, f.again)
			assert.Equal(t, tc.write != deletes, f.Read(f.binding))
			if tc.write == "" {
				return
			}
			assert.Zero(t, binding.ZeroFlagsOf(f.binding, noon))
			fakeapi.EachFault(t, setUp, (*fixture).reconcile, func(f *fixture, fault fakeapi.Fault, err error) {
				if fault.IsConflict() || fault.Request == records {
					require.NoError(f.t, err)
				} else {
					require.ErrorIs(f.t, err, fault.Err)
				}
				assert.Equal(f.t, fault.Request, f.Requests[len(f.Requests)-1], "nothing follows a failure")
			})
		})
	}
	t.Run("comes back if the release could not be recorded", func(t *testing.T) {
		f := newFixture(t, unrecorded)
		f.Fail(records, fakeapi.ErrUnavailable)
		require.NoError(t, f.reconcile())
		assert.Positive(t, f.again)
	})
	t.Run("keeps a binding that is claimed at the last moment", func(t *testing.T) {
		f := newFixture(t)
		f.Before(deletes, func() { claimed(f); f.Put(f.binding) })
		require.NoError(t, f.reconcile())
		assert.Equal(t, retry.Soon, f.again)
		assert.True(t, f.Read(f.binding))
	})
	for request, changes := range map[string][]change{deletes: nil, clears: {idle, runs}} {
		t.Run("accepts a deletion just before its "+request, func(t *testing.T) {
			f := newFixture(t, changes...)
			f.Before(request, func() { f.Remove(f.binding) })
			assert.NoError(t, f.reconcile())
		})
	}
	t.Run("finishes the deploy once the flags are cleared", func(t *testing.T) {
		f := newFixture(t, idle, runs, freeFor(time.Second))
		f.FinishDeploy = func(_ context.Context, _ *v1alpha1.ScaleBinding, released time.Time) (time.Duration, error) {
			return noon.Sub(released), assert.AnError
		}
		f.Fail(clears, fakeapi.ErrUnavailable)
		require.ErrorIs(t, f.reconcile(), fakeapi.ErrUnavailable)
		f.Fail(clears, nil)
		require.ErrorIs(t, f.reconcile(), assert.AnError)
		assert.Equal(t, time.Second, f.again)
	})
}

func TestPredicates(t *testing.T) {
	t.Run("pass only free bindings", func(t *testing.T) {
		assert.True(t, onlyFree.Create(event.CreateEvent{Object: newFixture(t).binding}))
		assert.False(t, onlyFree.Create(event.CreateEvent{Object: newFixture(t, claimed).binding}))
	})
	t.Run("pass only the start and the deletion of a Deployment", func(t *testing.T) {
		passes := func(from, to int32) bool {
			return startedOrDeleted.Update(event.UpdateEvent{ObjectOld: builders.Deployment("ns", "web", from), ObjectNew: builders.Deployment("ns", "web", to)})
		}
		assert.True(t, passes(0, 1))
		assert.False(t, passes(0, 0))
		assert.False(t, passes(1, 2))
		assert.True(t, startedOrDeleted.Delete(event.DeleteEvent{}))
		assert.False(t, startedOrDeleted.Create(event.CreateEvent{}))
		assert.False(t, startedOrDeleted.Generic(event.GenericEvent{}))
	})
}
