package owner

import (
	"context"
	"fmt"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/controller/internal/events"
	"example.com/platform/autoscale-operator/controller/internal/keylock"
	"example.com/platform/autoscale-operator/controller/internal/lowered"
	"example.com/platform/autoscale-operator/controller/internal/stored"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

var (
	noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)
	web  = client.ObjectKey{Namespace: "ns", Name: "web"}
)

// The requests that tests refer to most.
const (
	readScale    = "get Deployment/scale"
	writeScale   = "update Deployment/scale"
	readBinding  = "get ScaleBinding"
	writeBinding = "update ScaleBinding"
	writePhase   = "update ScaleBinding/status"
)

func ago(age time.Duration) *metav1.Time { return new(metav1.NewTime(noon.Add(-age))) }

// fixture is an Owner at noon. The AutoScaler "web" holds the Deployment "web", which has 5 replicas.
type fixture struct {
	*fakeapi.Server
	*Owner
	t *testing.T
	// These are the objects as they were first stored. A change may set them to nil.
	scaler     *v1alpha1.AutoScaler
	binding    *v1alpha1.ScaleBinding
	deployment *appsv1.Deployment

	state      State
	contention *v1alpha1.Contention
	// reasons and notes are those of the recorded events.
	reasons, notes []string
}

func (f *fixture) Eventf(_, _ runtime.Object, eventType, reason, action, note string, args ...any) {
	assert.Equal(f.t, events.ActionScale, action)
	f.reasons, f.notes = append(f.reasons, reason), append(f.notes, eventType+": "+fmt.Sprintf(note, args...))
}

// change alters a fixture before its objects are stored.
type change = func(*fixture)

func newOwner(t *testing.T, api *fakeapi.Server) *Owner {
	t.Helper()
	managers, err := binding.NewManagers(binding.ManagersOptions{Cached: api.Cached, Live: api.Live})
	require.NoError(t, err)
	enabled, err := workload.NewKinds([]workload.Kind{pool})
	require.NoError(t, err)
	clock := clocktesting.NewFakePassiveClock(noon)
	return &Owner{
		Client: api.Cached, Clock: clock, Managers: managers, Kinds: enabled, Locks: &keylock.Locks{}, Limits: v1alpha1.Limits{MaxReplicas: 100},
		Workloads: workload.NewCache(workload.CacheOptions{Cached: api.Cached}), Lowered: lowered.NewLog(clock),
		BeforeRelease: func(context.Context, *v1alpha1.ScaleBinding) {},
		Arbiter: binding.NewArbiter(binding.ArbiterOptions{
			Live: api.Live, Writer: api.Cached, Clock: clock, Managers: managers,
			IsValid: func(a *v1alpha1.AutoScaler) bool { return a.Spec.MaxReplicas > 0 },
		}),
	}
}

func newFixture(t *testing.T, changes ...change) *fixture {
	t.Helper()
	api := fakeapi.New(t,
		fakeapi.Index{Of: &v1alpha1.ScaleBinding{}, Name: BindingIndex, Values: IndexBinding},
		fakeapi.Index{Of: &v1alpha1.AutoScaler{}, Name: binding.AutoScalerTarget, Values: binding.IndexAutoScaler},
		fakeapi.Index{Of: &autoscalingv2.HorizontalPodAutoscaler{}, Name: binding.ManagerTarget, Values: binding.IndexHPA},
	)
	f := &fixture{Server: api, Owner: newOwner(t, api), t: t, deployment: builders.Deployment("ns", "web", 5)}
	f.scaler = builders.MakeAutoScaler("ns", "web").UID("a").Obj()
	f.Events, f.deployment.UID, f.scaler.CreationTimestamp = f, "d", *ago(time.Minute)
	f.binding = &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "web"},
		Spec: v1alpha1.ScaleBindingSpec{
			TargetRef: v1alpha1.TargetReference{Name: "web"}, Epoch: 2, Guard: v1alpha1.GuardClosed,
			OwnerRef: &v1alpha1.OwnerReference{Name: "web"}, OwnerUID: "a", TargetUID: "d", ClaimedAt: ago(5 * time.Second),
		},
		Status: v1alpha1.ScaleBindingStatus{Phase: v1alpha1.PhaseHeld, Epoch: 2, Transitions: []v1alpha1.BindingTransition{{Owner: "web"}}},
	}
	f.Put(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "ns"}})
	for _, apply := range changes {
		apply(f)
	}
	if f.scaler != nil {
		f.Put(f.scaler)
	}
	if f.binding != nil {
		f.Put(f.binding)
	}
	if f.deployment != nil {
		f.Put(f.deployment)
	}
	return f
}

func given(changes ...change) func(*testing.T) *fixture {
	return func(t *testing.T) *fixture {
		t.Helper()
		return newFixture(t, changes...)
	}
}

func deleted(f *fixture)     { f.scaler = nil }
func recreated(f *fixture)   { f.scaler.UID = "new" }
func dryRun(f *fixture)      { f.scaler.Spec.DryRun = true }
func paused(f *fixture)      { f.scaler.Spec.Paused = true }
func invalid(f *fixture)     { f.scaler.Spec.MaxReplicas = 0 }
func retargeted(f *fixture)  { f.scaler.Spec.TargetRef.Name = "api" }
func noBinding(f *fixture)   { f.binding = nil }
func guardIsOpen(f *fixture) { f.binding.Spec.Guard = v1alpha1.GuardOpen }
func flaggedIdle(f *fixture) { f.binding.Spec.Idle, f.binding.Spec.WakeReplicas = true, 2 }
func flaggedStop(f *fixture) { f.binding.Spec.Stopped = true }
func justWoken(f *fixture)   { f.binding.Spec.WokenAt = ago(0) }
func noWorkload(f *fixture)  { f.deployment = nil }
func terminating(f *fixture) {
	f.deployment.DeletionTimestamp, f.deployment.Finalizers = ago(0), []string{"slow"}
}
func atZero(f *fixture) { f.deployment.Spec.Replicas = new(int32) }
func idle(f *fixture)   { atZero(f); flaggedIdle(f) }
func hasHPA(f *fixture) { f.Put(builders.HPA("ns", "old", "web")) }

func pending(f *fixture) {
	f.binding.Spec.TargetUID, f.binding.Spec.Guard, f.binding.Status.Phase = "", v1alpha1.GuardOpen, v1alpha1.PhasePending
}

func older() *v1alpha1.AutoScaler {
	a := builders.MakeAutoScaler("ns", "older").UID("b").Obj()
	a.CreationTimestamp = *ago(time.Hour)
	return a
}

func olderWaits(f *fixture) { f.Put(older()) }

func newLeader(f *fixture) {
	f.Arbiter.PreviousLeader = func() binding.PreviousLeader {
		return binding.PreviousLeader{LastSeen: noon.Add(-time.Second), WritesEnd: noon.Add(30 * time.Second)}
	}
}

func failing(request string) change {
	return func(f *fixture) { f.Fail(request, fakeapi.ErrUnavailable) }
}

func deployedBy(tool string) change {
	return func(f *fixture) { f.deployment.ManagedFields = builders.AppliedBy(tool) }
}

// heldBack is a deploy whose count the guard has recorded instead of applying it.
func heldBack(replicas int, age time.Duration) change {
	return func(f *fixture) {
		deployedBy("helm")(f)
		f.deployment.Annotations = map[string]string{
			"autoscale.example.com/suppressed-replicas": strconv.Itoa(replicas),
			"autoscale.example.com/suppressed-update":   noon.Add(-age).Format(time.RFC3339) + " 1",
		}
	}
}

// watched shows the watch the Deployment as the changes so far have left it.
func watched(f *fixture) { f.Lowered.Observe(workload.Deployment, f.deployment.DeepCopy()) }

// pool is a custom kind.
var pool = workload.Kind{APIVersion: "example.com/v1", Kind: "Pool"}

func poolWithoutCount() client.Object {
	p := pool.NewObject()
	p.SetNamespace("ns")
	p.SetName("web")
	p.SetUID("d")
	return p
}

// countIsUnset makes the workload a Pool whose count a deploy has removed.
func countIsUnset(f *fixture) {
	key := pool.Key("web")
	f.scaler.Spec.TargetRef = key.Reference(pool.APIVersion)
	f.binding.Name, f.binding.Spec.TargetRef = key.BindingName(), f.scaler.Spec.TargetRef
	f.Put(poolWithoutCount())
}

func (f *fixture) storedBinding() *v1alpha1.ScaleBinding {
	b := &v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "web"}}
	if f.binding != nil {
		b.Name = f.binding.Name
	}
	require.True(f.t, f.Read(b))
	return b
}

// summary describes the stored count and binding, for example "0 Held closed idle wake=2".
func (f *fixture) summary() string {
	b, d := f.storedBinding(), builders.Deployment("ns", "web", 0)
	text := string(b.Phase())
	if f.Read(d) {
		text = fmt.Sprint(*d.Spec.Replicas, " ", text)
	}
	add := func(applies bool, word string) {
		if applies {
			text += " " + word
		}
	}
	add(b.Closed(), "closed")
	add(b.Spec.Pause != "", "paused")
	add(b.Spec.Idle, "idle")
	add(b.Spec.WakeReplicas != 0, fmt.Sprint("wake=", b.Spec.WakeReplicas))
	add(b.Spec.Stopped, "stopped")
	add(b.Spec.WokenAt != nil, "woken")
	return text
}

// facts are those of an evaluation before its claim.
func (f *fixture) facts() count.Facts {
	earlier := f.Requests
	found, err := f.FindTarget(f.t.Context(), &f.state, f.scaler, "d")
	require.NoError(f.t, err)
	f.Requests = earlier
	return count.Facts{Now: noon, AutoScaler: f.scaler.DeepCopy(), Stored: stored.Read(f.scaler, nil, noon), Target: found}
}

// evaluation has got as far as its claim.
type evaluation struct {
	*fixture
	known count.Facts
}

func (f *fixture) evaluate() *evaluation {
	e := &evaluation{fixture: f, known: f.facts()}
	if e.known.Target.Missing == "" {
		require.NoError(f.t, e.claim())
	}
	f.Requests = nil
	return e
}

func (e *evaluation) claim() (err error) {
	e.known.Claim, _, err = e.Claim(e.t.Context(), e.known, e.contention)
	return err
}

func evaluating(changes ...change) func(*testing.T) *evaluation {
	return func(t *testing.T) *evaluation {
		t.Helper()
		return newFixture(t, changes...).evaluate()
	}
}

// personScales is kubectl scale.
func (f *fixture) personScales(replicas int32) {
	d := f.deployment.DeepCopy()
	d.Spec.Replicas, d.ManagedFields = &replicas, nil
	f.Put(d)
}

func (f *fixture) rivalClaims() {
	b := f.storedBinding()
	b.Spec.OwnerRef, b.Spec.OwnerUID, b.Spec.Epoch = &v1alpha1.OwnerReference{Name: "older"}, "b", b.Spec.Epoch+1
	f.Put(b, older())
}
