//go:build integration

package deploytools

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/deploy"
	"example.com/platform/autoscale-operator/test/env/fixture"
	"example.com/platform/autoscale-operator/test/env/list"
)

// Each tool deploys the chart with these values, prunes removed objects and waits for readiness.
// Without values it deletes everything. The real Argo CD and Flux are in test/suites/gitops.
var tools = map[string]func(r *release, values ...string){
	"kubectl apply":               kubectlApply(),
	otherManager:                  kubectlApply("--field-manager=deployer"),
	"kubectl apply --server-side": kubectlApply("--server-side", "--force-conflicts", "--field-manager=deployer"),
	"Helm 4":                      helmUpgrade("--server-side=true"),
	threeWay:                      helmUpgrade("--server-side=false"),
}

// otherManager is a client-side apply that the guard cannot recognize by its field manager.
const otherManager = "kubectl apply under another field manager"

// threeWay is Helm 3's behavior. Its patch leaves no trace of a field removed from the manifest.
const threeWay = "Helm's three-way merge"

func (r *release) deploy(values ...string) {
	r.Helper()
	tools[r.toolName](r, values...)
}

func helmUpgrade(flags ...string) func(r *release, values ...string) {
	return func(r *release, values ...string) {
		r.Helper()
		if len(values) == 0 {
			_, err := r.helm().Run(r.Context(), "uninstall", "shop", "--namespace="+r.namespace, "--wait")
			require.NoError(r, err)
			return
		}
		// Before 1.36 the operator may restore its count during the release that deletes the AutoScaler.
		conflicts := slices.Contains(values, withReplicas) || !r.preserves && slices.Contains(values, "replicas=3")
		more := []string{"--wait", "--timeout=60s", "--rollback-on-failure"}
		if conflicts && flags[0] == "--server-side=true" {
			more = append(more, "--force-conflicts") // the operator owns the field
		}
		r.upgradeWith(slices.Concat(flags, more), values...)
	}
}

func kubectlApply(flags ...string) func(r *release, values ...string) {
	return func(r *release, values ...string) {
		r.Helper()
		if len(values) == 0 {
			r.kubectl("delete", "deployment,autoscaler", "--all")
			return
		}
		require.NoError(r, deploy.Kubectl(r, r.Kubeconfig(), flags...)(r.Context(), r.shop(values...)))
		objects, err := r.shop(values...).Objects()
		require.NoError(r, err)
		if len(objects) == 1 {
			r.kubectl("delete", "autoscaler", "--all")
		}
		for _, o := range objects {
			require.EventuallyWithT(r, func(c *assert.CollectT) {
				require.NoError(c, r.Client.Get(r.Context(), r.key(o.GetName()), o))
				result, err := status.Compute(o)
				require.NoError(c, err)
				assert.Equal(c, status.CurrentStatus, result.Status, "%s: %s", o.GetKind(), result.Message)
			}, waitTimeout, 50*time.Millisecond)
		}
	}
}

// kubectl runs a command in the release's namespace.
func (r *release) kubectl(args ...string) {
	r.Helper()
	command := r.Kubectl(r, append([]string{"--namespace=" + r.namespace}, args...)...)
	output, err := command.CombinedOutput()
	r.Logf("kubectl %q:\n%s", args, output)
	require.NoError(r, err, "%s", output)
}

const (
	// withReplicas sets a count in the manifest. withAutoScaler adds an AutoScaler that wants another.
	withReplicas   = "replicas=2"
	withAutoScaler = "autoscaler=web"
)

func image(tag string) string { return "image=example.com/web:" + tag }

// requireReleased checks that an image runs, and waits for the count.
func (r *release) requireReleased(tag string, replicas int32) {
	r.Helper()
	require.Equal(r, "example.com/web:"+tag, r.image())
	require.Eventually(r, func() bool { return r.replicas() == replicas }, waitTimeout, 50*time.Millisecond, "%d replicas", replicas)
}

// scaleByHand retries until the API server sees that the guard is open.
func (r *release) scaleByHand(replicas int) {
	r.Helper()
	require.Eventually(r, func() bool {
		return r.Kubectl(r, "--namespace="+r.namespace, "scale", "deployment/web", fmt.Sprintf("--replicas=%d", replicas)).Run() == nil
	}, waitTimeout, 100*time.Millisecond, "scaled by hand")
}

func (r *release) requireDeleted() {
	r.Helper()
	require.False(r, r.exists(&appsv1.Deployment{}, "web"))
	require.False(r, r.exists(&v1alpha1.AutoScaler{}, "web"))
}

// toggleAutoscaling uses a chart in the style of `helm create`, which sets replicas only while
// autoscaling is off.
func toggleAutoscaling(r *release) {
	r.deploy(image("1"), "replicas=3")
	r.deploy(image("1"), withAutoScaler)
	if r.preserves && r.toolName != threeWay {
		require.GreaterOrEqual(r, r.replicas(), int32(3), "autoscaling is switched on")
	}
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.requireReleased("1", demanded)
	r.deploy(image("2"), withAutoScaler)
	r.requireReleased("2", demanded)

	r.deploy(image("2"), withAutoScaler, "paused=true")
	r.awaitHeldBy("web", v1alpha1.GuardOpen)
	r.scaleByHand(2)
	r.deploy(image("2"), withAutoScaler, "paused=true") // self-healing, or the next interval
	r.requireReleased("2", 2)
	r.deploy(image("2"), withAutoScaler)
	r.requireReleased("2", demanded)

	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.deploy(image("3"), "replicas=3")
	require.False(r, r.exists(&v1alpha1.AutoScaler{}, "web"))
	if r.preserves {
		require.Equal(r, int32(demanded), r.replicas(), "autoscaling is switched off")
	}
	r.awaitReleased()
	r.deploy(image("3"), "replicas=3")
	r.requireReleased("3", 3)
	r.deploy()
	r.requireDeleted()
}

// replicasInManifest deploys a manifest that sets replicas, then one that omits them.
func replicasInManifest(r *release) {
	r.deploy(image("1"), withAutoScaler, withReplicas)
	r.awaitHeldBy("web", v1alpha1.GuardClosed)
	r.requireReleased("1", demanded)
	r.deploy(image("2"), withAutoScaler, withReplicas)
	r.requireReleased("2", demanded)
	r.deploy(image("3"), withAutoScaler)
	r.requireReleased("3", demanded)
	if r.preserves {
		assert.Nil(r, r.autoScaler().Status.Contention, "the count never changed")
		return
	}
	require.Eventually(r, func() bool { return r.autoScaler().Status.Contention != nil }, waitTimeout, 50*time.Millisecond)
	c := r.autoScaler().Status.Contention
	assert.Equal(r, c.Time, c.RetryTime, "restored at once")
}

func (r *release) autoScaler() *v1alpha1.AutoScaler {
	r.Helper()
	var a v1alpha1.AutoScaler
	require.NoError(r, r.Client.Get(r.Context(), r.key("web"), &a))
	return &a
}

// pauseByHand shows that self-healing ends a pause only if the manifest has the field.
func pauseByHand(r *release) {
	r.deploy(image("1"), withAutoScaler)
	r.requireReleased("1", demanded)
	r.kubectl("patch", "autoscaler/web", "--type=merge", `--patch={"spec":{"paused":true}}`)
	r.awaitHeldBy("web", v1alpha1.GuardOpen)
	r.scaleByHand(2)
	r.deploy(image("1"), withAutoScaler)
	require.True(r, r.autoScaler().Spec.Paused)
	r.requireReleased("1", 2)
	r.deploy(image("1"), withAutoScaler, "paused=false")
	r.requireReleased("1", demanded)
}

// exceedQuota allows fewer pods than the metric demands.
func exceedQuota(r *release) {
	r.kubectl("create", "quota", "pods", "--hard=pods=3")
	// The test cluster has no quota controller, which would write the first status.
	r.kubectl("patch", "quota/pods", "--subresource=status", `--patch={"status":{"hard":{"pods":"3"},"used":{"pods":"0"}}}`)
	r.upgrade(withAutoScaler)
}

// awaitQuotaReport allows for the two minutes in which a healthy service may lack room.
func awaitQuotaReport(r *release) {
	require.EventuallyWithT(r, func(c *assert.CollectT) {
		ready := meta.FindStatusCondition(r.autoScaler().Status.Conditions, v1alpha1.ConditionReady)
		require.NotNil(c, ready)
		assert.Equal(c, metav1.ConditionFalse, ready.Status)
		assert.Contains(c, ready.Message, "exceeded quota: pods")
	}, 2*time.Minute+waitTimeout, time.Second)
}

// withoutOperator deploys a held Deployment while the operator is down.
func withoutOperator(r *release) {
	r.deploy(image("4"), withAutoScaler)
	r.requireReleased("4", demanded)
	r.deploy(image("5"), withAutoScaler, withReplicas)
	require.Equal(r, "example.com/web:5", r.image())
	r.kubectl("delete", "scaleguards", "--all")
	r.AwaitScaleGuards(r.T, r.namespace)
	r.scaleByHand(5)
	r.deploy()
	r.requireDeleted()
}

func TestKustomizeRenamesWhatAnAutoScalerRefersTo(t *testing.T) {
	root, err := binaries.CheckoutRoot()
	require.NoError(t, err)
	kubectl, err := binaries.Build(t.Context(), os.Stderr, binaries.Kubectl)
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kustomization.yaml"), fmt.Appendf(nil, `
namePrefix: dev-
namespace: dev
resources: [%[1]s/test/demo/manifests/order-service.yaml, %[1]s/config/samples/metricprofile.yaml, %[1]s/config/samples/autoscaler.yaml]
configurations: [%[1]s/config/kustomize/namereference.yaml]
`, root), 0o600))
	output, err := exec.CommandContext(t.Context(), kubectl.Path(binaries.Kubectl), "kustomize", "--load-restrictor=LoadRestrictionsNone", dir).CombinedOutput()
	require.NoError(t, err, "%s", output)
	assert.Contains(t, string(output), "targetRef:\n    name: dev-order-service\n")
	assert.Contains(t, string(output), "metricProfileRef: dev-order-service-total-qps\n")
}

func TestEachToolReleasesWhatAnAutoScalerHolds(t *testing.T) {
	if tool != binaries.Helm4 {
		t.Skip("this test covers Helm 3 through Helm 4's --server-side=false")
	}
	t.Parallel()
	versions := map[string][]env.Option{"latest": nil}
	if list.Release { // For the versions that cannot keep a count, CI has Kubernetes 1.30.
		versions[chart.OldestKubernetes] = []env.Option{env.OldestKubernetes()}
	}
	if os.Getenv(binaries.APIServerEnv) != "" {
		versions = map[string][]env.Option{"of " + binaries.APIServerEnv: nil}
	}
	for version, options := range versions {
		t.Run("Kubernetes "+version, func(t *testing.T) {
			t.Parallel() // Each version waits two minutes for the report of its quota.
			e := env.New(t, append(options, env.Own(), env.Webhooks(), env.Guard(), env.Nodes(1, 0))...)
			preserves := e.CanMutate(t)
			metrics := fixture.NewMetricServer(t)
			metrics.Value(demanded * 100)
			operator := e.StartOperator(t, env.OperatorOptions{Config: fmt.Sprintf("endpoints: [{name: main, url: %q}]", metrics.URL())})
			require.NoError(t, e.Client.Create(t.Context(), builders.MakeMetricProfile("total").Obj()))
			namespaces := map[string]string{}
			for name := range tools {
				namespaces[name] = e.Namespace(t)
			}
			each := func(name string, scenario func(r *release)) {
				t.Run(name, func(t *testing.T) {
					for name := range tools {
						t.Run(name, func(t *testing.T) {
							t.Parallel()
							scenario(&release{T: t, Env: e, namespace: namespaces[name], toolName: name, preserves: preserves})
						})
					}
				})
			}
			overQuota := e.Namespace(t)
			exceedQuota(&release{T: t, Env: e, namespace: overQuota, toolName: otherManager})
			each("autoscaling on and off", toggleAutoscaling)
			t.Run("a pause by hand", func(t *testing.T) {
				pauseByHand(&release{T: t, Env: e, namespace: e.Namespace(t), toolName: otherManager})
			})
			each("a count in the manifest", replicasInManifest)
			t.Run("a ResourceQuota", func(t *testing.T) {
				awaitQuotaReport(&release{T: t, Env: e, namespace: overQuota, toolName: otherManager})
			})
			require.NoError(t, operator.Stop())
			each("without the operator", withoutOperator)
		})
	}
}
