package guardindex

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

// fixture is a namespace in which "web" is held.
type fixture struct {
	*fakeapi.Server
	Reconciler
	t     *testing.T
	clock *clocktesting.FakeClock
	again time.Duration
}

// newFixture stores a ScaleGuard for each list of entries.
func newFixture(t *testing.T, entries ...string) *fixture {
	t.Helper()
	f := &fixture{Server: fakeapi.New(t), t: t, clock: clocktesting.NewFakeClock(noon)}
	f.Reconciler = Reconciler{Client: f.Cached, Clock: f.clock}
	elsewhere := closedBinding("other", "other")
	elsewhere.Namespace = "staging"
	f.Put(new(closedBinding("web", "web")), &elsewhere)
	for n, held := range entries {
		f.Put(scaleGuard(n, held))
	}
	return f
}

func scaleGuard(n int, held string) *v1alpha1.ScaleGuard {
	return &v1alpha1.ScaleGuard{ObjectMeta: metav1.ObjectMeta{Namespace: "production", Name: guardName(n)}, Spec: v1alpha1.ScaleGuardSpec{Count: 1, Held: held}}
}

func (f *fixture) reconcileAfter(wait time.Duration) error {
	f.clock.Step(wait)
	result, err := f.Reconcile(f.t.Context(), ctrl.Request{NamespacedName: client.ObjectKey{Name: "production"}})
	f.again = result.RequeueAfter
	return err
}

func (f *fixture) reconcile() error { return f.reconcileAfter(time.Second) }

func (f *fixture) entries() (held []string) {
	var guards v1alpha1.ScaleGuardList
	require.NoError(f.t, f.Live.List(f.t.Context(), &guards, client.InNamespace("production")))
	for _, g := range guards.Items {
		held = append(held, g.Name+" "+g.Spec.Held)
	}
	return held
}

func TestReconcile(t *testing.T) {
	const create, update, remove = "create ScaleGuard", "update ScaleGuard", "delete ScaleGuard"
	for name, tc := range map[string]struct{ stored, writes []string }{
		"creates the first ScaleGuard":              {nil, []string{create}},
		"leaves one that is up to date":             {[]string{"/web=/"}, []string{}},
		"moves an entry before it deletes the rest": {[]string{"/api=/", "/web=/", "/worker=/"}, []string{update, remove, remove}},
	} {
		t.Run(name, func(t *testing.T) {
			setUp := func(t *testing.T) *fixture {
				t.Helper()
				return newFixture(t, tc.stored...)
			}
			f := setUp(t)
			require.NoError(t, f.reconcile())
			assert.Equal(t, tc.writes, f.Writes())
			fakeapi.EachFault(t, setUp, (*fixture).reconcile, func(f *fixture, fault fakeapi.Fault, err error) {
				if fault.IsConflict() {
					require.NoError(f.t, err)
					assert.Equal(f.t, retry.Soon, f.again)
				} else {
					require.ErrorIs(f.t, err, fault.Err)
				}
				assert.Equal(f.t, fault.Request, f.Requests[len(f.Requests)-1], "nothing follows a failure")
				require.NoError(f.t, f.reconcile())
				assert.Equal(f.t, []string{"guard /web=/"}, f.entries())
			})
		})
	}
	t.Run("lists HPAs only if their counts are kept", func(t *testing.T) {
		f := newFixture(t)
		waiting, leaving := closedBinding("api", "api"), builders.HPA("production", "leaving", "worker")
		waiting.Spec.Guard, leaving.DeletionTimestamp = v1alpha1.GuardOpen, new(metav1.NewTime(noon))
		f.Put(builders.HPA("production", "old", "api"), &waiting, leaving)
		require.NoError(t, f.reconcile())
		assert.Equal(t, []string{"guard /web=/"}, f.entries())
		f.KeepHPACounts = true
		require.NoError(t, f.reconcile())
		assert.Equal(t, []string{"guard /web=/api@hpa:old/"}, f.entries())
	})
	t.Run("leaves nothing behind when the last claim ends", func(t *testing.T) {
		f := newFixture(t, "/web=/")
		f.Remove(new(closedBinding("web", "web")))
		require.NoError(t, errors.Join(f.reconcile(), f.reconcile()))
		assert.Empty(t, f.entries())
		assert.Empty(t, f.paces.byNamespace)
	})
	for request, stored := range map[string][]string{create: nil, update: {"/api=/"}, remove: {"/web=/", "/api=/"}} {
		t.Run("looks again if another write precedes its "+request, func(t *testing.T) {
			f := newFixture(t, stored...)
			f.Before(request, func() { f.Put(scaleGuard(0, "/a=/"), scaleGuard(1, "/b=/")) })
			require.NoError(t, f.reconcile())
			assert.Equal(t, retry.Soon, f.again)
			assert.Equal(t, []string{"guard /a=/", "guard-1 /b=/"}, f.entries())
		})
	}
	t.Run("accepts that a ScaleGuard is gone already", func(t *testing.T) {
		f := newFixture(t, "/web=/", "/api=/")
		f.Fail(remove, fakeapi.ErrNotFound)
		assert.NoError(t, f.reconcile())
	})
	t.Run("gives up in a terminating namespace", func(t *testing.T) {
		f, terminating := newFixture(t), apierrors.NewForbidden(schema.GroupResource{}, "", assert.AnError)
		terminating.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}
		f.Fail(create, terminating)
		require.NoError(t, f.reconcile())
		assert.Zero(t, f.again)
	})
	t.Run("looks at a namespace once a second", func(t *testing.T) {
		f := newFixture(t, "/web=/")
		require.NoError(t, errors.Join(f.reconcile(), f.reconcileAfter(0)))
		assert.Equal(t, time.Second, f.again)
	})
	t.Run("pauses after a large write, unless that has failed", func(t *testing.T) {
		f := newFixture(t)
		f.Put(new(closedBinding("large", strings.Repeat("x", 3*indexRate))))
		f.Fail(create, fakeapi.ErrUnavailable)
		require.Error(t, f.reconcile())
		f.Fail(create, nil)
		require.NoError(t, f.reconcile())
		f.Put(new(closedBinding("api", "api")))
		require.NoError(t, f.reconcile())
		assert.Equal(t, []string{create, create}, f.Writes())
		assert.Equal(t, 2*time.Second, f.again.Truncate(time.Second))
	})
}

func TestEntryChanged(t *testing.T) {
	held, free := new(closedBinding("web", "web")), &v1alpha1.ScaleBinding{}
	for b, isListed := range map[client.Object]bool{held: true, free: false, &v1alpha1.ScaleGuard{}: false} {
		assert.Equal(t, isListed, entryChanged.Create(event.CreateEvent{Object: b}))
		assert.Equal(t, isListed, entryChanged.Delete(event.DeleteEvent{Object: b}))
		assert.Equal(t, !isListed, entryChanged.Update(event.UpdateEvent{ObjectOld: held, ObjectNew: b}))
	}
}

func TestEntriesOfStates(t *testing.T) {
	type spec = v1alpha1.ScaleBindingSpec
	for name, tc := range map[string]struct {
		spec  spec
		phase v1alpha1.ScaleBindingPhase
		want  string
		count int32
	}{
		"just woken":                 {spec{Guard: v1alpha1.GuardClosed, WokenAt: &metav1.Time{}}, "", "/web=/web@woken/", 1},
		"ignoring a manifest's 0":    {spec{Guard: v1alpha1.GuardClosed, IgnoreManifestZero: true}, "", "/web=/web@ignoreZero/", 1},
		"paused":                     {spec{Pause: v1alpha1.PauseKeepCount}, "", "/web@keep/", 0},
		"paused, and ignoring it":    {spec{Pause: v1alpha1.PauseKeepCount, IgnoreManifestZero: true}, "", "/web@keep/web@ignoreZero/", 0},
		"paused by an older version": {spec{Pause: v1alpha1.PauseWarn}, "", "/web@keep/", 0},
		"waiting for an HPA":         {spec{IgnoreManifestZero: true}, v1alpha1.PhaseContended, "/web@open/", 0},
	} {
		t.Run(name, func(t *testing.T) {
			b := v1alpha1.ScaleBinding{Spec: tc.spec, Status: v1alpha1.ScaleBindingStatus{Phase: tc.phase}}
			b.Spec.TargetRef.Name, b.Spec.OwnerUID = "web", "u"
			assert.Empty(t, entryOf(&b), "a binding that was damaged by hand has none")
			b.Spec.OwnerRef = &v1alpha1.OwnerReference{Name: "web"}
			assert.Equal(t, []v1alpha1.ScaleGuardSpec{{Count: tc.count, Held: tc.want}}, indexOf([]v1alpha1.ScaleBinding{b}, v1alpha1.MaxHeldBytes))
			b.Spec.OwnerUID = ""
			assert.Empty(t, entryOf(&b), "a free binding has none")
		})
	}
}

func TestOpens(t *testing.T) {
	for entry, want := range map[string]bool{"api=": true, "api@keep": true, "api@ignoreZero": true, "api@idle": false, "api@woken": false, "api@open": false} {
		assert.Equal(t, want, opens(nil, []v1alpha1.ScaleGuard{*scaleGuard(0, "/"+entry+"/")}), entry)
	}
}
