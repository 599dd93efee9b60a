//go:build release

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/test/env/binaries"
)

// These names and numbers match manifests/scaledobject.yaml.
const (
	worker        = "worker"
	maxWorkers    = 3
	queuePoll     = 5 * time.Second
	queueCooldown = 20 * time.Second
)

const (
	redisPort    = 6379
	exporterName = "redis-exporter"
	// outageTimeout covers the default maxAgeSeconds and the end of the exporter's pod.
	outageTimeout = v1alpha1.DefaultMaxAgeSeconds*time.Second + timeout
)

// workerScript moves items from the list "jobs" to the list "done". It finishes its item before it ends.
const workerScript = `
trap 'stop=yes' TERM
while [ -z "$stop" ]; do
  item=$(redis-cli -h redis BLPOP jobs 1 | tail -n 1)
  [ -n "$item" ] && sleep 0.5 && redis-cli -h redis RPUSH done "$item"
done`

// queue is a real Redis server with the items that the test has added to it.
type queue struct {
	address string
	added   []string
}

// TestQueueWorker scales the worker of a Redis list from 0 and back, with an AutoScaler that was drafted from a
// ScaledObject.
func TestQueueWorker(t *testing.T) {
	if os.Getenv(kubeconfigEnv) != "" {
		t.Skip("requires the local node: the pods run this machine's Redis")
	}
	for _, program := range []string{"redis-server", "redis-cli", "prometheus-redis-exporter"} {
		_, err := exec.LookPath("/usr/bin/" + program)
		require.NoError(t, err, "apt-get install --no-install-recommends redis-server prometheus-redis-exporter")
	}
	w := newTestEnv(t, fixtures{prometheus: true, report: "queue.md"})
	var q queue
	for _, s := range []struct {
		name string
		run  func(*testEnv)
	}{
		{"Redis runs with its exporter", func(w *testEnv) { q.address = w.startRedis() }},
		{"the draft takes over a worker that KEDA left at 0", (*testEnv).takeOverFromKEDA},
		{"a backlog wakes the workers, and they go when it is drained", func(w *testEnv) { w.expectDrained(&q, 90, maxWorkers) }},
		{"a deploy does not wake them", (*testEnv).deployWhileIdle},
		{"a single item wakes one", func(w *testEnv) { w.expectDrained(&q, 1, 1) }},
		{"an outage of the exporter wakes one", (*testEnv).exporterOutage},
	} {
		if !w.step(s.name, s.run) {
			return
		}
	}
}

// hostDeployment runs a program of this machine in pods. Debian's programs are linked dynamically, so the pods
// mount its libraries too.
func hostDeployment(name string, replicas int32, command ...string) *appsv1.Deployment {
	d := deployment(shop, name, replicas)
	d.Spec.Template.Annotations = nil
	pod, container := &d.Spec.Template.Spec, &d.Spec.Template.Spec.Containers[0]
	container.Command, container.Ports, container.ReadinessProbe = command, nil, nil
	for _, folder := range []string{"usr", "lib", "lib64"} {
		path := "/" + folder
		if _, err := os.Stat(path); err != nil {
			continue // only some architectures have lib64
		}
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: folder, VolumeSource: corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: path}}})
		container.VolumeMounts = append(container.VolumeMounts, corev1.VolumeMount{Name: folder, MountPath: path, ReadOnly: true})
	}
	return d
}

// startRedis returns the address of Redis once Prometheus has the length of its empty list.
func (w *testEnv) startRedis() string {
	redis := &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: shop, Name: "redis"},
		Spec: corev1.ServiceSpec{
			Selector: map[string]string{"app": "redis"},
			Ports:    []corev1.ServicePort{{Port: redisPort, TargetPort: intstr.FromInt32(redisPort)}},
		},
	}
	exporter := hostDeployment(exporterName, 1, "prometheus-redis-exporter", "--redis.addr=redis://redis", "--check-single-keys=jobs")
	exporter.Spec.Template.Annotations = map[string]string{"prometheus.io/scrape": "true"}
	exporter.Spec.Template.Spec.Containers[0].Ports = []corev1.ContainerPort{{ContainerPort: 9121}}
	w.create(redis, exporter, hostDeployment("redis", 1, "redis-server", "--save", "", "--protected-mode", "no"))
	w.eventually("the exporter to report the empty list", timeout, func(ctx context.Context) error {
		_, err := w.queryPrometheus(ctx, `redis_key_size{key="jobs"} == 0`)
		return err
	})
	return redis.Spec.ClusterIP
}

func workerDeployment(replicas int32) *appsv1.Deployment {
	return hostDeployment(worker, replicas, "bash", "-c", workerScript)
}

// takeOverFromKEDA follows docs/tasks/handover.md. It changes nothing in the draft but dryRun.
func (w *testEnv) takeOverFromKEDA() {
	w.mustUpgrade(w.chart(), release, systemNamespace, "--set=certificates.mode=generated")
	w.create(workerDeployment(0))
	draft := w.draft("--filename=" + filepath.Join(w.root, "test", "suites", "e2e", "manifests", "scaledobject.yaml"))
	require.Contains(w, draft, "dryRun: true")
	w.applyDraft(draft)
	w.waitForCondition(shop, worker, v1alpha1.ConditionMetricsAvailable, v1alpha1.ReasonSamplesValid)

	w.applyDraft(strings.Replace(draft, "dryRun: true", "dryRun: false", 1))
	w.waitUntilIdle()
	assert.Empty(w, w.recorder.since(shop, worker, time.Time{}), "the takeover must not wake the worker")
	w.report("```\n%s```", w.must(w.tools.Path(binaries.Kubectl), "--namespace="+shop, "get", "autoscaler", worker))
}

// waitUntilIdle waits until the AutoScaler reports the worker as idle and its last pod is gone.
func (w *testEnv) waitUntilIdle() {
	w.Helper()
	w.waitForCondition(shop, worker, v1alpha1.ConditionReady, v1alpha1.ReasonIdle)
	w.waitForReplicas(shop, worker, 0, timeout)
	w.eventually("the last pod to be gone", timeout, func(ctx context.Context) error {
		pods, err := w.clientset.CoreV1().Pods(shop).List(ctx, metav1.ListOptions{LabelSelector: "app=" + worker})
		if err == nil && len(pods.Items) > 0 {
			err = fmt.Errorf("%d are left", len(pods.Items))
		}
		return err
	})
}

// expectDrained adds items to the list of an idle worker, and expects each to be processed exactly once.
func (w *testEnv) expectDrained(q *queue, items int, workers int32) {
	push := []string{"-h", q.address, "RPUSH", "jobs"}
	for range items {
		q.added = append(q.added, strconv.Itoa(len(q.added)))
		push = append(push, q.added[len(q.added)-1])
	}
	added := time.Now()
	w.must("redis-cli", push...)
	done := func() []string {
		return strings.Fields(w.must("redis-cli", "-h", q.address, "LRANGE", "done", "0", "-1"))
	}
	drained := w.eventually("the list to be drained", 2*timeout, func(context.Context) error {
		if left := len(q.added) - len(done()); left > 0 {
			return fmt.Errorf("%d items are left", left)
		}
		return nil
	})
	w.waitUntilIdle()

	assert.ElementsMatch(w, q.added, done())
	changes := w.recorder.since(shop, worker, added)
	require.Len(w, changes, 2)
	assert.Equal(w, [4]int32{0, workers, workers, 0}, [4]int32{changes[0].from, changes[0].to, changes[1].from, changes[1].to})
	woken, idle := changes[0].seen.Sub(added), changes[1].seen.Sub(added)
	// The second interval is for the scrape, the write and a busy machine. The integration tests check the exact time.
	assert.Less(w, woken, 2*queuePoll)
	assert.Greater(w, idle-woken, queueCooldown)
	w.report("- %d items: 0 → %d replicas after %.1f s, all processed after %.0f s, 0 replicas after %.0f s", items, workers, woken.Seconds(), drained.Seconds(), idle.Seconds())
}

// deployWhileIdle rolls out a manifest that sets the replica count.
func (w *testEnv) deployWhileIdle() {
	since := time.Now()
	next := workerDeployment(2)
	next.Spec.Template.Annotations = map[string]string{"version": "2"}
	require.NoError(w, w.client.Update(w.Context(), next))
	w.consistently("the worker to stay idle", 2*queuePoll, w.hasReplicas(worker, 0))
	assert.Empty(w, w.recorder.since(shop, worker, since))
	assert.Equal(w, "2", next.Spec.Template.Annotations["version"], "the rest of the manifest is applied")
}

func (w *testEnv) exporterOutage() {
	w.kubectl("--namespace="+shop, "scale", "deployment", exporterName, "--replicas=0")
	took := w.waitForReplicas(shop, worker, 1, outageTimeout)
	assert.Greater(w, took, v1alpha1.DefaultMaxAgeSeconds*time.Second-2*queuePoll, "a short outage must not wake the worker")
	w.waitForCondition(shop, worker, v1alpha1.ConditionMetricsAvailable, prometheus.ReasonNoData)
	w.consistently("the worker to stay awake", queueCooldown+queuePoll, w.hasReplicas(worker, 1))

	w.kubectl("--namespace="+shop, "scale", "deployment", exporterName, "--replicas=1")
	w.waitUntilIdle()
	w.report("- without the exporter, a worker was Ready after %.0f s and stayed until the exporter was back", took.Seconds())
}
