//go:build integration

package integration

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	promclient "github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/metrics/kubemetrics"
	"example.com/platform/autoscale-operator/metrics/kubepods"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

const (
	previousCost = "autoscale.example.com/previous-deletion-cost"
	workerPoll   = 200 * time.Millisecond
)

// busyCluster runs Kubernetes' controllers, and has the chart installed with config.markPods.
type busyCluster struct {
	*env.Env
	installation *install.Installation
}

// skippingClock is the real time, which the ReplicaSet controller needs to see a mark, plus what a test has skipped.
type skippingClock struct{ skipped atomic.Int64 }

func (c *skippingClock) Now() time.Time                  { return time.Now().Add(time.Duration(c.skipped.Load())) }
func (c *skippingClock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }
func (c *skippingClock) skip(d time.Duration)            { c.skipped.Add(int64(d)) }

// workers is the workload "web" with a reconciler of its own. The test is its kubelet and its metrics.
type workers struct {
	*testing.T
	cluster   *busyCluster
	namespace string
	kind      workload.Kind
	clock     skippingClock
	events    recordedEvents
	// needed is the demand in replicas, and busy names the pods that have a job.
	needed int32
	busy   []string
	// computing names the pods that use a core.
	computing []string
	// podAccount is the account with which pods are watched and patched.
	podAccount *rest.Config
	// betweenPolls runs before each evaluation.
	betweenPolls func()
	// aroundScale carries each write of the count, which follows the reconciler's last check.
	aroundScale func(send func() (*http.Response, error)) (*http.Response, error)
	patches     atomic.Int32

	operator *operatorProcess
}

// operatorProcess is one life of the reconciler.
type operatorProcess struct {
	*controller.Reconciler
	options controller.Options
	ctx     context.Context
	kill    context.CancelFunc
	// writesLeft counts down to a kill, if it is positive.
	writesLeft atomic.Int32
}

// start creates a workload with Ready pods, and an AutoScaler that asks for as many.
func (c *busyCluster) start(t *testing.T, kind workload.Kind, replicas int32) *workers {
	t.Helper()
	return c.startWith(t, kind, replicas, "Parallel")
}

// startWith also takes the podManagementPolicy of a StatefulSet.
func (c *busyCluster) startWith(t *testing.T, kind workload.Kind, replicas int32, policy string) *workers {
	t.Helper()
	w := &workers{T: t, cluster: c, namespace: c.Namespace(t), kind: kind, needed: replicas, podAccount: c.installation.Config}
	object := kinds.New(kind, w.namespace, "web", replicas)
	if kind == kinds.StatefulSet {
		object.Object["spec"].(map[string]any)["podManagementPolicy"] = policy
	}
	require.NoError(t, c.Client.Create(t.Context(), object))
	a := builders.MakeAutoScaler(w.namespace, "web").Workload(kind, "web").Bounds(1, 20).UpAtOnce().Tolerance("0").External("queue", "1").BusyByJobs()
	require.NoError(t, c.Client.Create(t.Context(), a.Obj()))
	w.restart()
	w.runPods()
	w.until("the first decision", func() bool { return w.autoScaler().Status.Busy != nil })
	return w
}

// restart replaces the reconciler and its watch of the pods.
func (w *workers) restart() {
	w.Helper()
	if w.operator != nil {
		w.operator.kill()
	}
	p := &operatorProcess{}
	p.ctx, p.kill = context.WithCancel(w.Context())
	through := func(config *rest.Config) *rest.Config {
		config = rest.CopyConfig(config)
		config.QPS = -1
		config.Wrap(func(next http.RoundTripper) http.RoundTripper { return namingTransport{next, w.countWrites(p)} })
		return config
	}
	live, err := client.NewWithWatch(through(w.cluster.installation.Config), client.Options{Scheme: env.Scheme, Mapper: w.cluster.Client.RESTMapper()})
	require.NoError(w, err)
	c := indexed(live)
	managers, err := binding.NewManagers(binding.ManagersOptions{Cached: c, Live: c})
	require.NoError(w, err)
	enabled, err := workload.NewKinds([]workload.Kind{kinds.StatefulSet})
	require.NoError(w, err)
	pods := kubepods.New(kubernetes.NewForConfigOrDie(through(w.podAccount)).CoreV1(), &w.clock)
	var running sync.WaitGroup
	running.Go(func() { _ = pods.Run(p.ctx) })
	w.Cleanup(running.Wait)
	p.options = controller.Options{
		Client:   c,
		Arbiter:  binding.NewArbiter(binding.ArbiterOptions{Live: c, Writer: c, Clock: &w.clock, Managers: managers, IsValid: spec.IsValid}),
		Managers: managers, Events: &w.events, Limits: v1alpha1.DefaultLimits, Clock: &w.clock,
		Kinds:   enabled,
		Sampler: &syncSampler{}, APISampler: w, MetricsAPIs: v1alpha1.MetricsAPIs{Custom: true, External: true}, Pods: pods, Marker: pods,
	}
	p.Reconciler = controller.New(p.options)
	w.operator = p
}

// restartWith replaces the reconciler by one with other options, and keeps the watch of the pods.
func (w *workers) restartWith(change func(*controller.Options)) {
	change(&w.operator.options)
	w.operator.Reconciler = controller.New(w.operator.options)
}

func withoutMarks(o *controller.Options) { o.Marker = nil }

// countWrites counts the patches of pods, and kills the process right after its last write.
func (w *workers) countWrites(p *operatorProcess) roundTripper {
	var oneAtATime sync.Mutex
	return func(name string, send func() (*http.Response, error)) (*http.Response, error) {
		isWrite := strings.HasPrefix(name, "patch ") || strings.HasPrefix(name, "update ")
		if name == "patch pods" {
			w.patches.Add(1)
		}
		if isWrite && strings.HasSuffix(name, "/scale") && w.aroundScale != nil {
			return w.aroundScale(send)
		}
		if !isWrite || p.writesLeft.Load() <= 0 && p.ctx.Err() == nil {
			return send()
		}
		oneAtATime.Lock()
		defer oneAtATime.Unlock()
		if p.ctx.Err() != nil {
			return nil, errors.New("killed")
		}
		response, err := send()
		if p.writesLeft.Load() == 1 {
			p.kill()
		}
		p.writesLeft.Add(-1)
		return response, err
	}
}

func (*workers) Subscribe(prometheus.Subscriber, time.Duration, []kubemetrics.Query) {}

func (*workers) Unsubscribe(prometheus.Subscriber) {}

// Samples returns the length of the queue, and the jobs and the CPU of each pod if the AutoScaler asks for them.
func (w *workers) Samples(_ prometheus.Subscriber, now time.Time) ([]scaling.Sample, time.Time, bool) {
	samples := []scaling.Sample{{Validity: scaling.Valid, At: now, Value: float64(w.needed)}}
	if w.replicas() == 0 {
		return samples, now, true
	}
	for _, working := range [][]string{w.busy, w.computing}[:len(w.autoScaler().Spec.Metrics)-1] {
		usage := &scaling.Usage{Pods: map[string]scaling.PodSample{}}
		for name := range w.pods() {
			usage.Pods[name] = scaling.PodSample{At: now}
		}
		for _, name := range working {
			usage.Pods[name] = scaling.PodSample{Value: 1, At: now}
		}
		samples = append(samples, scaling.Sample{Validity: scaling.Valid, At: now, Usage: usage})
	}
	return samples, now, true
}

func (w *workers) key() types.NamespacedName {
	return types.NamespacedName{Namespace: w.namespace, Name: "web"}
}

func (w *workers) poll() {
	w.Helper()
	if w.betweenPolls != nil {
		w.betweenPolls()
	}
	_, err := w.operator.Reconcile(w.operator.ctx, ctrl.Request{NamespacedName: w.key()})
	if w.operator.ctx.Err() == nil {
		require.NoError(w, err)
	}
}

// await waits without evaluating.
func (w *workers) await(what string, done func() bool) {
	w.Helper()
	err := wait.PollUntilContextTimeout(w.Context(), workerPoll, 2*time.Minute, true, func(context.Context) (bool, error) { return done(), nil })
	require.NoError(w, err, "waiting for %s", what)
}

// until evaluates until something is true.
func (w *workers) until(what string, done func() bool) {
	w.Helper()
	w.await(what, func() bool { w.poll(); return done() })
}

// pods returns those that are not terminating.
func (w *workers) pods() map[string]*corev1.Pod {
	w.Helper()
	var list corev1.PodList
	require.NoError(w, w.cluster.Client.List(w.Context(), &list, client.InNamespace(w.namespace)))
	pods := map[string]*corev1.Pod{}
	for i := range list.Items {
		if pod := &list.Items[i]; pod.DeletionTimestamp == nil {
			pods[pod.Name] = pod
		}
	}
	return pods
}

func (w *workers) names() []string { return slices.Sorted(maps.Keys(w.pods())) }

// marked names the pods with a trace of a mark.
func (w *workers) marked() []string {
	var names []string
	for name, pod := range w.pods() {
		if _, found := pod.Annotations[previousCost]; found || strings.HasPrefix(pod.Annotations[corev1.PodDeletionCost], "-") {
			names = append(names, name)
		}
	}
	return names
}

// runPods waits for the workload's pods and makes them Ready.
func (w *workers) runPods() {
	w.Helper()
	w.await("the pods", func() bool {
		pods := w.pods()
		for _, pod := range pods {
			if pod.Status.Phase == corev1.PodPending {
				w.setReady(pod, corev1.ConditionTrue)
			}
		}
		return len(pods) == int(w.replicas())
	})
	w.awaitReady(w.replicas())
}

// awaitReady waits until the workload's controller and the reconciler's watch have seen the pods' readiness.
func (w *workers) awaitReady(count int32) {
	w.Helper()
	w.await("the pods to be Ready", func() bool {
		ready := slices.DeleteFunc(w.watched(), func(p scaling.Pod) bool { return !p.Ready })
		return w.workload().Ready == count && len(ready) == int(count)
	})
}

// watched returns the pods as the reconciler's watch has them, or none if it is not ready.
func (w *workers) watched() []scaling.Pod {
	pods, _ := w.operator.options.Pods.Pods(w.operator.ctx, w.key(), kubepods.Query{Selector: labels.Everything()})
	return pods
}

func (w *workers) setReady(pod *corev1.Pod, ready corev1.ConditionStatus) {
	w.Helper()
	before := pod.DeepCopy()
	pod.Status = builders.RunningStatus(ready)
	require.NoError(w, w.cluster.Client.Status().Patch(w.Context(), pod, client.MergeFrom(before)))
}

func (w *workers) setCost(pod *corev1.Pod, cost string) {
	w.Helper()
	patch := `{"metadata": {"annotations": {"` + corev1.PodDeletionCost + `": "` + cost + `"}}}`
	require.NoError(w, w.cluster.Client.Patch(w.Context(), pod, client.RawPatch(types.MergePatchType, []byte(patch))))
}

func (w *workers) workload() *workload.Workload {
	w.Helper()
	found, err := workload.Get(w.Context(), w.cluster.Client, w.kind, w.key())
	require.NoError(w, err)
	return found
}

func (w *workers) replicas() int32 { return w.workload().Replicas }

func (w *workers) autoScaler() *v1alpha1.AutoScaler {
	w.Helper()
	var a v1alpha1.AutoScaler
	require.NoError(w, w.cluster.Client.Get(w.Context(), w.key(), &a))
	return &a
}

func (w *workers) edit(change func(*v1alpha1.AutoScalerSpec)) {
	w.Helper()
	a := w.autoScaler()
	change(&a.Spec)
	require.NoError(w, w.cluster.Client.Update(w.Context(), a))
}

// shrinkTo evaluates until the workload has this many pods, and checks that the busy ones are among them.
func (w *workers) shrinkTo(pods int) {
	w.Helper()
	w.until("the scale-down", func() bool { return int(w.replicas()) == pods && len(w.pods()) == pods })
	require.Subset(w, w.names(), w.busy, "a busy pod was removed")
}

// waiting evaluates until the scale-down waits, and returns the message of the condition.
func (w *workers) waiting() string {
	w.Helper()
	var message string
	w.until("the wait for busy pods", func() bool {
		a := w.autoScaler()
		for _, c := range a.Status.Conditions {
			if c.Reason == scaling.RuleWaitingForBusyPods {
				message = c.Message
			}
		}
		return message != "" && a.Status.Busy.Deadline != nil
	})
	return message
}

// reported evaluates until the workload has this many pods. It checks that each busy pod that went is counted
// under the reason and named in an event, and returns those events.
func (w *workers) reported(reason string, pods int) string {
	w.Helper()
	w.until("the scale-down", func() bool { return len(w.pods()) == pods && len(w.watched()) == pods })
	w.poll()
	remaining := w.names()
	removed := slices.DeleteFunc(slices.Clone(w.busy), func(name string) bool { return slices.Contains(remaining, name) })
	require.NotEmpty(w, removed, "no busy pod was removed")
	counts := w.removedBusyPods()
	maps.DeleteFunc(counts, func(_ string, count float64) bool { return count == 0 })
	require.Equal(w, map[string]float64{reason: float64(len(removed))}, counts)
	events := strings.Join(w.events.take("BusyPodRemoved"), "\n")
	for _, name := range removed {
		require.Contains(w, events, name)
	}
	return events
}

// removedBusyPods returns the counter by its reason.
func (w *workers) removedBusyPods() map[string]float64 {
	w.Helper()
	registry := promclient.NewRegistry()
	require.NoError(w, registry.Register(w.operator.Telemetry))
	families, err := registry.Gather()
	require.NoError(w, err)
	counts := map[string]float64{}
	for _, family := range families {
		if family.GetName() != "autoscale_busy_pods_removed_total" {
			continue
		}
		for _, m := range family.GetMetric() {
			counts[m.GetLabel()[0].GetValue()] = m.GetCounter().GetValue()
		}
	}
	return counts
}
