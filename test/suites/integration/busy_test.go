//go:build integration

//nolint:thelper // the methods are the bodies of subtests, so failures belong to their lines
package integration

import (
	"cmp"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	externalv1beta1 "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"
	metricsv1beta1 "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/install"
	"example.com/platform/autoscale-operator/test/env/kinds"
	"example.com/platform/autoscale-operator/test/env/list"
	"example.com/platform/autoscale-operator/test/env/metricsapi"
)

const (
	defaultBusyWait = v1alpha1.DefaultMaxBusyWaitSeconds * time.Second
	// randomWorkloads share the scale-downs that BUSY_SCALE_DOWNS asks for. CI runs only the first.
	randomWorkloads = 4
)

// TestBusyPods scales workloads down under Kubernetes' own controllers, which pick the pods that go.
func TestBusyPods(t *testing.T) {
	scaleDowns, err := strconv.Atoi(cmp.Or(os.Getenv("BUSY_SCALE_DOWNS"), "12"))
	require.NoError(t, err)
	c := &busyCluster{Env: env.New(t, env.Own(), env.Controllers(), env.NoAuditLog())}
	c.installation, err = install.Apply(t.Context(), c.Config, install.Options{Dir: t.TempDir(), Values: chart.Set(
		"config.markPods=true,config.metricsAPIs.external=true,config.targetKinds[0].apiVersion=apps/v1,config.targetKinds[0].kind=StatefulSet")})
	require.NoError(t, err)

	cases := map[string]func(*testing.T){
		"the operator can change nothing else in a pod": c.testAdmissionPolicy,
		"a StatefulSet waits for its highest ordinal":   c.testStatefulSet,
		"a pod that is unready while busy is awaited":   c.testUnreadyWhileBusy,
		"a paused rollout waits, then spares":           c.testPausedRollout,
		"a missing right is reported":                   c.testMissingRight,
		"a hanging webhook delays no scale-up":          c.testHangingWebhook,
		"an overwritten mark is set again":              c.testOverwrittenOnce,
		"a tool that overwrites every mark wins":        c.testOverwrittenAlways,
		"a mark is overwritten at the last moment":      c.testOverwrittenLast,
		"a busy pod turns unready at the last moment":   c.testUnreadyLast,
		"a lowered maximum ends the wait":               c.testLoweredMaximum,
		"a write without a response is reported":        c.testLostResponse,
		"a pod that takes a job loses its mark":         c.testJobAfterMark,
		"the wait survives a restart, and ends":         c.testWait,
		"a busy last pod stays, unless it is stopped":   c.testZero,
		"a dry run and a pause patch nothing":           c.testDryRun,
		"the manual's example keeps steady workers":     c.testManual,
		"a rollout whose pods do not start holds":       c.testFailingRollout(workload.Deployment, newVersion),
		"a rollout whose pods are rejected holds":       c.testFailingRollout(workload.Deployment, `{"spec": {"template": {"spec": {"priorityClassName": "missing"}}}}`),
		"an undo makes an old revision the newest":      c.testUndoneRollout,
		"a StatefulSet's failing rollout holds":         c.testFailingRollout(kinds.StatefulSet, newVersion),
		"a bare pod is no rollout":                      c.testBarePod,
		"an ordered StatefulSet goes one by one":        c.testOrderedStatefulSet,
		"a job lost after the deadline is reported":     c.testJobAfterDeadline,
		"one deadline covers all steps":                 c.testSteps,
		"a reset of the wait survives a restart":        c.testResetWait,
		"the loss of a busy pod holds the count":        c.testHoldAfterLoss,
		"either of two metrics makes a pod busy":        c.testTwoMetrics,
		"a job is spared after an empty response":       c.testUnseenJob((*fixture.Answer).Empty),
		"a job is spared after a failed query":          c.testUnseenJob(failWithError),
		"without marks, the deadline spares jobs":       c.testWithoutMarks,
		"without marks, a rollout has no deadline":      c.testRolloutWithoutMarks,
	}
	seeds := uint64(1)
	afterKill := []string{theLoadStays}
	if list.Release {
		seeds = randomWorkloads
		afterKill = append(afterKill, theLoadReturns, theAutoScalerGoes, theThresholdGoes)
	}
	for seed := range seeds {
		cases[fmt.Sprint("random scale-downs with seed ", seed)] = func(t *testing.T) { c.testRandom(t, seed, scaleDowns/randomWorkloads) }
	}
	// A scale-down by two pods has four writes: two marks, the count and the status.
	for writes := range int32(4) {
		for _, next := range afterKill {
			if writes == 1 || next == theLoadStays || next == theLoadReturns {
				cases[fmt.Sprintf("killed after %d writes, and %s", writes+1, next)] = func(t *testing.T) { c.testKilled(t, writes+1, next) }
			}
		}
	}
	// The cases mostly wait, so t.Parallel with its limit of one test per core would be too slow.
	var running sync.WaitGroup
	for name, run := range cases {
		running.Go(func() { t.Run(name, run) })
	}
	running.Wait()
	t.Run("the operator's program spares a job by its CPU, but not one that waits for input, across a change of leader", c.testProgram)
}

func (c *busyCluster) testRandom(t *testing.T, seed uint64, rounds int) {
	random := rand.New(rand.NewPCG(seed, 39))
	w := c.start(t, workload.Deployment, 3)
	for range rounds {
		w.needed, w.busy = min(w.replicas()+2+random.Int32N(3), 10), nil
		w.until("the scale-up", func() bool { return w.replicas() == w.needed })
		w.runPods()
		names := w.names()
		random.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
		w.busy = names[:1+random.IntN(len(names)-1)]
		w.patches.Store(0)
		w.poll()
		require.Zero(t, w.patches.Load(), "in a steady state")

		w.needed = 1 + random.Int32N(w.needed-1)
		remaining := max(int(w.needed), len(w.busy))
		w.shrinkTo(remaining)
		w.poll()
		require.EqualValues(t, len(names)-remaining, w.patches.Load(), "one patch for each removed pod")
		require.Empty(t, w.marked())
	}
	assert.Empty(t, w.events.take("BusyPodRemoved", "MarkingFailed"))
}

// make test-apiserver selects this case by its name, and runs it on the oldest supported Kubernetes.
func (c *busyCluster) testAdmissionPolicy(t *testing.T) {
	w := c.start(t, workload.Deployment, 1)
	pod := w.pods()[w.names()[0]]
	operator, err := client.New(c.installation.Config, client.Options{Scheme: env.Scheme})
	require.NoError(t, err)
	patch := func(as client.Client, body string) error {
		return as.Patch(t.Context(), pod.DeepCopy(), client.RawPatch(types.StrategicMergePatchType, []byte(body)), client.DryRunAll)
	}
	const image = `{"spec": {"containers": [{"name": "main", "image": "example.com/other"}]}}`
	w.await("the policy to take effect", func() bool { return patch(operator, image) != nil })

	// The policy must also hold for a pod that has no annotations before or after the patch.
	const mark = `{"metadata": {"annotations": {"` + corev1.PodDeletionCost + `": "-1", "` + previousCost + `": "none"}}}`
	const restore = `{"metadata": {"annotations": {"` + corev1.PodDeletionCost + `": null, "` + previousCost + `": null}}}`
	for _, body := range []string{mark, restore} {
		require.NoError(t, operator.Patch(t.Context(), pod.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(body))))
	}
	require.Empty(t, w.pods()[pod.Name].Annotations)
	require.ErrorContains(t, patch(operator, `{"metadata": {"annotations": {"new": "a"}}}`), "may change only a pod's deletion cost")

	require.NoError(t, c.Client.Patch(t.Context(), pod, client.RawPatch(types.MergePatchType, []byte(`{"metadata": {"annotations": {"team": "a"}}}`))))
	for _, body := range []string{
		image,
		`{"spec": {"activeDeadlineSeconds": 1}}`,
		`{"metadata": {"labels": {"app": "other"}}}`,
		`{"metadata": {"finalizers": ["example.com/stay"]}}`,
		`{"metadata": {"ownerReferences": null}}`,
		`{"metadata": {"annotations": {"new": "a"}}}`,
		`{"metadata": {"annotations": {"team": "b"}}}`,
		`{"metadata": {"annotations": {"team": null}}}`,
	} {
		assert.ErrorContains(t, patch(operator, body), "may change only a pod's deletion cost", body)
		assert.NoError(t, patch(c.Client, body), "others are not limited: %s", body)
	}
	assert.NoError(t, patch(operator, mark))
}

func (c *busyCluster) testStatefulSet(t *testing.T) {
	w := c.start(t, kinds.StatefulSet, 5)
	w.needed, w.busy = 1, []string{"web-0", "web-2"}
	w.shrinkTo(3)
	assert.Contains(t, w.waiting(), "web-0, web-2; a StatefulSet removes its highest ordinals first")
	w.busy = w.busy[:1]
	w.shrinkTo(1)
	assert.Zero(t, w.patches.Load())
}

func (c *busyCluster) testUnreadyWhileBusy(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	w.busy = w.names()[:1]
	pod := w.pods()[w.busy[0]]
	w.setReady(pod, corev1.ConditionFalse)
	w.awaitReady(2)
	w.needed = 1
	assert.Contains(t, w.waiting(), pod.Name)
	assert.EqualValues(t, 3, w.replicas())
	w.setReady(pod, corev1.ConditionTrue)
	w.shrinkTo(1)
}

func (c *busyCluster) testMissingRight(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	name := metav1.ObjectMeta{Namespace: w.namespace, Name: "pod-reader"}
	require.NoError(t, c.Client.Create(t.Context(), &rbacv1.Role{
		ObjectMeta: name, Rules: []rbacv1.PolicyRule{{APIGroups: []string{""}, Resources: []string{"pods"}, Verbs: []string{"list", "watch"}}},
	}))
	require.NoError(t, c.Client.Create(t.Context(), &rbacv1.RoleBinding{
		ObjectMeta: name, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: name.Name}, Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: name.Name}},
	}))
	w.podAccount = c.UserConfig(name.Name)
	w.restart()
	w.awaitReady(3)
	w.needed, w.busy = 1, w.names()[:1]
	assert.Contains(t, w.waitingForMarks(), `cannot patch resource "pods"`)
	assert.Len(t, w.events.take("MarkingFailed"), 1)

	w.clock.skip(defaultBusyWait)
	patches := w.patches.Load()
	w.until("the next attempt", func() bool { return w.patches.Load() > patches })
	w.waitingForMarks()
	require.EqualValues(t, 3, w.replicas())
	w.busy = nil
	w.shrinkTo(1)
}

func (c *busyCluster) testHangingWebhook(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	var hangs atomic.Bool
	var calls atomic.Int32
	server := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		calls.Add(1)
		if hangs.Load() {
			<-r.Context().Done()
		}
	}))
	t.Cleanup(server.Close)
	require.NoError(t, c.Client.Create(t.Context(), &admissionv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: w.namespace},
		Webhooks: []admissionv1.ValidatingWebhook{{
			Name: "pods.example.com", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(admissionv1.SideEffectClassNone),
			FailurePolicy: new(admissionv1.Ignore), TimeoutSeconds: new(int32(30)),
			ClientConfig: admissionv1.WebhookClientConfig{
				URL: &server.URL, CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: w.namespace}},
			Rules: []admissionv1.RuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Update},
				Rule:       admissionv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"}},
			}},
		}},
	}))
	w.busy = w.names()[:1]
	w.await("the webhook to take effect", func() bool { w.setCost(w.pods()[w.busy[0]], "1"); return calls.Load() > 0 })
	hangs.Store(true)
	calls.Store(0)

	w.needed = 1
	w.until("a patch to hang", func() bool { return calls.Load() > 0 })
	w.needed = 4
	w.poll()
	require.EqualValues(t, 4, w.replicas(), "a single evaluation scales up")
	w.runPods()

	w.needed = 1
	assert.Contains(t, w.waitingForMarks(), "check the admission webhooks on pods")
	assert.EqualValues(t, 4, w.replicas())
	hangs.Store(false)
	w.clock.skip(time.Minute)
	w.shrinkTo(1)
}

// overwriteMarks gives each marked pod a high cost, as another tool might, and reports whether there was one.
func (w *workers) overwriteMarks() (found bool) {
	for _, pod := range w.pods() {
		if _, isOurs := pod.Annotations[previousCost]; isOurs && pod.Annotations[corev1.PodDeletionCost] != "7" {
			w.setCost(pod, "7")
			found = true
		}
	}
	return found
}

func (c *busyCluster) testOverwrittenOnce(t *testing.T) {
	w := c.start(t, workload.Deployment, 4)
	w.needed, w.busy = 1, w.names()[:1]
	w.poll()
	w.await("a mark", w.overwriteMarks)
	w.shrinkTo(1)
}

func (c *busyCluster) testOverwrittenAlways(t *testing.T) {
	w := c.start(t, workload.Deployment, 2)
	w.needed, w.busy = 1, w.names()[:1]
	w.betweenPolls = func() { w.overwriteMarks() }
	assert.Contains(t, w.waitingForMarks(), "the marks do not last")
	w.until("the marks to go", func() bool { return len(w.marked()) == 0 })
	require.Len(t, w.names(), 2)
	assert.Equal(t, "7", w.pods()[w.names()[1]].Annotations[corev1.PodDeletionCost], "the other tool's cost stays")
}

// atTheLastMoment changes pods after the reconciler's last check, and sends its write of the count once the
// ReplicaSet controller has seen the change. That controller has one watch for all pods, so it has seen the
// change when it reports a later one to a pod of another workload.
func (w *workers) atTheLastMoment(change func()) {
	witness := w.cluster.start(w.T, workload.Deployment, 1)
	w.aroundScale = func(send func() (*http.Response, error)) (*http.Response, error) {
		w.aroundScale = nil
		change()
		witness.setReady(witness.pods()[witness.names()[0]], corev1.ConditionFalse)
		witness.awaitReady(0)
		return send()
	}
}

func (c *busyCluster) testOverwrittenLast(t *testing.T) {
	w := c.start(t, workload.Deployment, 4)
	w.atTheLastMoment(func() { require.True(t, w.overwriteMarks()) })
	w.needed, w.busy = 1, w.names()[:1]
	assert.Contains(t, w.reported("OrderNotFollowed", 1), "another tool may have changed a deletion cost")
	w.until("the mark to go", func() bool { return len(w.marked()) == 0 })
	assert.Equal(t, map[string]string{corev1.PodDeletionCost: "7"}, w.pods()[w.names()[0]].Annotations, "the other tool's cost stays")
}

// The unready pod changes the Deployment's status, so the API server rejects the write as stale.
func (c *busyCluster) testUnreadyLast(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	w.atTheLastMoment(func() {
		w.setReady(w.pods()[w.busy[0]], corev1.ConditionFalse)
		w.awaitReady(2)
	})
	w.needed, w.busy = 1, w.names()[:1]
	assert.Contains(t, w.waiting(), w.busy[0])
	w.until("the marks to go", func() bool { return len(w.marked()) == 0 })
	assert.Len(t, w.names(), 3)
	assert.Empty(t, w.events.take("BusyPodRemoved"))
}

func (c *busyCluster) testLoweredMaximum(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	w.busy = w.names()
	w.edit(func(s *v1alpha1.AutoScalerSpec) { s.MaxReplicas = 2 })
	w.waiting()
	require.EqualValues(t, 3, w.replicas())
	w.clock.skip(defaultBusyWait)
	assert.Contains(t, w.reported("MaxReplicasLowered", 2), "the count had been above maxReplicas")
}

func (c *busyCluster) testLostResponse(t *testing.T) {
	w := c.start(t, workload.Deployment, 2)
	w.needed, w.busy = 1, w.names()
	w.waiting()
	w.clock.skip(defaultBusyWait)
	errLost := errors.New("the response was lost")
	w.aroundScale = func(send func() (*http.Response, error)) (*http.Response, error) {
		response, err := send()
		require.NoError(t, err)
		require.NoError(t, response.Body.Close())
		return nil, errLost
	}
	w.await("the write", func() bool {
		_, err := w.operator.Reconcile(w.operator.ctx, ctrl.Request{NamespacedName: w.key()})
		return errors.Is(err, errLost)
	})
	assert.Contains(t, w.reported("WaitExpired", 1), "it had waited for maxBusyWaitSeconds")
}

func (c *busyCluster) testJobAfterMark(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	for _, pod := range w.pods() {
		w.setCost(pod, "5")
	}
	w.needed, w.busy = 2, w.names()[:1]
	w.until("the mark", func() bool { return len(w.marked()) == 1 })
	w.busy = append(w.busy, w.marked()...)
	w.shrinkTo(2)
	for _, pod := range w.pods() {
		assert.Equal(t, map[string]string{corev1.PodDeletionCost: "5"}, pod.Annotations)
	}
}

func (c *busyCluster) testWait(t *testing.T) {
	w := c.start(t, workload.Deployment, 3)
	w.needed, w.busy = 1, w.names()
	message := w.waiting()
	busy := w.autoScaler().Status.Busy
	assert.Equal(t, w.busy, busy.Names)
	assert.Equal(t, defaultBusyWait, busy.Deadline.Sub(busy.WaitingSince.Time))
	assert.Contains(t, message, busy.Deadline.UTC().Format(time.RFC3339))

	for range 3 {
		w.clock.skip(6 * time.Minute)
		w.poll()
	}
	w.restart()
	w.awaitReady(3)
	w.poll()
	w.clock.skip(busy.Deadline.Sub(w.clock.Now()) - time.Minute)
	w.poll()
	require.EqualValues(t, 3, w.replicas())
	assert.Zero(t, w.patches.Load(), "while it waits")

	w.clock.skip(busy.Deadline.Sub(w.clock.Now()) + time.Second)
	assert.Contains(t, w.reported("WaitExpired", 1), "it had waited for maxBusyWaitSeconds")
}

func (c *busyCluster) testZero(t *testing.T) {
	w := c.start(t, workload.Deployment, 2)
	w.edit(func(s *v1alpha1.AutoScalerSpec) { s.MinReplicas, s.Metrics[0].ActivationThreshold = 0, "0" })
	w.needed, w.busy = 0, w.names()[:1]
	w.shrinkTo(1)
	w.waiting()
	w.busy = nil
	w.shrinkTo(0)

	w.needed = 2
	w.until("the wake", func() bool { return w.replicas() == 2 })
	w.runPods()
	w.needed, w.busy = 0, w.names()
	w.waiting()
	stop := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"replicas": 0}}`))
	require.NoError(t, c.Client.SubResource("scale").Patch(t.Context(), w.workload().Object, stop))
	w.until("the stop", func() bool { return len(w.pods()) == 0 && w.autoScaler().Status.Busy == nil })
	assert.Zero(t, w.replicas())
}

func (c *busyCluster) testDryRun(t *testing.T) {
	w := c.start(t, workload.Deployment, 4)
	w.needed, w.busy = 1, w.names()[:2]
	w.edit(func(s *v1alpha1.AutoScalerSpec) { s.Paused = true })
	w.poll()
	w.clock.skip(2 * defaultBusyWait)
	w.edit(func(s *v1alpha1.AutoScalerSpec) { s.Paused, s.DryRun = false, true })
	w.until("the simulated scale-down", func() bool { return w.autoScaler().Status.Shadow != nil })
	assert.EqualValues(t, 2, w.autoScaler().Status.Shadow.Replicas)
	assert.Zero(t, w.patches.Load())
	assert.EqualValues(t, 4, w.replicas())
}

// What happens while the operator is down.
const (
	theLoadStays      = "the load stays"
	theLoadReturns    = "the load returns"
	theAutoScalerGoes = "the AutoScaler goes"
	theThresholdGoes  = "the threshold goes"
)

func (c *busyCluster) testKilled(t *testing.T, writes int32, next string) {
	w := c.start(t, workload.Deployment, 4)
	w.needed, w.busy = 2, w.names()[:2]
	w.operator.writesLeft.Store(writes)
	w.await("the kill", func() bool {
		if w.operator.ctx.Err() == nil {
			w.poll()
		}
		return w.operator.ctx.Err() != nil
	})
	if w.replicas() == 4 {
		require.Len(t, w.marked(), int(writes))
	}
	switch next {
	case theLoadReturns:
		w.needed = 4
	case theAutoScalerGoes:
		w.needed = 4
		require.NoError(t, c.Client.Delete(t.Context(), w.autoScaler()))
	case theThresholdGoes:
		w.needed = 4
		w.edit(func(s *v1alpha1.AutoScalerSpec) { s.Metrics = s.Metrics[:1] })
	}
	w.restart()
	w.shrinkTo(int(w.needed))
	w.until("the marks to go", func() bool { return len(w.marked()) == 0 })
}

// cpuOfPods serves a queue that needs one replica, and the CPU of some pods.
type cpuOfPods struct {
	labels map[string]string
	cpu    map[string]string
}

func (s cpuOfPods) PodMetrics(namespace string) []metricsv1beta1.PodMetrics {
	var all []metricsv1beta1.PodMetrics
	for name, cpu := range s.cpu {
		all = append(all, metricsv1beta1.PodMetrics{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: s.labels}, Timestamp: metav1.Now(), Window: metav1.Duration{Duration: 15 * time.Second},
			Containers: []metricsv1beta1.ContainerMetrics{{Name: "main", Usage: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu)}}},
		})
	}
	return all
}

func (cpuOfPods) ExternalMetrics(_, name string) []externalv1beta1.ExternalMetricValue {
	return []externalv1beta1.ExternalMetricValue{{MetricName: name, Timestamp: metav1.Now(), Value: resource.MustParse("1")}}
}

func (c *busyCluster) testProgram(t *testing.T) {
	w := c.start(t, workload.Deployment, 4)
	names := w.names()
	computing, waitingForInput := []string{names[0], names[3]}, names[1]
	server, err := metricsapi.Start(t.Context(), c.Config, cpuOfPods{
		labels: w.pods()[names[0]].Labels,
		cpu:    map[string]string{computing[0]: "900m", computing[1]: "400m", waitingForInput: "3m", names[2]: "1m"},
	})
	require.NoError(t, err)
	t.Cleanup(server.Close)
	w.edit(func(s *v1alpha1.AutoScalerSpec) {
		s.Metrics = builders.MakeAutoScaler("", "").External("queue", "1").BusyByCPU("200m").Obj().Spec.Metrics
	})
	config, err := os.ReadFile(c.installation.ConfigFile)
	require.NoError(t, err)
	startReplica := func() *env.Replica {
		_, port, err := net.SplitHostPort(env.FreeAddress(t))
		require.NoError(t, err)
		args := []string{"--watch-namespaces=" + w.namespace, "--leader-elect=true", "--webhook-port=" + port}
		return c.StartOperator(t, env.OperatorOptions{Installation: c.installation, Config: string(config), Args: args})
	}
	leader := startReplica()

	w.await("the wait for busy pods", func() bool {
		busy := w.autoScaler().Status.Busy
		return busy != nil && busy.Deadline != nil && slices.Equal(busy.Names, computing) && len(w.pods()) == 2
	})
	assert.Equal(t, computing, w.names())

	startReplica()
	require.NoError(t, leader.Stop())
	w.patch(w.autoScaler(), `{"spec": {"maxBusyWaitSeconds": 1}}`)
	w.await("the next leader to end the wait", func() bool { return len(w.pods()) == 1 })
	assert.Equal(t, computing[:1], w.names(), "the busier pod stays")
}
