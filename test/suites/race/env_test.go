//go:build integration

package race

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolswatch "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/apiproxy"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/kinds"
	"example.com/platform/autoscale-operator/test/env/process"
	"example.com/platform/autoscale-operator/test/env/webhookservice"
)

const (
	// profileName is the MetricProfile of all AutoScalers here.
	profileName = "race"
	// demand is the metric value. A targetPerReplica of demand/(n-½) yields n replicas.
	demand = 1000
	// minKillInterval leaves time for a killed leader's lease (25 s) to expire, for its writes to end
	// (30 s), and for the next leader to make progress.
	minKillInterval = 70 * time.Second
	// Beyond the first kills, there is at most one per roundsPerKill. Otherwise a long run would be without a
	// working leader four fifths of the time, and take hours.
	firstKills, roundsPerKill = 6, 100
)

// testEnv is one control plane with two operators, each behind a proxy.
type testEnv struct {
	*testing.T
	seed         uint64
	client       client.WithWatch // the administrator's, for setup and for watching
	deployer     client.Client    // a service account's, for the rounds
	rejections   *env.Rejections
	controlPlane *env.Env
	recorder     *recorder
	faults       *faults
	webhooks     *webhookservice.Service
	operators    [2]*env.OperatorPod

	// mu guards the budget of kills.
	mu     sync.Mutex
	killed time.Time
	rounds int

	// count records the outcome of a client request.
	count func(outcome)
}

func startTestEnv(t *testing.T, seed uint64) *testEnv {
	t.Helper()
	cp := env.New(t, env.Own(), env.Webhooks(), env.Guard(), env.TargetKinds(), env.SmallLimits())
	w := &testEnv{T: t, seed: seed, controlPlane: cp, recorder: newRecorder(), faults: newFaults(seed)}
	var err error
	w.client, err = client.NewWithWatch(unlimited(cp.Config), client.Options{Scheme: env.Scheme})
	require.NoError(t, err)
	deployer := unlimited(cp.ServiceAccount(t, "deployer").Config)
	w.rejections = env.CountRejections(deployer)
	w.deployer, err = client.New(deployer, client.Options{Scheme: env.Scheme})
	require.NoError(t, err)
	w.watchAll()
	w.startStatefulSetController()

	metrics := fixture.NewMetricServer(t)
	metrics.Value(demand)
	config := "endpoints: [{name: main, url: '" + metrics.URL() + "'}]\n" + kinds.Config
	w.startOperators(config)
	// Retry, because fault injection is already active and may drop the admission response.
	require.Eventually(t, func() bool {
		err := w.client.Create(t.Context(), builders.MakeMetricProfile(profileName).TargetKinds(v1alpha1.AllKinds).Obj())
		return err == nil || apierrors.IsAlreadyExists(err)
	}, 30*time.Second, 100*time.Millisecond, "the MetricProfile is admitted")
	w.awaitAdmission()
	return w
}

// startStatefulSetController runs no other controller, because that of the HPAs would write scales too.
func (w *testEnv) startStatefulSetController() {
	w.Helper()
	tools, err := binaries.Build(w.Context(), os.Stderr, binaries.Controllers)
	require.NoError(w, err)
	controller, err := process.Start(w.Context(), process.Spec{
		Name: "controllers", Path: tools.Path(binaries.Controllers), Dir: w.TempDir(),
		Args: []string{"--kubeconfig=" + w.controlPlane.Kubeconfig(), "--only=statefulset"},
	})
	require.NoError(w, err)
	w.Cleanup(func() { require.NoError(w, controller.Stop()) })
}

func unlimited(config *rest.Config) *rest.Config {
	config = rest.CopyConfig(config)
	config.QPS = -1
	config.WarningHandlerWithContext = rest.NoWarnings{}
	return config
}

func (w *testEnv) startOperators(config string) {
	w.Helper()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.webhooks = w.controlPlane.StartWebhookService(w, w.faults.losesAdmissionResponse)
	upstream := apiproxy.New(w, w.controlPlane.OperatorKubeconfig)
	for i := range w.operators {
		kubeconfig := upstream.Start(w, &proxy{operator: i, recorder: w.recorder, faults: w.faults, upstream: upstream, kill: func() bool { return w.kill(i) }})
		w.operators[i] = w.controlPlane.StartOperatorPod(w.Context(), w, w.webhooks, env.OperatorOptions{Config: config, Kubeconfig: kubeconfig})
		w.Cleanup(func() { w.saveLogs(i) })
	}
}

func (w *testEnv) countRound() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.rounds++
}

// kill kills an operator, unless either one is not ready or the last kill was too recent.
func (w *testEnv) kill(operator int) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	victim, other := w.operators[operator], w.operators[1-operator]
	if !other.Running() || time.Since(w.killed) < minKillInterval {
		return false
	}
	if victim.History().Kills+other.History().Kills >= firstKills+w.rounds/roundsPerKill || !victim.Kill(0) {
		return false
	}
	w.killed = time.Now()
	return true
}

// saveLogs copies an operator's logs to outputDir if the test has failed or the operator has exited on its own.
func (w *testEnv) saveLogs(operator int) {
	history := w.operators[operator].History()
	if !w.Failed() && history.Exits == 0 {
		return
	}
	for i, path := range history.Logs {
		log, err := os.ReadFile(path)
		if err == nil {
			err = os.WriteFile(filepath.Join(outputDir(w.T), fmt.Sprintf("manager-%d-%d.log", operator, i+1)), log, 0o600)
		}
		if err != nil {
			w.Logf("saving the log of operator %d: %v", operator, err)
		}
	}
}

// outputDir returns the directory for the histories and logs of a failed run.
func outputDir(t *testing.T) string {
	t.Helper()
	root, err := binaries.CheckoutRoot()
	require.NoError(t, err)
	dir := filepath.Join(root, "bin", "race")
	require.NoError(t, os.MkdirAll(dir, 0o750))
	return dir
}

// awaitAdmission waits until the API server calls the webhooks.
func (w *testEnv) awaitAdmission() {
	w.Helper()
	probe := builders.MakeAutoScaler(metav1.NamespaceDefault, "probe").Bounds(1, v1alpha1.MaxReplicasCeiling).Metric("load", "missing", "1").Obj()
	require.Eventually(w, func() bool {
		return apierrors.IsInvalid(w.client.Create(w.Context(), probe.DeepCopy(), client.DryRunAll))
	}, 30*time.Second, 100*time.Millisecond, "the webhooks did not become active")
}

func (w *testEnv) watchAll() {
	w.Helper()
	w.startWatch(&v1alpha1.ScaleBindingList{}, func(obj runtime.Object, deleted bool) {
		w.recorder.observeBinding(obj.(*v1alpha1.ScaleBinding), deleted)
	})
	w.startWatch(&v1alpha1.AutoScalerList{}, func(obj runtime.Object, deleted bool) {
		w.recorder.observeAutoScaler(obj.(*v1alpha1.AutoScaler), deleted)
	})
	w.startWatch(&appsv1.DeploymentList{}, func(obj runtime.Object, deleted bool) {
		d := obj.(*appsv1.Deployment)
		w.recorder.observeWorkload(deployments, d, *d.Spec.Replicas, deleted)
	})
	w.startWatch(&appsv1.StatefulSetList{}, func(obj runtime.Object, deleted bool) {
		s := obj.(*appsv1.StatefulSet)
		w.recorder.observeWorkload(statefulSets, s, *s.Spec.Replicas, deleted)
	})
}

// startWatch passes every event of a kind to handle, without gaps.
func (w *testEnv) startWatch(kind client.ObjectList, handle func(obj runtime.Object, deleted bool)) {
	w.Helper()
	require.NoError(w, w.client.List(w.Context(), kind))
	watcher, err := toolswatch.NewRetryWatcherWithContext(w.Context(), kind.GetResourceVersion(), watchKind{w.client, kind})
	require.NoError(w, err)
	var following sync.WaitGroup
	following.Go(func() {
		for event := range watcher.ResultChan() {
			switch event.Type {
			case watch.Added, watch.Modified, watch.Deleted:
				handle(event.Object, event.Type == watch.Deleted)
			case watch.Error:
				if w.Context().Err() == nil {
					w.Errorf("watch failed: %v", apierrors.FromObject(event.Object))
				}
			case watch.Bookmark:
			}
		}
	})
	w.Cleanup(func() {
		watcher.Stop()
		following.Wait()
	})
}

type watchKind struct {
	client client.WithWatch
	kind   client.ObjectList
}

func (k watchKind) WatchWithContext(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	return k.client.Watch(ctx, k.kind.DeepCopyObject().(client.ObjectList), &client.ListOptions{Raw: &options})
}

// random returns a deterministic random source for one round.
func (w *testEnv) random(scenario string, number int) *rand.Rand {
	return newRand(w.seed, fmt.Sprintf("%s %d", scenario, number))
}
