//go:build integration && release

package upgrade

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/chart"
	"example.com/platform/autoscale-operator/test/env/cluster"
	"example.com/platform/autoscale-operator/test/env/helm"
	"example.com/platform/autoscale-operator/test/env/script"
)

const (
	installPage = "docs/getting-started/install.md"
	adminValues = `
image: {tag: %s}
certificates: {mode: generated}
metricProfiles: {enabled: true}
config: {endpoints: [{name: main, url: %q}]}
`
)

func TestExistingInstallation(t *testing.T) {
	for _, version := range []binaries.Tool{binaries.Helm3, binaries.Helm4} {
		for name, story := range map[string]func(*admin){
			"adopts an install from the manifests":      moveToHelm,
			"restores a deleted namespace, and renames": restoreNamespace,
			"replaces an install from the manifests":    replaceManifest,
		} {
			t.Run(fmt.Sprint(version, " ", name), func(t *testing.T) { story(newAdmin(t, version)) })
		}
	}
}

func moveToHelm(a *admin) {
	a.applyManifest()
	a.startWorkload()
	a.requireRejection(a.helmInstall(), "an autoscale-operator that Helm does not manage")
	move := a.commands("--take-ownership")

	a.Log("another name is still rejected after the annotation")
	a.requireRejection(renamed(move), "is installed in this namespace already")

	a.Log("Helm fails after it has changed other objects, because the API server rejects the Deployment")
	output, err := a.try(move + " --set=resources.requests.memory=100Gi,webhook.timeoutSeconds=7")
	require.Error(a, err)
	require.Contains(a, output, "must be less than or equal to memory limit")
	a.run(a.commands("--force-conflicts -f bin/crds.yaml"))
	a.requireIntact()

	a.run(move)
	a.requireIntact()

	a.Log("a later upgrade changes one field that kubectl has set, and removes another")
	a.run(a.helmInstall() + " --set=resources.requests.cpu=123m,resources.requests.memory=null")
	requests := a.run("kubectl -n " + chart.Namespace + " get deployments -o jsonpath='{.items[0].spec.template.spec.containers[0].resources.requests}'")
	assert.JSONEq(a, `{"cpu":"123m"}`, requests)
	a.requireIntact()
}

func restoreNamespace(a *admin) {
	a.run(a.helmInstall())
	a.startWorkload()
	a.run("kubectl delete namespace " + chart.Namespace)
	elsewhere := strings.ReplaceAll(a.helmInstall(), chart.Namespace, "elsewhere")
	a.requireRejection(elsewhere, fmt.Sprintf("release %q in namespace %q", chart.Name, chart.Namespace))

	a.run(a.helmInstall())
	a.requireIntact()

	a.run(a.commands("helm uninstall"))
	a.run(renamed(a.helmInstall()) + " --take-ownership")
	a.requireIntact()
}

func replaceManifest(a *admin) {
	a.applyManifest()
	a.startWorkload()
	a.requireRejection(renamed(a.helmInstall()), "an autoscale-operator that Helm does not manage")

	a.run("kubectl -n " + chart.Namespace + " create secret generic credentials")
	a.run(a.commands("kubectl delete --ignore-not-found -f bin/operator.yaml"))
	assert.Empty(a, a.run("kubectl get -f bin/operator.yaml --ignore-not-found -o name"))
	a.run("kubectl get -f bin/crds.yaml && kubectl -n " + chart.Namespace + " get secret credentials")
	a.run(renamed(a.helmInstall()) + " --take-ownership --server-side=false")
	a.requireIntact()
}

// renamed gives the Helm release of an install command another name.
func renamed(commands string) string {
	return strings.Replace(commands, "--install "+chart.Name, "--install scaler", 1)
}

// admin types the commands of the manual's install page, with one version of Helm.
type admin struct {
	*platform
	shell   *script.Reader
	version binaries.Tool
	// renderer is the program behind make install-manifest.
	renderer string
	// replicas is the workload's count, and uids are those of its AutoScaler, MetricProfile and pods.
	replicas int32
	uids     []string
}

func newAdmin(t *testing.T, version binaries.Tool) *admin {
	t.Helper()
	tools, err := binaries.Build(t.Context(), os.Stderr, version, binaries.Kubectl)
	require.NoError(t, err)
	renderer, err := binaries.Checkout(t.Context(), os.Stderr, "./test/env/cmd")
	require.NoError(t, err)
	charts, err := filepath.Abs(filepath.Dir(currentChart))
	require.NoError(t, err)
	p := newPlatformWithNodes(t, nil, &cluster.Nodes{Count: 2})

	dir := t.TempDir()
	bin := filepath.Join(dir, "bin")
	require.NoError(t, os.Mkdir(bin, 0o700))
	require.NoError(t, os.Symlink(tools.Path(version), filepath.Join(bin, "helm")))
	require.NoError(t, os.Symlink(tools.Path(binaries.Kubectl), filepath.Join(bin, "kubectl")))
	require.NoError(t, os.Symlink(charts, filepath.Join(dir, "charts")))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "values.yaml"), fmt.Appendf(nil, adminValues, currentTag, p.metrics.URL()), 0o600))
	variables := append(helm.Variables(t.TempDir(), p.cluster.Kubeconfig()), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	return &admin{platform: p, shell: &script.Reader{Dir: dir, Log: t.Output(), Env: variables}, version: version, renderer: renderer}
}

// block returns the page's first block that contains a text.
func (a *admin) block(text string) script.Block {
	a.Helper()
	blocks, err := script.Read("../../../" + installPage)
	require.NoError(a, err)
	i := slices.IndexFunc(blocks, func(b script.Block) bool { return strings.Contains(b.Text, text) })
	require.NotEqual(a, -1, i, "%s has no commands with %q", installPage, text)
	return blocks[i]
}

func (a *admin) commands(text string) string { return strings.TrimSpace(a.block(text).Text) }

// helmInstall returns the ordinary install command, without helm test, whose pod cannot run here.
func (a *admin) helmInstall() string {
	command, _, _ := strings.Cut(a.commands("helm test"), "\nhelm test")
	return command
}

// try omits --server-side=false from the commands for Helm 3, as the page says.
func (a *admin) try(commands string) (string, error) {
	if a.version == binaries.Helm3 {
		commands = strings.ReplaceAll(commands, " --server-side=false", "")
	}
	return a.shell.Type(a.Context(), commands)
}

func (a *admin) run(commands string) string {
	a.Helper()
	output, err := a.try(commands)
	require.NoError(a, err, output)
	return output
}

func (a *admin) applyManifest() {
	a.Helper()
	values, bin := filepath.Join(a.shell.Dir, "values.yaml"), filepath.Join(a.shell.Dir, "bin")
	output, err := exec.CommandContext(a.Context(), a.renderer, "manifest", "--values="+values, bin).CombinedOutput()
	require.NoError(a, err, "%s", output)
	_, apply, _ := strings.Cut(a.commands("make install-manifest"), "\n")
	if _, err := a.try(apply); err != nil { // The page says to apply the manifests twice if they have MetricProfiles.
		a.run(apply)
	}
}

// requireRejection checks that the chart names the other installation, and leads to the section that has the procedures.
func (a *admin) requireRejection(commands, want string) {
	a.Helper()
	output, err := a.try(commands)
	require.Error(a, err)
	assert.Contains(a, output, want)
	assert.NotRegexp(a, `(?i)\b(uninstall|delete)\b`, output)
	anchor := strings.ToLower(strings.ReplaceAll(a.block("--take-ownership").Section, " ", "-"))
	assert.Contains(a, output, "follow "+installPage+"#"+anchor+",")
}

func (a *admin) startWorkload() {
	a.Helper()
	a.replicas = 4
	a.create(a.workload("web", a.replicas).Obj())
	a.uids = a.awaitPods()
}

// requireIntact checks that the operator scales, guards and validates, and that no object was lost or replaced.
func (a *admin) requireIntact() {
	a.Helper()
	a.replicas++
	a.demand("web", a.replicas)
	uids := a.awaitPods()
	require.Subset(a, uids, a.uids)
	a.uids = uids
	a.awaitGuarded("web")
	a.eventually("the rejection of a second AutoScaler", func(ctx context.Context, c *assert.CollectT) {
		second := builders.MakeAutoScaler(tenant, "second").Target("web").Metric("load", "web", "100").Obj()
		assert.ErrorContains(c, a.client.Create(ctx, second, client.DryRunAll), `AutoScaler "web" already scales`)
	})
	a.run("kubectl get metricprofile/cpu")
}

// awaitPods waits until the workload has its count, and returns the UIDs that must last.
func (a *admin) awaitPods() []string {
	a.Helper()
	var pods corev1.PodList
	a.eventually("the workload's pods", func(ctx context.Context, c *assert.CollectT) {
		require.NoError(c, a.client.List(ctx, &pods, client.InNamespace(tenant)))
		assert.Len(c, pods.Items, int(a.replicas))
	})
	uids := strings.Fields(a.run("kubectl -n " + tenant + " get autoscaler/web metricprofile/web -o jsonpath='{.items[*].metadata.uid}'"))
	require.Len(a, uids, 2)
	for _, pod := range pods.Items {
		uids = append(uids, string(pod.UID))
	}
	return uids
}
