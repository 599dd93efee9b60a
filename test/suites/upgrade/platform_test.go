//go:build integration

package upgrade

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/helm"
)

const (
	waitTimeout  = 2 * time.Minute
	waitInterval = 100 * time.Millisecond

	currentChart = "../../../charts/" + chart.Name
	// currentTag is the image tag of the checkout's operator. A release's tag is its commit.
	currentTag = "checkout"
	// tenant is the namespace of the workloads.
	tenant = "shop"
	// perReplica is the load that one replica of a workload can handle.
	perReplica = 100
)

// platform is a cluster in which Helm can install the operator.
type platform struct {
	*testing.T
	cluster *cluster.Cluster
	client  client.WithWatch
	metrics *fixture.MetricServer
	tools   binaries.Set
	kubelet *kubelet
}

// newPlatform starts a cluster that can run the checkout's operator and the given ones, by image tag.
func newPlatform(t *testing.T, released map[string]string) *platform {
	t.Helper()
	return newPlatformWithNodes(t, released, nil)
}

// newPlatformWithNodes also runs Kubernetes' controllers and gives workloads pods, unless nodes is nil.
func newPlatformWithNodes(t *testing.T, released map[string]string, nodes *cluster.Nodes) *platform {
	t.Helper()
	manager, err := binaries.Checkout(t.Context(), os.Stderr, "./cmd/manager")
	require.NoError(t, err)
	images := map[string]string{currentTag: manager}
	maps.Copy(images, released)
	p := &platform{T: t, metrics: fixture.NewMetricServer(t)}
	options := cluster.Options{Dir: filepath.Join(t.TempDir(), "cluster"), Nodes: nodes}
	p.tools, err = binaries.Build(t.Context(), os.Stderr, append(options.Tools(), binaries.Kubectl)...)
	require.NoError(t, err)
	options.Binaries = p.tools

	webhooks := startService(t)
	p.cluster, err = cluster.Start(t.Context(), options)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, p.cluster.Stop()) })
	config := p.cluster.Config()
	config.WarningHandler = rest.NoWarnings{}
	p.client, err = client.NewWithWatch(config, client.Options{Scheme: env.Scheme})
	require.NoError(t, err)
	p.startKubelet(&kubelet{cluster: p.cluster, client: p.client, service: webhooks, images: images, dir: t.TempDir(), hasControllers: nodes != nil})
	p.createNamespace(tenant)
	return p
}

func (p *platform) startKubelet(k *kubelet) {
	p.kubelet = k
	done := make(chan struct{})
	go func() {
		defer close(done)
		assert.NoError(p, k.run(p.Context()))
	}()
	p.Cleanup(func() {
		<-done
		if p.Failed() && k.pod != nil {
			log, _ := os.ReadFile(k.pod.LogPath())
			p.Logf("end of the operator's log:\n%s", log[max(0, len(log)-8000):])
		}
	})
}

// kubectl returns the output of kubectl, without the user's own settings.
func (p *platform) kubectl(args ...string) (string, error) {
	command := exec.CommandContext(p.Context(), p.tools.Path(binaries.Kubectl), args...)
	command.Env = helm.Variables(p.TempDir(), p.cluster.Kubeconfig())
	output, err := command.CombinedOutput()
	return string(output), err
}

// helm runs a Helm command on the operator's release and waits, as the manual does.
func (p *platform) helm(verb string, args ...string) {
	p.Helper()
	args = append([]string{verb, chart.Name, "--namespace=" + chart.Namespace, "--wait", "--timeout=" + waitTimeout.String()}, args...)
	_, err := helm.New(p, binaries.Helm4, p.cluster.Kubeconfig()).Run(p.Context(), args...)
	require.NoError(p, err)
}

// endpoints returns the flag for Prometheus endpoints with these names.
func (p *platform) endpoints(names ...string) string {
	flag := "--set="
	for i, name := range names {
		flag += fmt.Sprintf("config.endpoints[%[1]d].name=%[2]s,config.endpoints[%[1]d].url=%[3]s,", i, name, p.metrics.URL())
	}
	return flag[:len(flag)-1]
}

func (p *platform) createNamespace(name string) {
	p.Helper()
	p.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})
}

// create retries, because the API server and the webhook see earlier changes a moment later.
func (p *platform) create(objects ...client.Object) {
	p.Helper()
	for _, o := range objects {
		p.eventually("creating "+o.GetName(), func(ctx context.Context, c *assert.CollectT) { assert.NoError(c, p.client.Create(ctx, o)) })
	}
}

func (p *platform) eventually(what string, check func(context.Context, *assert.CollectT)) {
	p.Helper()
	require.EventuallyWithT(p, func(c *assert.CollectT) { check(p.Context(), c) }, waitTimeout, waitInterval, what)
}

// workload creates a Deployment and a MetricProfile of one name, and returns a builder for its AutoScaler.
func (p *platform) workload(name string, demand int32) *builders.AutoScaler {
	p.Helper()
	p.demand(name, demand)
	p.create(builders.Deployment(tenant, name, 2), builders.MakeMetricProfile(name).Query("sum(load_of_"+name+")").Obj())
	return builders.MakeAutoScaler(tenant, name).Target(name).Poll(5).Metric("load", name, fmt.Sprint(perReplica))
}

// demand sets the load of a workload, in replicas.
func (p *platform) demand(name string, replicas int32) {
	p.metrics.On("load_of_" + name).Value(float64(replicas * perReplica))
}

func (p *platform) awaitReplicas(name string, want int32) {
	p.Helper()
	p.eventually("the replica count of "+name, func(ctx context.Context, c *assert.CollectT) {
		var d appsv1.Deployment
		require.NoError(c, p.client.Get(ctx, client.ObjectKey{Namespace: tenant, Name: name}, &d))
		assert.Equal(c, want, *d.Spec.Replicas)
	})
}

// awaitGuarded waits until the API server rejects a manual scale.
func (p *platform) awaitGuarded(name string) {
	p.Helper()
	p.eventually("the guard of "+name, func(_ context.Context, c *assert.CollectT) {
		output, err := p.kubectl("scale", "deployment/"+name, "--namespace="+tenant, "--replicas=17", "--dry-run=server")
		require.Error(c, err)
		assert.Contains(c, output, "AutoScaler "+name+" holds the replica count")
	})
}

func (p *platform) binding(name string) *v1alpha1.ScaleBinding {
	p.Helper()
	b := &v1alpha1.ScaleBinding{}
	require.NoError(p, p.client.Get(p.Context(), client.ObjectKey{Namespace: tenant, Name: name}, b))
	return b
}

// in returns the platform for a subtest.
func (p *platform) in(t *testing.T) *platform {
	t.Helper()
	sub := *p
	sub.T = t
	return &sub
}
