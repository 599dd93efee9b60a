//go:build integration && release

package upgrade

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/helm"
	"example.com/platform/autoscale-operator/test/env/release"
)

// The API server and the operator learn of a webhook's new path at different times. The upgrade's rollout is
// paused meanwhile, because a pod of 0.7.1 can drop a request when it stops. The rollback replaces the pod.
func TestWebhookPaths(t *testing.T) {
	const from = release.Latest
	for _, version := range []binaries.Tool{binaries.Helm3, binaries.Helm4} {
		t.Run("change without a refused request in an upgrade and a rollback with "+string(version), func(t *testing.T) {
			p := newPlatform(t, map[string]string{string(from): from.Build(t, "manager")})
			program := helm.New(t, version, p.cluster.Kubeconfig())
			run := func(verb string, args ...string) {
				_, err := program.Run(t.Context(), append([]string{verb, chart.Name, "--namespace=" + chart.Namespace}, args...)...)
				require.NoError(t, err)
			}
			rollout := func(verb string) {
				output, err := p.kubectl("rollout", verb, "deployment/"+chart.Name, "--namespace="+chart.Namespace)
				require.NoError(t, err, output)
			}
			p.kubelet.drains.Store(true)
			const certificate = "--set=certificates.mode=generated"
			run("install", from.Chart(t), "--create-namespace", "--set=image.tag="+string(from), certificate, p.endpoints("main"))
			rollout("status")
			autoScaler := p.workload("web", 2).Obj()

			rollout("pause")
			upgrade := func() { run("upgrade", currentChart, "--set=image.tag="+currentTag, certificate, p.endpoints("main")) }
			assert.Empty(t, p.refusalsDuring(autoScaler, upgrade), "in the upgrade")
			rollout("resume")
			rollout("status")

			rollback := func() {
				run("rollback")
				rollout("status")
			}
			assert.Empty(t, p.refusalsDuring(autoScaler, rollback), "in the rollback")
		})
	}
}

// refusalsDuring has a few clients create an AutoScaler as a server-side dry run, again and again, and returns their errors.
func (p *platform) refusalsDuring(autoScaler *v1alpha1.AutoScaler, change func()) (refusals []string) {
	p.Helper()
	create := func() error { return p.client.Create(p.Context(), autoScaler.DeepCopy(), client.DryRunAll) }
	p.eventually("admission", func(_ context.Context, c *assert.CollectT) { assert.NoError(c, create()) })

	ctx, stop := context.WithCancel(p.Context())
	var clients sync.WaitGroup
	defer clients.Wait()
	defer stop()
	var mu sync.Mutex
	for range 3 {
		clients.Go(func() {
			wait.UntilWithContext(ctx, func(context.Context) {
				if err := create(); err != nil {
					mu.Lock()
					defer mu.Unlock()
					refusals = append(refusals, err.Error())
				}
			}, time.Millisecond)
		})
	}
	change()
	stop()
	clients.Wait()
	return refusals
}
