//go:build integration

package integration

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
)

// pollInterval matches the default of builders.MakeAutoScaler.
const pollInterval = 15 * time.Second

// harness runs a dedicated reconciler in one namespace. The test controls its clock, metrics and API
// failures.
type harness struct {
	*testing.T
	namespace  string
	metrics    *fixture.MetricServer
	clock      *clocktesting.FakePassiveClock
	events     *recordedEvents
	reconciler *controller.Reconciler
	options    controller.Options
	sampler    *syncSampler
	// scaleWrites and statusWrites count what the reconciler writes.
	scaleWrites, statusWrites atomic.Int32
	// before runs before each request of the reconciler, and may make it fail.
	before func(name string) error
	// afterSample runs once, between the samples and the decision.
	afterSample func()
	// findCached replaces the lookup of other replica managers in the cache, if it is set.
	findCached func() error
}

// newHarness creates a namespace with these labels.
func newHarness(t *testing.T, labels ...string) *harness {
	t.Helper()
	h := &harness{
		T: t, namespace: environment.Namespace(t, labels...), events: &recordedEvents{},
		// Not a whole second: rounding by storage must not look like a change.
		clock: clocktesting.NewFakePassiveClock(time.Now().Truncate(time.Second).Add(123456 * time.Microsecond)),
	}
	h.metrics = fixture.NewMetricServer(t, fixture.WithClock(h.clock.Now))
	h.restart()
	return h
}

func (h *harness) setPlatformLimit(replicas int32) {
	h.restartWith(func(o *controller.Options) { o.Limits = v1alpha1.Limits{MaxReplicas: replicas} })
}

// restart replaces the reconciler, dropping its in-memory state.
func (h *harness) restart() {
	h.Helper()
	source, err := prometheus.NewClient([]prometheus.Endpoint{{Name: "main", URL: h.metrics.URL()}}, h.clock.Now)
	require.NoError(h, err)
	h.sampler = &syncSampler{h: h, source: source, queries: map[prometheus.Subscriber][]prometheus.MetricQuery{}}
	h.options = h.optionsFor(newClient(h.T, h.roundTrip))
	h.restartWith(func(o *controller.Options) { o.Sampler = h.sampler })
}

// restartWith replaces the reconciler by one with other options.
func (h *harness) restartWith(change func(*controller.Options)) {
	change(&h.options)
	h.reconciler = controller.New(h.options)
}

// optionsFor returns options without a sampler.
func (h *harness) optionsFor(c client.Client) controller.Options {
	h.Helper()
	managers, err := binding.NewManagers(binding.ManagersOptions{Cached: c, Live: c})
	require.NoError(h, err)
	return controller.Options{
		Client:   c,
		Arbiter:  binding.NewArbiter(binding.ArbiterOptions{Live: c, Writer: c, Clock: h.clock, Managers: managers, IsValid: spec.IsValid}),
		Managers: cachedManagers{managers, h}, Events: h.events, Limits: v1alpha1.DefaultLimits, Clock: h.clock,
	}
}

// cachedManagers lets a test decide what their cache has.
type cachedManagers struct {
	*binding.Managers
	h *harness
}

func (m cachedManagers) Find(ctx context.Context, namespace string, target workload.Key) error {
	if m.h.findCached != nil {
		return m.h.findCached()
	}
	return m.Managers.Find(ctx, namespace, target)
}

type recordedEvents struct {
	mu   sync.Mutex
	seen []string
}

func (r *recordedEvents) Eventf(_, _ runtime.Object, eventtype, reason, _, note string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	text := fmt.Sprintf(note, args...)
	if len(text) > 1024 {
		panic("the API server refuses an event whose note is longer than 1024 bytes: " + text)
	}
	r.seen = append(r.seen, eventtype+" "+reason+" "+text)
}

// take drains the recorded events and returns them, filtered by reason if any are given.
func (r *recordedEvents) take(reasons ...string) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var taken []string
	for _, e := range r.seen {
		if len(reasons) == 0 || slices.Contains(reasons, strings.Fields(e)[1]) {
			taken = append(taken, e)
		}
	}
	r.seen = nil
	return taken
}

func (h *harness) create(objects ...client.Object) {
	h.Helper()
	for _, obj := range objects {
		require.NoError(h, admin.Create(h.Context(), obj))
	}
}

func (h *harness) update(obj client.Object) {
	h.Helper()
	require.NoError(h, admin.Update(h.Context(), obj))
}

func (h *harness) delete(obj client.Object) {
	h.Helper()
	require.NoError(h, admin.Delete(h.Context(), obj))
}

// deployment creates the Deployment "web".
func (h *harness) deployment(replicas int32) *appsv1.Deployment {
	h.Helper()
	d := builders.Deployment(h.namespace, "web", replicas)
	h.create(d)
	return d
}

func (h *harness) deleteDeployment() {
	h.Helper()
	h.delete(builders.Deployment(h.namespace, "web", 0))
}

// profile creates a MetricProfile for this test if needed and returns its name.
func (h *harness) profile(name string) string {
	h.Helper()
	p := builders.MakeMetricProfile(h.namespace + "-" + name).Obj()
	if admin.Create(h.Context(), p) == nil {
		h.Cleanup(func() { _ = admin.Delete(context.Background(), p) })
	}
	return p.Name
}

// autoscaler returns a builder for the AutoScaler "web" with the profile "total".
func (h *harness) autoscaler() *builders.AutoScaler {
	h.Helper()
	return h.autoscalerNamed("web")
}

// autoscalerNamed is like autoscaler with a different name and the same target.
func (h *harness) autoscalerNamed(name string) *builders.AutoScaler {
	h.Helper()
	return builders.MakeAutoScaler(h.namespace, name).UpAtOnce().Metric("load", h.profile("total"), "100")
}

// unparsable is a schedule that only admission refuses.
var unparsable = v1alpha1.Schedule{Name: "never", Start: "61 * * * *", DurationSeconds: 60, Freeze: v1alpha1.FreezeAll}

// manage creates the Deployment "web" and its AutoScaler.
func (h *harness) manage(replicas int32, a *builders.AutoScaler) {
	h.Helper()
	h.deployment(replicas)
	h.create(a.Obj())
}

// bound returns a harness whose AutoScaler "web" has claimed a Deployment of 2 replicas.
func bound(t *testing.T, labels ...string) *harness {
	t.Helper()
	h := newHarness(t, labels...)
	h.manage(2, h.autoscaler())
	h.metrics.Value(200)
	h.poll()
	h.requireOwner("web", v1alpha1.PhaseHeld)
	return h
}

// poll evaluates the AutoScaler "web" once and returns it.
func (h *harness) poll() *v1alpha1.AutoScaler {
	h.Helper()
	return h.pollNamed("web")
}

func (h *harness) pollNamed(name string) *v1alpha1.AutoScaler {
	h.Helper()
	result, err := h.reconcile(name)
	require.NoError(h, err)
	require.Positive(h, result.RequeueAfter, "every evaluation must requeue")
	return h.get(name)
}

func (h *harness) reconcile(name string) (ctrl.Result, error) {
	return h.reconciler.Reconcile(h.Context(), ctrl.Request{NamespacedName: h.key(name)})
}

// next polls one interval later.
func (h *harness) next() *v1alpha1.AutoScaler {
	h.Helper()
	h.advance(pollInterval)
	return h.poll()
}

// pollFor polls at every interval until the time has passed.
func (h *harness) pollFor(d time.Duration) *v1alpha1.AutoScaler {
	h.Helper()
	for end := h.clock.Now().Add(d); h.clock.Now().Before(end); {
		h.next()
	}
	return h.get("web")
}

func (h *harness) key(name string) types.NamespacedName {
	return types.NamespacedName{Namespace: h.namespace, Name: name}
}

func (h *harness) advance(d time.Duration) { h.clock.SetTime(h.clock.Now().Add(d)) }

func (h *harness) get(name string) *v1alpha1.AutoScaler {
	h.Helper()
	var a v1alpha1.AutoScaler
	require.NoError(h, admin.Get(h.Context(), h.key(name), &a))
	return &a
}

// edit updates the AutoScaler "web".
func (h *harness) edit(change func(*v1alpha1.AutoScaler)) {
	h.Helper()
	a := h.get("web")
	change(a)
	h.update(a)
}

// remove deletes an AutoScaler and reconciles the deletion.
func (h *harness) remove(name string) {
	h.Helper()
	h.delete(h.get(name))
	_, err := h.reconcile(name)
	require.NoError(h, err)
}

func (h *harness) getDeployment() *appsv1.Deployment {
	h.Helper()
	var d appsv1.Deployment
	require.NoError(h, admin.Get(h.Context(), h.key("web"), &d))
	return &d
}

func (h *harness) replicas() int32 {
	h.Helper()
	return *h.getDeployment().Spec.Replicas
}

func (h *harness) scaleByHand(replicas int32) {
	h.Helper()
	h.scaleAs(replicas, "kubectl-scale")
}

// scaleAs writes the replica count as a field manager.
func (h *harness) scaleAs(replicas int32, manager string) {
	h.Helper()
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: h.namespace, Name: "web"}}
	scale := &autoscalingv1.Scale{ObjectMeta: d.ObjectMeta, Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
	require.NoError(h, admin.SubResource("scale").Update(h.Context(), d, client.WithSubResourceBody(scale), client.FieldOwner(manager)))
}

func (h *harness) binding() *v1alpha1.ScaleBinding {
	h.Helper()
	var b v1alpha1.ScaleBinding
	require.NoError(h, admin.Get(h.Context(), h.key("web"), &b))
	return &b
}

func (h *harness) bindings() []v1alpha1.ScaleBinding {
	h.Helper()
	var list v1alpha1.ScaleBindingList
	require.NoError(h, admin.List(h.Context(), &list, client.InNamespace(h.namespace)))
	return list.Items
}

func (h *harness) requireOwner(name string, phase v1alpha1.ScaleBindingPhase) *v1alpha1.ScaleBinding {
	h.Helper()
	b := h.binding()
	require.NotNil(h, b.Spec.OwnerRef, "the binding is free")
	require.Equal(h, name+" "+string(phase), b.Spec.OwnerRef.Name+" "+string(b.Status.Phase))
	return b
}

// requireCondition checks a condition and returns its message.
func (h *harness) requireCondition(a *v1alpha1.AutoScaler, name string, status metav1.ConditionStatus, reason string) string {
	h.Helper()
	c := meta.FindStatusCondition(a.Status.Conditions, name)
	require.NotNil(h, c, "condition %s is not set", name)
	require.Equal(h, string(status)+" "+reason, string(c.Status)+" "+c.Reason, "condition %s: %s", name, c.Message)
	require.Equal(h, a.Generation, c.ObservedGeneration)
	return c.Message
}
