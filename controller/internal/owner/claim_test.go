package owner

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/keylock"
	"example.com/platform/autoscale-operator/controller/internal/lowered"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/test/env/builders"
)

var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)

// waiting is an Owner beside an AutoScaler "waiter" that stands by for the
// Deployment of "holder". What it reads live is counted, and is another store than its
// cache.
type waiting struct {
	*Owner
	waiter       *v1alpha1.AutoScaler
	cached, live client.WithWatch
	reads        int
}

func waitsBehind(t *testing.T) *waiting {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, v1alpha1.AddToScheme(scheme))
	require.NoError(t, workload.AddToScheme(scheme))
	asks := func(name string) *v1alpha1.AutoScaler {
		return builders.MakeAutoScaler("ns", name).UID("uid-of-" + name).Target("web").ClaimPolicy(v1alpha1.ClaimWait).Obj()
	}
	holder, waiter := asks("holder"), asks("waiter")
	holder.CreationTimestamp, waiter.CreationTimestamp = metav1.NewTime(noon.Add(-time.Hour)), metav1.NewTime(noon)
	held := &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "web"},
		Spec: v1alpha1.ScaleBindingSpec{
			TargetRef: v1alpha1.TargetReference{Name: "web"}, Epoch: 1,
			OwnerRef: &v1alpha1.OwnerReference{Name: "holder"}, OwnerUID: holder.UID, TargetUID: "d",
		},
		Status: v1alpha1.ScaleBindingStatus{Phase: v1alpha1.PhaseHeld, Epoch: 1},
	}
	store := func() *fake.ClientBuilder {
		return fake.NewClientBuilder().WithScheme(scheme).WithObjects(holder.DeepCopy(), waiter.DeepCopy(), held.DeepCopy()).
			WithStatusSubresource(&v1alpha1.ScaleBinding{}).
			WithIndex(&v1alpha1.AutoScaler{}, binding.AutoScalerTarget, binding.IndexAutoScaler)
	}
	w := &waiting{waiter: waiter, cached: store().Build()}
	w.live = store().WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
			w.reads++
			return c.Get(ctx, key, obj, opts...)
		},
	}).Build()
	w.Owner = new(Owner{Client: w.cached, Arbiter: binding.NewArbiter(binding.ArbiterOptions{
		Live: w.live, Writer: w.live, Clock: clocktesting.NewFakePassiveClock(noon),
		IsValid: func(*v1alpha1.AutoScaler) bool { return true },
	})})
	return w
}

// claims is what an evaluation of the waiter comes to.
func (w *waiting) claims(t *testing.T) (*v1alpha1.ScaleBinding, error) {
	t.Helper()
	e := &count.Facts{Now: noon, AutoScaler: w.waiter, Target: target.Of(w.waiter)}
	return w.ownBinding(t.Context(), e)
}

func TestWhoStandsByAsksTheAPIServerNothingWhileTheCacheNamesAHolder(t *testing.T) {
	w := waitsBehind(t)
	var held *binding.HeldError
	for range 3 {
		_, err := w.claims(t)
		require.ErrorAs(t, err, &held)
		assert.Equal(t, "holder", held.Holder)
	}
	assert.Zero(t, w.reads)
}

func TestWhoStandsByClaimsByLiveReadsWhenTheCacheNamesNoHolderAnyMore(t *testing.T) {
	gone := builders.MakeAutoScaler("ns", "holder").Obj()
	w := waitsBehind(t)
	require.NoError(t, w.cached.Delete(t.Context(), gone))

	_, err := w.claims(t)

	require.ErrorAs(t, err, new(*binding.HeldError), "what the API server says counts")
	assert.Positive(t, w.reads)

	require.NoError(t, w.live.Delete(t.Context(), gone))
	claimed, err := w.claims(t)
	require.NoError(t, err)
	assert.Equal(t, w.waiter.UID, claimed.Spec.OwnerUID)
}

// noManagers is a cache in which no other replica manager is left.
type noManagers struct{}

func (noManagers) Find(context.Context, string, string) error     { return nil }
func (noManagers) FindLive(context.Context, string, string) error { return nil }

func TestATakeoverInheritsTheCountBeforeTheWatchHasSeenTheHPAGo(t *testing.T) {
	w := waitsBehind(t)
	b, key := &v1alpha1.ScaleBinding{}, client.ObjectKey{Namespace: "ns", Name: "web"}
	for _, store := range []client.Client{w.cached, w.live} {
		require.NoError(t, store.Get(t.Context(), key, b))
		b.Spec.OwnerRef.Name, b.Spec.OwnerUID, b.Spec.TargetUID = w.waiter.Name, w.waiter.UID, ""
		b.Spec.Predecessor = &v1alpha1.ManagerReference{Resource: "hpa", Name: "web"}
		require.NoError(t, store.Update(t.Context(), b))
	}
	w.Managers, w.Arbiter.Managers, w.Locks = noManagers{}, noManagers{}, &keylock.Locks{}
	w.Arbiter.Departed = func(string, string) *binding.ManagerError { return nil }
	before := builders.Deployment("ns", "web", 6)
	before.UID = "d"
	deploy{tool: "helm"}.applyTo(before)
	w.Lowered = lowered.NewLog(w.Arbiter.Clock)
	w.Lowered.Observe(workload.Deployment, before)
	f := count.Facts{Now: noon, AutoScaler: w.waiter, Target: target.Of(w.waiter)}
	d, err := workload.Deployment.View(&appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "web", UID: "d"}, Spec: appsv1.DeploymentSpec{Replicas: new(int32(1))}})
	require.NoError(t, err)
	require.NoError(t, w.live.Create(t.Context(), d.Object))
	f.Target.Object, f.Target.UID, f.Target.Replicas = d, "d", 1

	claim, _, err := w.Claim(t.Context(), f, nil)

	require.NoError(t, err)
	require.NotNil(t, claim.Ownership)
	assert.EqualValues(t, 6, claim.Inherited)

	w.Client, w.Lowered = w.live, lowered.NewLog(w.Arbiter.Clock)
	w.Arbiter.Departed = func(string, string) *binding.ManagerError { return &binding.ManagerError{} }
	claim, _, err = w.Claim(t.Context(), f, nil)
	require.NoError(t, err)
	assert.EqualValues(t, 1, claim.Inherited, "the count as it is, if no deploy has lowered it")
}

func TestABindingFreedWithoutARecordStillBelongsToItsLastOwner(t *testing.T) {
	b := &v1alpha1.ScaleBinding{}
	b.Spec.Epoch = 3
	b.Status = v1alpha1.ScaleBindingStatus{Epoch: 2, Transitions: []v1alpha1.BindingTransition{{Owner: "web"}}}
	assert.Equal(t, []string{"web"}, IndexBinding(client.Object(b)))
	b.Status.Epoch = 3
	assert.Empty(t, IndexBinding(client.Object(b)))
}
