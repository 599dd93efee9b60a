package binding

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fakeapi"
)

// noon is in the local zone, like the times of a decoded object.
var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC).Local()

func ago(age time.Duration) *metav1.Time { return new(metav1.NewTime(noon.Add(-age))) }

// fixture is an Arbiter at noon.
type fixture struct {
	*fakeapi.Server
	*Arbiter
	t *testing.T
	// binding is the confirmed claim of holder on the Deployment "web". Either may be set to nil.
	binding *v1alpha1.ScaleBinding
	holder  *v1alpha1.AutoScaler
	// claimant is another AutoScaler for that Deployment.
	claimant Claimant
}

func autoScaler(name string, age time.Duration) *v1alpha1.AutoScaler {
	a := builders.MakeAutoScaler("shop", name).UID(name + "-uid").Obj()
	a.CreationTimestamp = *ago(age)
	return a
}

// change alters a fixture before its objects are stored.
type change = func(*fixture)

func newFixture(t *testing.T, changes ...change) *fixture {
	t.Helper()
	api := fakeapi.New(t, fakeapi.Index{Of: &v1alpha1.AutoScaler{}, Name: AutoScalerTarget, Values: IndexAutoScaler})
	managers, err := NewManagers(ManagersOptions{Live: api.Live})
	require.NoError(t, err)
	f := &fixture{Server: api, t: t, holder: autoScaler("holder", time.Hour), claimant: NewClaimant(autoScaler("second", 0), "ada")}
	f.Arbiter = NewArbiter(ArbiterOptions{
		Live: api.Live, Writer: api.Cached, Clock: clocktesting.NewFakePassiveClock(noon), Managers: managers,
		IsValid: func(a *v1alpha1.AutoScaler) bool { return a.Spec.MaxReplicas > 0 },
	})
	f.binding = &v1alpha1.ScaleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web"},
		Spec: v1alpha1.ScaleBindingSpec{
			TargetRef: v1alpha1.TargetReference{Name: "web"}, TargetUID: "web-uid", Epoch: 3, Guard: v1alpha1.GuardClosed,
			OwnerRef: &v1alpha1.OwnerReference{Name: "holder"}, OwnerUID: "holder-uid", ClaimedBy: "bob", ClaimedAt: ago(time.Second),
		},
		Status: v1alpha1.ScaleBindingStatus{Phase: v1alpha1.PhaseHeld, Epoch: 3},
	}
	for _, apply := range changes {
		apply(f)
	}
	if f.binding != nil {
		f.Put(f.binding)
	}
	if f.holder != nil {
		f.Put(f.holder)
	}
	return f
}

func given(changes ...change) func(*testing.T) *fixture {
	return func(t *testing.T) *fixture {
		t.Helper()
		return newFixture(t, changes...)
	}
}

func noBinding(f *fixture)         { f.binding = nil }
func noHolder(f *fixture)          { f.holder = nil }
func holderIsDryRun(f *fixture)    { f.holder.Spec.DryRun = true }
func holderIsInvalid(f *fixture)   { f.holder.Spec.MaxReplicas = 0 }
func holderHasMoved(f *fixture)    { f.holder.Spec.TargetRef.Name = "api" }
func holderIsRecreated(f *fixture) { f.holder.UID = "new-uid" }
func holderClaims(f *fixture)      { f.claimant = NewClaimant(f.holder, "ada") }
func atAdmission(f *fixture)       { f.claimant.AtAdmission = true }

func released(f *fixture) {
	f.binding.Spec = v1alpha1.ScaleBindingSpec{TargetRef: f.binding.Spec.TargetRef, Epoch: 3}
	f.binding.Status.Phase = v1alpha1.PhaseFree
}

func pendingFor(age time.Duration) change {
	return func(f *fixture) {
		s := &f.binding.Spec
		s.TargetUID, s.Guard, s.ClaimedAt, f.binding.Status = "", v1alpha1.GuardOpen, ago(age), v1alpha1.ScaleBindingStatus{}
	}
}

// namesCollide lets the claimant ask for a StatefulSet whose binding has the name of the holder's Deployment.
func namesCollide(f *fixture) {
	const name = "web.statefulset.apps"
	f.binding.Name, f.binding.Spec.TargetRef.Name, f.holder.Spec.TargetRef.Name = name, name, name
	f.claimant.Target = "StatefulSet.apps:web"
}

func (f *fixture) stored() *v1alpha1.ScaleBinding {
	b := &v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: f.claimant.Target.BindingName()}}
	require.True(f.t, f.Read(b))
	return b
}

// history lists the stored transitions, newest first.
func (f *fixture) history() (lines []string) {
	for _, t := range f.stored().Status.Transitions {
		lines = append(lines, fmt.Sprintf("%d %s: %s", t.Epoch, t.Phase, t.Reason))
	}
	return lines
}

// rivalClaims gives the binding to a third AutoScaler.
func (f *fixture) rivalClaims() {
	b, rival := f.stored(), autoScaler("rival", 0)
	rival.Spec.TargetRef = b.Spec.TargetRef
	b.Spec.OwnerRef, b.Spec.OwnerUID, b.Spec.Epoch = &v1alpha1.OwnerReference{Name: rival.Name}, rival.UID, b.Spec.Epoch+1
	f.Put(b, rival)
}
