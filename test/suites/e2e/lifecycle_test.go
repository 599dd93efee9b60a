//go:build release

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// loadOf4 yields 4 replicas, with headroom for noise on a busy machine. longWindow prevents a
// scale-down if the load is briefly measured too low.
const (
	loadOf4    = 340
	longWindow = 600
)

// snapshot is the steady state of a managed Deployment.
type snapshot struct {
	autoscaler *v1alpha1.AutoScaler
	binding    *v1alpha1.ScaleBinding
	pods       map[types.UID]int32
	replicas   int32
	settled    time.Time
}

// lifecycle uninstalls, installs, upgrades and rolls back the release, and checks that a managed
// service under load is unaffected.
func (w *testEnv) lifecycle() {
	s := w.setupManagedService()
	steps := []struct {
		name string
		run  func(*testEnv)
	}{
		{"FC-45 uninstalled, it leaves everything as it is", func(w *testEnv) {
			w.uninstallAndVerify(release, systemNamespace)
			w.report("- `helm uninstall`: CRDs, AutoScaler and ScaleBinding stay; writes of the count and AutoScalers pass")
		}},
		{"the previous version goes on with what it finds", (*testEnv).installPrevious},
		{"FC-44 FC-49 an upgrade brings the CRDs along and keeps the bundles", (*testEnv).upgradeToCurrent},
		{"FC-49 a configuration replaced without its bundles gets them back", (*testEnv).caBundleReinjection},
		{"a rollback", (*testEnv).rollback},
		{"FC-46 below a chart of a platform's own, in one command", (*testEnv).umbrellaInstall},
		{"installed again", (*testEnv).reinstall},
	}
	for _, step := range steps {
		require.True(w, w.step(step.name, func(w *testEnv) { step.run(w); w.expectUnchanged(s) }), "the next step needs this one")
	}
	for _, replicas := range []int{2, 0} {
		w.step(fmt.Sprintf("a namespace with held Deployments goes, with %d replicas of the operator", replicas), func(w *testEnv) { w.namespaceDeletion(replicas) })
	}
	w.expectUnchanged(s)
	w.report("- %s had %d replicas all the time: no write of its count, no pod restarted, the same AutoScaler, ScaleBinding, owner and epoch", service, s.replicas)
}

// setupManagedService creates a service with an AutoScaler under constant load.
func (w *testEnv) setupManagedService() snapshot {
	w.Helper()
	d := deployment(shop, service, 4)
	p := profile("items", load)
	// The tolerance absorbs measurement noise, even on a busy machine.
	a := builders.MakeAutoScaler(shop, service).Target(service).Metric("items", "items", fmt.Sprint(perReplica)).
		Poll(5).Window(longWindow).Tolerance("0.25").Obj()
	w.createReadyService(d)
	w.create(p)
	w.setLoad(loadOf4)
	w.Cleanup(func() { w.setLoad(0); w.remove(a, d, p) })
	// Wait until the load of earlier scenarios has left the query's range.
	w.waitForLoad(func(items float64) bool { return items > loadOf4-50 && items < loadOf4+50 })
	w.create(a)
	w.waitForReplicas(shop, service, 4, 2*timeout)
	return w.waitForManaged(shop, service)
}

// waitForManaged waits until an AutoScaler manages its Deployment and returns a snapshot.
func (w *testEnv) waitForManaged(namespace, name string) snapshot {
	w.Helper()
	w.waitForCondition(namespace, name, v1alpha1.ConditionReady, v1alpha1.ReasonManaging)
	var s snapshot
	w.eventually("the binding to be Held", timeout, func(ctx context.Context) (err error) {
		if s.binding, err = w.binding(ctx, namespace, name); err == nil && s.binding.Status.Phase != v1alpha1.PhaseHeld {
			err = fmt.Errorf("the binding is %+v", s.binding.Status)
		}
		return err
	})
	var err error
	s.autoscaler, err = w.autoscaler(w.Context(), namespace, name)
	require.NoError(w, err)
	s.replicas, _, err = w.replicaCounts(w.Context(), namespace, name)
	require.NoError(w, err)
	s.pods, s.settled = w.restarts(namespace, name), time.Now()
	require.Len(w, s.pods, int(s.replicas))
	return s
}

// restarts returns the restart count of each pod of a service.
func (w *testEnv) restarts(namespace, name string) map[types.UID]int32 {
	w.Helper()
	var list corev1.PodList
	require.NoError(w, w.client.List(w.Context(), &list, client.InNamespace(namespace), client.MatchingLabels{"app": name}))
	restarts := map[types.UID]int32{}
	for i := range list.Items {
		for _, c := range list.Items[i].Status.ContainerStatuses {
			restarts[list.Items[i].UID] += c.RestartCount
		}
	}
	return restarts
}

// expectUnchanged checks that the objects match the snapshot and that no scaling happened since.
func (w *testEnv) expectUnchanged(s snapshot) {
	w.Helper()
	namespace, name := s.autoscaler.Namespace, s.autoscaler.Name
	a, err := w.autoscaler(w.Context(), namespace, name)
	require.NoError(w, err)
	assert.Equal(w, s.autoscaler.UID, a.UID)
	assert.Equal(w, s.autoscaler.Spec, a.Spec)
	b, err := w.binding(w.Context(), namespace, name)
	require.NoError(w, err)
	assert.Equal(w, s.binding.UID, b.UID)
	assert.Equal(w, s.binding.Spec, b.Spec)
	assert.Equal(w, v1alpha1.PhaseHeld, b.Status.Phase)
	w.expectNoScaling(namespace, name, s.settled)
	assert.Equal(w, s.pods, w.restarts(namespace, name))
}

// expectScaling has a new Deployment scaled, because the service's status may be the last operator's.
func (w *testEnv) expectScaling() {
	w.Helper()
	name := "probe-" + shortHash(time.Now().String())
	d := deployment(shop, name, 1)
	a := builders.MakeAutoScaler(shop, name).Target(name).Bounds(2, 2).Metric("items", "items", "100").Obj()
	w.create(d, a)
	w.waitForReplicas(shop, name, 2, 2*timeout)
	w.remove(a, d)
	w.waitForCondition(shop, service, v1alpha1.ConditionReady, v1alpha1.ReasonManaging)
}

func (w *testEnv) uninstallAndVerify(name, namespace string) {
	w.Helper()
	w.helm("uninstall", name, "--namespace="+namespace, "--wait")
	w.waitForPodsGone(name, namespace)
	// After the uninstall, no policy or webhook may block requests. The API server takes a moment to drop
	// a deleted policy.
	w.eventually("manual scaling to be allowed", timeout, func(context.Context) error {
		_, err := w.dryRunScale(shop, service)
		return err
	})
	require.NoError(w, w.client.Create(w.Context(), w.invalidAutoScaler(shop), client.DryRunAll))
}

// waitForPodsGone waits until a release has no pods, including terminating ones.
func (w *testEnv) waitForPodsGone(name, namespace string) {
	w.Helper()
	w.eventually("the release's pods to be gone", timeout, func(ctx context.Context) error {
		var pods corev1.PodList
		err := w.client.List(ctx, &pods, client.InNamespace(namespace), client.MatchingLabels{podLabel: name})
		if err == nil && len(pods.Items) > 0 {
			err = fmt.Errorf("%d pods remain", len(pods.Items))
		}
		return err
	})
}

// invalidAutoScaler passes schema validation but is denied by the webhook.
func (w *testEnv) invalidAutoScaler(namespace string) *v1alpha1.AutoScaler {
	a := builders.MakeAutoScaler(namespace, "trial").Target("trial").Metric("items", "items", "100").Obj()
	a.Spec.Schedules = []v1alpha1.Schedule{{Name: "never", Start: "61 * * * *", DurationSeconds: 60, Freeze: v1alpha1.FreezeAll}}
	return a
}

// shortNames returns the AutoScaler CRD's short names. The previous chart has none.
func (w *testEnv) shortNames() []string {
	w.Helper()
	var crd apiextensionsv1.CustomResourceDefinition
	require.NoError(w, w.client.Get(w.Context(), client.ObjectKey{Name: "autoscalers" + groupSuffix}, &crd))
	return crd.Spec.Names.ShortNames
}

// expectVersion checks that each pod of the release has an image of this tag, and that admission
// and scaling work.
func (w *testEnv) expectVersion(tag string) {
	w.Helper()
	pods := w.operatorPods(release, systemNamespace)
	require.Len(w, pods, 2)
	for i := range pods {
		assert.Equal(w, repository+":"+tag, pods[i].Spec.Containers[0].Image)
		assert.Zero(w, pods[i].Status.ContainerStatuses[0].RestartCount)
	}
	w.helmTest()
	w.expectScaling()
}

// previousChart returns a copy of the chart as an older version: its AutoScalers have no
// short name.
func (w *testEnv) previousChart() string {
	w.Helper()
	dir := filepath.Join(w.TempDir(), release)
	require.NoError(w, os.CopyFS(dir, os.DirFS(w.chart())))
	crd := filepath.Join(dir, "files", "crds", "autoscale.example.com_autoscalers.yaml")
	text, err := os.ReadFile(crd)
	require.NoError(w, err)
	require.NoError(w, os.WriteFile(crd, []byte(strings.Replace(string(text), "    shortNames:\n    - asc\n", "", 1)), 0o600))
	return dir
}

func (w *testEnv) installPrevious() {
	w.Helper()
	// Simulate the older CRD, because Helm does not remove fields from one that already exists.
	w.kubectl("patch", "customresourcedefinition", "autoscalers"+groupSuffix, "--type=json", `--patch=[{"op":"remove","path":"/spec/names/shortNames"}]`)
	start := time.Now()
	w.mustUpgrade(w.previousChart(), release, systemNamespace, "--set=image.tag="+previousTag)
	took := time.Since(start)
	assert.Empty(w, w.shortNames())
	w.expectVersion(previousTag)
	w.report("- the previous version is installed after %.0f s; it goes on with the AutoScaler and the ScaleBinding that it finds", took.Seconds())
}

func (w *testEnv) upgradeToCurrent() {
	w.Helper()
	bundle, err := w.caBundle(w.Context())
	require.NoError(w, err)
	w.expectAdmissionDuring("helm upgrade", func() { w.mustUpgrade(w.chart(), release, systemNamespace, "--rollback-on-failure") })
	assert.Equal(w, []string{"asc"}, w.shortNames())
	after, err := w.caBundle(w.Context())
	require.NoError(w, err)
	assert.Equal(w, string(bundle), string(after))
	w.verifyServingCerts()
	w.expectVersion(currentTag)
	w.report("- the upgrade: the CRDs have what is new, and the CA bundles are the same as before")
}

func (w *testEnv) rollback() {
	w.Helper()
	bundle, err := w.caBundle(w.Context())
	require.NoError(w, err)
	w.expectAdmissionDuring("helm rollback", func() {
		w.helm("rollback", release, "1", "--namespace="+systemNamespace, "--wait", "--timeout=3m")
	})
	assert.Empty(w, w.shortNames(), "the CRDs must be rolled back too")
	after, err := w.caBundle(w.Context())
	require.NoError(w, err)
	assert.Equal(w, string(bundle), string(after))
	w.expectVersion(previousTag)
}

func (w *testEnv) reinstall() {
	w.Helper()
	w.mustUpgrade(w.chart(), release, systemNamespace, "--take-ownership")
	assert.Equal(w, []string{"asc"}, w.shortNames())
	w.verifyServingCerts()
	w.expectVersion(currentTag)
}

// expectAdmissionDuring repeatedly dry-runs a valid and an invalid AutoScaler while do runs. The
// operator must answer every request correctly.
func (w *testEnv) expectAdmissionDuring(what string, do func()) {
	w.Helper()
	ctx, cancel := context.WithCancel(w.Context())
	defer cancel()
	var wg sync.WaitGroup
	var requests int
	var failed []string
	wg.Go(func() {
		ticker := time.NewTicker(pollInterval)
		defer ticker.Stop()
		for ctx.Err() == nil {
			requests++
			valid := builders.MakeAutoScaler(shop, "trial").Target("trial").Metric("items", "items", "100").Obj()
			if err := w.client.Create(ctx, valid, client.DryRunAll); err != nil && ctx.Err() == nil {
				failed = append(failed, fmt.Sprintf("%s: %v", time.Now().Format(time.TimeOnly), err))
			}
			err := w.client.Create(ctx, w.invalidAutoScaler(shop), client.DryRunAll)
			if ctx.Err() == nil && (err == nil || !strings.Contains(err.Error(), invalidField)) {
				failed = append(failed, fmt.Sprintf("%s: invalid AutoScaler: %v", time.Now().Format(time.TimeOnly), err))
			}
			select {
			case <-ctx.Done():
			case <-ticker.C:
			}
		}
	})
	start := time.Now()
	do()
	took := time.Since(start)
	cancel()
	wg.Wait()
	assert.Empty(w, failed, "an admission failed during %s", what)
	assert.Greater(w, requests, 5)
	w.report("- `%s` took %.0f s; meanwhile %d AutoScalers that are right were admitted, and as many that are wrong refused", what, took.Seconds(), requests)
}

// invalidField is the field that the webhook reports for invalidAutoScaler.
const invalidField = "spec.schedules[0].start"

// caBundleReinjection simulates a tool that replaces the webhook configurations with rendered manifests.
func (w *testEnv) caBundleReinjection() {
	w.Helper()
	bundle, err := w.caBundle(w.Context())
	require.NoError(w, err)
	var rendered []string
	for document := range strings.SplitSeq(w.helm("get", "manifest", release, "--namespace="+systemNamespace), "\n---\n") {
		if strings.Contains(document, "\nkind: ValidatingWebhookConfiguration\n") || strings.Contains(document, "\nkind: MutatingWebhookConfiguration\n") {
			rendered = append(rendered, document)
		}
	}
	require.Len(w, rendered, 2)
	text := strings.Join(rendered, "\n---\n")
	require.NotContains(w, text, "caBundle:")
	path := filepath.Join(w.dir, "webhooks.yaml")
	require.NoError(w, os.WriteFile(path, []byte(text), 0o600))

	// Removing and reinjecting the bundle adds two generations, however fast the injector is.
	before, start := w.generation(), time.Now()
	w.kubectl("replace", "--filename="+path)
	w.eventually("the CA bundles to be reinjected", timeout, func(ctx context.Context) error {
		now, err := w.caBundle(ctx)
		if err == nil && !bytes.Equal(now, bundle) {
			err = errors.New("the CA bundle differs")
		}
		return err
	})
	took := time.Since(start)
	assert.Equal(w, before+2, w.generation())
	w.waitForInvalidDenied(shop)
	w.report("- `kubectl replace` of both webhook configurations without a `caBundle`: cert-manager's injector had put it back %.1f s after the command was given", took.Seconds())
}

// generation returns the generation of the release's ValidatingWebhookConfiguration.
func (w *testEnv) generation() int64 {
	w.Helper()
	var v admissionv1.ValidatingWebhookConfiguration
	require.NoError(w, w.client.Get(w.Context(), client.ObjectKey{Name: release}, &v))
	return v.Generation
}
