package controller

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/retry"
	"example.com/platform/autoscale-operator/test/env/builders"
)

var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)

func requestFor(namespace, name string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Namespace: namespace, Name: name}}
}

// delayRecorder is a work queue that records the delays of its requests.
type delayRecorder struct {
	workQueue
	delays []time.Duration
}

func (q *delayRecorder) AddAfter(_ reconcile.Request, delay time.Duration) {
	q.delays = append(q.delays, delay)
}

func TestRetries(t *testing.T) {
	t.Run("of an AutoScaler come within its poll interval", func(t *testing.T) {
		scheme := runtime.NewScheme()
		require.NoError(t, v1alpha1.AddToScheme(scheme))
		// The lookup of its bindings fails, because the index is missing.
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(builders.MakeAutoScaler("shop", "web").Poll(5).Obj()).Build()
		r, queue := New(Options{Arbiter: &binding.Arbiter{}, Client: c, Clock: clocktesting.NewFakePassiveClock(noon)}), &delayRecorder{}
		require.NoError(t, r.watchSamples(t.Context(), queue))
		_, err := r.Reconcile(t.Context(), requestFor("shop", "web"))
		require.Error(t, err)
		assert.Equal(t, []time.Duration{5 * time.Second}, queue.delays)
	})
	t.Run("of anything else come within 15 seconds, however long the outage was", func(t *testing.T) {
		limiter := retry.NewLimiter()
		for range 100 {
			assert.LessOrEqual(t, limiter.When(requestFor("shop", "web")), 15*time.Second)
		}
	})
}

func TestASampleGoesBeforeTheStartAndAfterWhatSomebodyChanged(t *testing.T) {
	named := func(name string) reconcile.Request {
		return reconcile.Request{NamespacedName: types.NamespacedName{Namespace: "production", Name: name}}
	}
	q := priorityqueue.New[reconcile.Request]("test")
	defer q.ShutDown()
	r := New(Options{Arbiter: &binding.Arbiter{}, Clock: clocktesting.NewFakePassiveClock(noon)})
	r.Notify("production/early", false) // nobody is listening yet
	require.NoError(t, r.watchSamples(t.Context(), q))

	q.AddWithOpts(priorityqueue.AddOpts{Priority: new(handler.LowPriority)}, named("start"), named("both"))
	r.Notify("production/failed", true)
	r.Notify("production/arrived", false)
	q.Add(named("changed"))
	r.Notify("production/both", false)
	r.Notify("production/arrived", false)

	var got []string
	for range 5 {
		request, _ := q.Get()
		got = append(got, request.Name)
		q.Done(request)
	}
	assert.Equal(t, []string{"changed", "arrived", "both", "failed", "start"}, got)
	assert.Zero(t, q.Len(), "an AutoScaler is in the queue once, however many of its answers arrive")
}

func TestWhatSomebodyChangedGoesFirstOnce(t *testing.T) {
	request := reconcile.Request{NamespacedName: types.NamespacedName{Namespace: "production", Name: "web"}}
	q := priorityqueue.New[reconcile.Request]("test")
	defer q.ShutDown()
	r := New(Options{Arbiter: &binding.Arbiter{}, Clock: clocktesting.NewFakePassiveClock(noon)})
	require.NoError(t, r.watchSamples(t.Context(), q))

	q.Add(request)
	_, first, _ := q.GetWithPriority()
	result := r.requeue(time.Hour)
	q.AddWithOpts(priorityqueue.AddOpts{After: result.RequeueAfter, Priority: result.Priority}, request) // as the controller does
	q.Done(request)
	r.Notify("production/web", false)
	_, second, _ := q.GetWithPriority()
	assert.Equal(t, []int{0, samplePriority}, []int{first, second})
}
