package race

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/webhook"
)

// state holds the stored objects and in-flight creates.
type state struct {
	now     time.Time
	stored  map[string]*v1alpha1.AutoScaler
	binding *v1alpha1.ScaleBinding
	// admitted creates are not stored yet.
	admitted []*v1alpha1.AutoScaler
}

// key is equal for equivalent states. It reduces UIDs, epochs and times to the results of the
// comparisons that use them.
func (s *state) key() string {
	var text strings.Builder
	created := slices.SortedFunc(maps.Values(s.stored), func(a, b *v1alpha1.AutoScaler) int {
		return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
	})
	all := slices.Concat(created, s.admitted)
	slices.SortStableFunc(all, func(a, b *v1alpha1.AutoScaler) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	for _, a := range all {
		fmt.Fprintf(&text, "%s %t %t %t, ", a.Name, a.Spec.DryRun, s.stored[a.Name] == a, s.binding != nil && s.binding.Spec.OwnerUID == a.UID)
	}
	if b := s.binding; b != nil {
		fmt.Fprintf(&text, "%s %s", b.Phase(), ownerOf(b))
		if b.Spec.ClaimedAt != nil {
			fmt.Fprintf(&text, " %t", s.now.Sub(b.Spec.ClaimedAt.Time) > binding.GracePeriod)
		}
	}
	return text.String()
}

func ownerOf(b *v1alpha1.ScaleBinding) string {
	if b.Spec.OwnerRef == nil {
		return ""
	}
	return b.Spec.OwnerRef.Name
}

// holder returns the stored, non-dry-run AutoScaler that holds the binding, or nil.
func (s *state) holder() *v1alpha1.AutoScaler {
	if s.binding == nil || s.binding.Phase() != v1alpha1.PhaseHeld {
		return nil
	}
	if a := s.stored[ownerOf(s.binding)]; a != nil && !a.Spec.DryRun && a.UID == s.binding.Spec.OwnerUID {
		return a
	}
	return nil
}

// operator runs the real validator and reconciler against a fake store.
type operator struct {
	*testing.T
	store      *store
	clock      *clocktesting.FakePassiveClock
	admission  *webhook.AutoScalerValidator
	reconciler *controller.Reconciler
	uids       int
}

func newOperator(t *testing.T) *operator {
	t.Helper()
	o := &operator{T: t, store: &store{}, clock: clocktesting.NewFakePassiveClock(time.Time{})}
	arbiter := binding.NewArbiter(binding.ArbiterOptions{
		Live: o.store, Writer: o.store, Clock: o.clock, Managers: noManagers{}, IsValid: func(*v1alpha1.AutoScaler) bool { return true },
	})
	o.admission = &webhook.AutoScalerValidator{Cached: o.store, Live: o.store, Arbiter: arbiter, Managers: noManagers{}, Limits: v1alpha1.DefaultLimits}
	o.reconciler = controller.New(controller.Options{
		Client: o.store, Arbiter: arbiter, Managers: noManagers{}, Sampler: noSamples{}, Events: noEvents{}, Limits: v1alpha1.DefaultLimits, Clock: o.clock,
	})
	return o
}

type noManagers struct{}

func (noManagers) Find(context.Context, string, workload.Key) error     { return nil }
func (noManagers) FindLive(context.Context, string, workload.Key) error { return nil }
func (noManagers) OnChange(func(namespace string, target workload.Key)) {}

type noSamples struct{}

func (noSamples) Subscribe(prometheus.Subscriber, time.Duration, []prometheus.MetricQuery) {}
func (noSamples) Unsubscribe(prometheus.Subscriber)                                        {}
func (noSamples) Samples(prometheus.Subscriber, time.Time) ([]scaling.Sample, time.Time, bool) {
	return nil, time.Time{}, false
}

type noEvents struct{}

func (noEvents) Eventf(_, _ runtime.Object, _, _, _, _ string, _ ...any) {}

// step is a state transition. do mutates a copy of the state and reports whether the step was possible.
type step struct {
	name string
	do   func(o *operator, s *state) bool
}

// apply returns the state after a step.
func (o *operator) apply(s state, do func(o *operator, s *state) bool) (state, bool) {
	s.stored, s.admitted = maps.Clone(s.stored), slices.Clone(s.admitted)
	o.store.state = s
	o.clock.SetTime(s.now)
	possible := do(o, &o.store.state)
	return o.store.state, possible
}

func (o *operator) reconcile(name string) {
	_, err := o.reconciler.Reconcile(o.Context(), ctrl.Request{NamespacedName: types.NamespacedName{Namespace: "ns", Name: name}})
	require.NoError(o, err)
}

// newAutoScaler returns an object as the API server passes it to admission.
func (o *operator) newAutoScaler(s *state, name string) *v1alpha1.AutoScaler {
	s.now = s.now.Add(time.Microsecond) // keep creation timestamps unique
	o.clock.SetTime(s.now)
	o.uids++
	a := builders.MakeAutoScaler("ns", name).UID(fmt.Sprint(o.uids)).ClaimPolicy(v1alpha1.ClaimWait).Obj()
	a.CreationTimestamp = metav1.NewTime(s.now)
	return a
}

// admit runs admission for a create without storing the object.
func admit(name string) step {
	return step{"create " + name, func(o *operator, s *state) bool {
		if len(s.admitted) == maxAdmitted {
			return false
		}
		a := o.newAutoScaler(s, name)
		if _, err := o.admission.ValidateCreate(admissionContext(o.T, admissionv1.Create), a); err != nil {
			return false // the name is taken
		}
		s.admitted = append(s.admitted, a)
		return true
	}}
}

// finishCreate stores an admitted create, or rejects it as a quota would.
func finishCreate(i int, stores bool) step {
	return step{fmt.Sprintf("create %d ends, stored: %t", i, stores), func(_ *operator, s *state) bool {
		if i >= len(s.admitted) {
			return false
		}
		a := s.admitted[i]
		s.admitted = slices.Delete(s.admitted, i, i+1)
		if stores && s.stored[a.Name] == nil {
			s.stored[a.Name] = a
			return true
		}
		return !stores
	}}
}

func createWithoutAdmission(name string) step {
	return step{"create without admission " + name, func(o *operator, s *state) bool {
		if s.stored[name] != nil {
			return false
		}
		s.stored[name] = o.newAutoScaler(s, name)
		return true
	}}
}

// toggleDryRun flips spec.dryRun. If stores is false, a later webhook rejects the update.
func toggleDryRun(name string, stores bool) step {
	return step{fmt.Sprintf("toggle dryRun of %s, stored: %t", name, stores), func(o *operator, s *state) bool {
		old := s.stored[name]
		if old == nil {
			return false
		}
		a := old.DeepCopy()
		a.Spec.DryRun = !a.Spec.DryRun
		_, err := o.admission.ValidateUpdate(admissionContext(o.T, admissionv1.Update), old, a)
		require.NoError(o, err)
		if stores {
			s.stored[name] = a
		}
		return true
	}}
}

func admissionContext(t *testing.T, operation admissionv1.Operation) context.Context {
	t.Helper()
	return admission.NewContextWithRequest(t.Context(), admission.Request{AdmissionRequest: admissionv1.AdmissionRequest{Operation: operation}})
}

func evaluate(name string) step {
	return step{"evaluate " + name, func(o *operator, _ *state) bool { o.reconcile(name); return true }}
}

func remove(name string) step {
	return step{"delete " + name, func(_ *operator, s *state) bool {
		possible := s.stored[name] != nil
		delete(s.stored, name)
		return possible
	}}
}

// wait advances the clock past the claim grace period. No create stays in flight that long.
var wait = step{"wait", func(_ *operator, s *state) bool {
	s.now = s.now.Add(binding.GracePeriod + time.Second)
	return len(s.admitted) == 0
}}

const (
	maxAdmitted = 2
	// maxPolls is the number of reconcile rounds after which there must be an owner.
	maxPolls = 3
)

// converges reports whether a stored AutoScaler becomes the owner without further client requests.
func (o *operator) converges(s state) bool {
	s.admitted = nil
	for range maxPolls {
		s, _ = o.apply(s, func(o *operator, s *state) bool {
			for _, name := range names {
				o.reconcile(name)
			}
			return wait.do(o, s)
		})
	}
	for _, a := range s.stored {
		if !a.Spec.DryRun {
			return s.holder() != nil
		}
	}
	return true
}

var names = []string{"a", "b", "c"}

// The search tries every order of creates (rejected late, repeated or slow), deletes and reconciles
// against the production code. With two AutoScalers it also toggles dryRun and bypasses admission.
// (All steps with three AutoScalers reach 70,000 states and also pass.)
func TestEveryWaitEndsAndNobodyLosesTheCount(t *testing.T) {
	creates := []step{wait}
	for i := range maxAdmitted {
		creates = append(creates, finishCreate(i, true), finishCreate(i, false))
	}
	three, two := slices.Clone(creates), slices.Clone(creates)
	for i, name := range names {
		three = append(three, admit(name), evaluate(name), remove(name))
		if i < 2 {
			two = append(two, admit(name), evaluate(name), remove(name), createWithoutAdmission(name), toggleDryRun(name, true), toggleDryRun(name, false))
		}
	}
	t.Run("three AutoScalers", func(t *testing.T) { search(t, three) })
	t.Run("two AutoScalers", func(t *testing.T) { search(t, two) })
}

// search visits all reachable states breadth-first.
func search(t *testing.T, steps []step) {
	t.Helper()
	o := newOperator(t)
	type visit struct {
		state
		path []string
	}
	first := visit{state: state{now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), stored: map[string]*v1alpha1.AutoScaler{}}}
	seen := map[string]bool{first.key(): true}
	for queue := []visit{first}; len(queue) > 0; queue = queue[1:] {
		current := queue[0]
		require.True(t, o.converges(current.state), "no AutoScaler becomes the owner after: %s", strings.Join(current.path, ", "))
		holder := current.holder()
		for _, step := range steps {
			next, possible := o.apply(current.state, step.do)
			if !possible {
				continue
			}
			path := append(slices.Clone(current.path), step.name)
			if holder != nil && next.stored[holder.Name] == holder {
				require.True(t, next.holder() == holder, "the owner loses the binding after: %s", strings.Join(path, ", "))
			}
			if key := next.key(); !seen[key] {
				seen[key] = true
				queue = append(queue, visit{next, path})
			}
		}
	}
	t.Logf("%d states", len(seen))
}
