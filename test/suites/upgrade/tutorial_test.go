//go:build integration

package upgrade

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	externalv1beta1 "k8s.io/metrics/pkg/apis/external_metrics/v1beta1"
	metricsv1beta1 "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/metricsapi"
	"example.com/platform/autoscale-operator/test/env/script"
)

// TestTutorial provides what the tutorial lists as its requirements, and creates no objects for it: a
// cluster with the metrics API, a registry and a clone.
func TestTutorial(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the test runs the binary from the operator's image, which is for Linux")
	}
	registry := startRegistry(t)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	// The shell is created first, so that it does not inherit the API server's proxy settings.
	shell := script.NewBuilder(t, kubeconfig)
	shell.Env = append(shell.Env, "IMAGE="+registry+"/autoscale-operator", "PROGRAM_LDFLAGS="+staticLinkFlags(t))
	ctx := startEmptyCluster(t, kubeconfig)

	require.NoError(t, shell.Follow(ctx, "../../../docs/getting-started/tutorial.md"))

	t.Run("leaves a cluster in which each rejection of ci-dry-run.md happens", func(t *testing.T) {
		shell.Dir, shell.Log = t.TempDir(), t.Output()
		require.NoError(t, shell.Files("../../../docs/tasks/ci-dry-run.md"))
		require.NoError(t, shell.Follow(ctx, "testdata/server-side-dry-run.md"))
		checkPipeline(t, shell)
	})
	t.Run("leaves a release that the README's helm command can change", func(t *testing.T) {
		shell.Dir, shell.Log = "../../..", t.Output()
		checkKeepHPACounts(t, shell)
	})
}

// helmUpgrade matches an indented command with its continuation lines.
var helmUpgrade = regexp.MustCompile(`(?m)^ {4}helm upgrade (.*\\\n)*.*`)

// checkKeepHPACounts runs the README's helm command, for which the shell must be in the checkout.
func checkKeepHPACounts(t *testing.T, shell *script.Reader) {
	t.Helper()
	readme, err := os.ReadFile(filepath.Join(shell.Dir, "README.md"))
	require.NoError(t, err)
	container := func(field string) string {
		value, err := shell.Type(t.Context(),
			"kubectl -n "+chart.Namespace+" get deployment "+chart.Name+" -o jsonpath='{.spec.template.spec.containers[0]."+field+"}'")
		require.NoError(t, err)
		return value
	}
	const flag = "--keep-hpa-counts=true"
	image := container("image")
	require.NotContains(t, container("args"), flag)

	_, err = shell.Type(t.Context(), string(helmUpgrade.Find(readme)))
	require.NoError(t, err)
	assert.Contains(t, container("args"), flag)
	assert.Equal(t, image, container("image"), "the image that make deploy pushed stays")
}

// staticLinkFlags link a binary that can run in an image without libraries.
func staticLinkFlags(t *testing.T) string {
	t.Helper()
	cgo, err := exec.CommandContext(t.Context(), "go", "env", "CGO_ENABLED").Output()
	require.NoError(t, err)
	if strings.TrimSpace(string(cgo)) == "1" {
		return "-s -w -linkmode=external -extldflags=-static"
	}
	return "-s -w"
}

// checkPipeline runs the last step of the workflow that the page has written to the shell's folder.
func checkPipeline(t *testing.T, shell *script.Reader) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(shell.Dir, ".github", "workflows", "check-manifests.yaml"))
	require.NoError(t, err)
	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ Run string } }
	}
	require.NoError(t, yaml.Unmarshal(text, &workflow))
	steps := workflow.Jobs["server-side-dry-run"].Steps
	require.NotEmpty(t, steps)
	pipeline := `CI_KUBECONFIG=$(cat "$KUBECONFIG") RUNNER_TEMP=$PWD; unset KUBECONFIG; ` + steps[len(steps)-1].Run

	_, err = shell.Type(t.Context(), "kubectl create namespace ci-demo; "+pipeline)
	require.NoError(t, err)
	stored, err := shell.Type(t.Context(), "kubectl -n ci-demo get deployments,autoscalers,scalebindings -o name")
	require.NoError(t, err)
	assert.Empty(t, stored, "a server-side dry run stores and claims nothing")

	output, err := shell.Type(t.Context(), "sed -i 's/maxReplicas: 20/maxReplicas: 5000/' deploy/autoscaler.yaml; "+pipeline)
	require.Error(t, err)
	assert.Contains(t, output, "the platform allows at most 1000 replicas")
}

// startEmptyCluster starts a cluster without the operator, and links its kubeconfig to the given path. The
// returned context is canceled if the operator's pods fail to start.
func startEmptyCluster(t *testing.T, kubeconfig string) context.Context {
	t.Helper()
	webhooks := startService(t)
	c, err := cluster.Start(t.Context(), cluster.Options{Dir: filepath.Join(t.TempDir(), "cluster"), Controllers: true})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, c.Stop()) })
	require.NoError(t, os.Symlink(c.Kubeconfig(), kubeconfig))
	admin, err := client.New(c.Config(), client.Options{Scheme: env.Scheme})
	require.NoError(t, err)

	n := &tutorialNode{kubelet: &kubelet{cluster: c, client: admin, service: webhooks, dir: t.TempDir()}}
	n.nodes, err = cluster.StartNodes(t.Context(), kubernetes.NewForConfigOrDie(c.Config()), 1, n.nextAction)
	require.NoError(t, err)
	t.Cleanup(n.nodes.Stop)
	metrics, err := metricsapi.Start(t.Context(), c.Config(), n)
	require.NoError(t, err)
	t.Cleanup(metrics.Close)

	ctx, cancel := context.WithCancelCause(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		if err := n.startOperator(ctx); err != nil {
			cancel(errors.Join(errors.New("the operator's pod did not start"), err))
		}
	}()
	t.Cleanup(func() {
		cancel(nil)
		<-done
		if pod := n.kubelet.pod; t.Failed() && pod != nil {
			log, _ := os.ReadFile(pod.LogPath())
			t.Logf("end of the operator's log:\n%s", log[max(0, len(log)-8000):])
		}
		assert.NoError(t, n.kubelet.stopPod())
	})
	return ctx
}

// tutorialNode stands in for a node and for metrics-server. One process from the pushed image serves all of
// the operator's pods. Other pods only report that they are Ready, and use as much CPU as their limit allows.
type tutorialNode struct {
	kubelet       *kubelet
	nodes         *cluster.RunningNodes
	operatorReady atomic.Bool
}

// startOperator waits for the chart's Deployment, pulls its image and runs it.
func (n *tutorialNode) startOperator(ctx context.Context) error {
	d := &appsv1.Deployment{}
	err := wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		err := n.kubelet.client.Get(ctx, client.ObjectKey{Namespace: chart.Namespace, Name: chart.Name}, d)
		return err == nil, client.IgnoreNotFound(err)
	})
	if err != nil {
		return err
	}
	container, binary := &d.Spec.Template.Spec.Containers[0], filepath.Join(n.kubelet.dir, "manager")
	if err := pullBinary(ctx, container.Image, binary); err != nil {
		return err
	}
	// The kubelet finds binaries by their image's tag.
	container.Image, n.kubelet.images = chart.Name+":"+currentTag, map[string]string{currentTag: binary}
	if err := n.kubelet.replacePod(ctx, d); err != nil {
		return err
	}
	n.operatorReady.Store(true)
	return nil
}

func (n *tutorialNode) nextAction(pod *corev1.Pod, now time.Time) cluster.PodAction {
	switch {
	case pod.DeletionTimestamp != nil:
		return cluster.PodAction{Remove: true}
	case pod.Spec.NodeName == "":
		return cluster.PodAction{Bind: true}
	case pod.Status.Phase != corev1.PodPending:
		return cluster.PodAction{}
	case pod.Namespace == chart.Namespace && !n.operatorReady.Load():
		return cluster.PodAction{RecheckAfter: waitInterval}
	}
	pod = pod.DeepCopy()
	cluster.SetReady(pod, now, now)
	return cluster.PodAction{Status: &pod.Status}
}

func (n *tutorialNode) PodMetrics(namespace string) []metricsv1beta1.PodMetrics {
	var all []metricsv1beta1.PodMetrics
	for _, pod := range n.nodes.Pods() {
		if pod.Namespace != namespace || pod.Status.Phase != corev1.PodRunning {
			continue
		}
		container := pod.Spec.Containers[0]
		usage, limited := container.Resources.Limits[corev1.ResourceCPU]
		if !limited {
			usage = resource.MustParse("1m")
		}
		all = append(all, metricsv1beta1.PodMetrics{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: pod.Name, Labels: pod.Labels},
			Timestamp:  metav1.Now(), Window: metav1.Duration{Duration: time.Second},
			Containers: []metricsv1beta1.ContainerMetrics{{Name: container.Name, Usage: corev1.ResourceList{corev1.ResourceCPU: usage}}},
		})
	}
	return all
}

func (*tutorialNode) ExternalMetrics(string, string) []externalv1beta1.ExternalMetricValue {
	return nil
}
