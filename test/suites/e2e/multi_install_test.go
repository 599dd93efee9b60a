//go:build release

package e2e

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// Names of the second install's objects and of the Deployment it scales.
const (
	secondName = secondRelease + "-autoscale-operator"
	packing    = "packing"
)

// twoInstalls runs two operators that watch different namespaces, and uninstalls both afterwards.
func (w *testEnv) twoInstalls() {
	w.uninstall(release, systemNamespace)
	w.setupWarehouse()
	w.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: second}})
	d, p := deployment(shop, service, 2), profile("items", load)
	a := builders.MakeAutoScaler(shop, service).Target(service).Metric("items", "items", fmt.Sprint(perReplica)).
		Poll(5).Window(longWindow).Tolerance("0").Obj()
	w.Cleanup(func() {
		w.setLoad(0)
		w.uninstall(secondRelease, second)
		w.uninstall(release, systemNamespace)
		w.removeNamespaces(second, warehouse)
		w.remove(a, d, p)
	})
	w.createReadyService(d)
	start := time.Now()
	w.mustUpgrade(w.chart(), release, systemNamespace, "--set=watchNamespaces={"+shop+"}")
	took := time.Since(start)
	// The certificate must last long enough to install and use the second release.
	k := w.newManualIssuer(2*took + 25*time.Second)
	w.mustUpgrade(w.chart(), secondRelease, second, "--set=watchNamespaces={"+warehouse+"}", "--set=crds.enabled=false",
		"--set=certificates.mode=provided", "--set=certificates.secretName="+k.secret)
	k.injectCABundle()

	require.True(w, w.step("each refuses what is wrong in its own namespace, and nowhere else", (*testEnv).admissionIsScoped))
	w.create(p, a)
	w.createWarehouseWorkloads("130", packing)
	w.setLoad(loadOf4)
	require.True(w, w.step("FC-36 the second one's certificate expires, and is followed by another", func(w *testEnv) { k.expireAndRenew(w) }))
	w.step("another mode of certificates comes with an upgrade", (*testEnv).switchCertificateModes)
	var first snapshot
	require.True(w, w.step("each scales what is its own", func(w *testEnv) {
		w.waitForReplicas(shop, service, 4, 2*timeout)
		w.waitForReplicas(warehouse, packing, 3, 2*timeout)
		first = w.waitForManaged(shop, service)
		other := w.waitForManaged(warehouse, packing)
		w.report("- two installs: one scaled %s/%s to %d, the other one %s/%s to %d", shop, service, first.replicas, warehouse, packing, other.replicas)
	}))
	w.step("each has rights in its own namespace, and nowhere else", (*testEnv).permissionsAreScoped)
	w.step("another install that would overlap is refused, and leaves nothing", (*testEnv).overlappingInstall)
	w.step("one goes, and its guard with it; the other one stays", func(w *testEnv) { w.uninstallSecond(first) })
}

// switchCertificateModes upgrades the second install to a generated certificate, then to cert-manager.
func (w *testEnv) switchCertificateModes() {
	for _, mode := range []string{"generated", "cert-manager"} {
		w.mustUpgrade(w.chart(), secondRelease, second, "--set=watchNamespaces={"+warehouse+"}", "--set=crds.enabled=false",
			"--set=certificates.mode="+mode, "--force-conflicts")
		w.waitForInvalidDenied(warehouse)
	}
}

// uninstall ignores a missing release.
func (w *testEnv) uninstall(name, namespace string, flags ...string) {
	w.Helper()
	_, err := w.tryHelm(append([]string{"uninstall", name, "--namespace=" + namespace, "--ignore-not-found", "--wait"}, flags...)...)
	assert.NoError(w, err)
}

// admissionIsScoped checks both watched namespaces and an unwatched one.
func (w *testEnv) admissionIsScoped() {
	for _, namespace := range []string{shop, warehouse} {
		w.waitForInvalidDenied(namespace)
	}
	require.NoError(w, w.client.Create(w.Context(), w.invalidAutoScaler(monitoring), client.DryRunAll), "no webhook applies to an unwatched namespace")
	w.report("- an AutoScaler that is wrong is refused in %s and in %s, and in %s nobody is asked", shop, warehouse, monitoring)
}

func (w *testEnv) waitForInvalidDenied(namespace string) {
	w.Helper()
	w.eventually("an operator to deny an invalid AutoScaler in "+namespace, timeout, func(ctx context.Context) error {
		err := w.client.Create(ctx, w.invalidAutoScaler(namespace), client.DryRunAll)
		if err == nil || !strings.Contains(err.Error(), invalidField) {
			return errors.Join(errors.New("not denied by the webhook"), err)
		}
		return nil
	})
}

// dryRunScale runs `kubectl scale` as a server-side dry run and returns the output.
func (w *testEnv) dryRunScale(namespace, name string) (string, error) {
	w.Helper()
	return w.run(w.tools.Path(binaries.Kubectl), "--namespace="+namespace, "scale", "deployment", name, "--replicas=7", "--dry-run=server")
}

// permissionsAreScoped checks that each operator has access only to its watched namespace.
func (w *testEnv) permissionsAreScoped() {
	first, other := account(systemNamespace, release), account(second, secondName)
	in := func(namespace string) []request {
		return []request{
			{"get list watch", "deployments.apps", namespace},
			{"get update", "deployments.apps/scale", namespace},
			{"get list watch", "autoscalers.autoscale.example.com", namespace},
			{"create get update delete", "scalebindings.autoscale.example.com", namespace},
			{"get list watch", "horizontalpodautoscalers.autoscaling", namespace},
		}
	}
	w.expectAccess(true, first, in(shop))
	w.expectAccess(true, other, in(warehouse))
	n := w.expectAccess(false, first, append(in(warehouse), in(monitoring)...)) + w.expectAccess(false, other, append(in(shop), in(monitoring)...)) +
		w.expectAccess(false, first, in("")) + w.expectAccess(false, other, in("")) +
		w.expectAccess(false, first, forbiddenRequests) + w.expectAccess(false, other, []request{{"create get update", "leases.coordination.k8s.io", systemNamespace}})
	w.report("- rights end at `watchNamespaces`: %d SubjectAccessReviews about other namespaces denied", n)
}

// overlappingInstall expects a third install to fail if its namespaces are already watched.
func (w *testEnv) overlappingInstall() {
	one := fmt.Sprintf(`release %q in namespace %q (ValidatingWebhookConfiguration %s)`, release, systemNamespace, release)
	other := fmt.Sprintf(`release %q in namespace %q (ValidatingWebhookConfiguration %s)`, secondRelease, second, secondName)
	for _, tc := range []struct {
		flags []string
		want  []string
	}{
		{nil, []string{"watches the namespaces", "and this one would watch all"}},
		{[]string{"--set=watchNamespaces={" + shop + "}"}, []string{one + " watches the namespace " + shop, "Each namespace has one operator"}},
		{[]string{"--set=watchNamespaces={" + monitoring + "," + warehouse + "}"}, []string{other + " watches the namespace " + warehouse, "Each namespace has one operator"}},
	} {
		output, err := w.upgrade(w.chart(), thirdRelease, third, append(tc.flags, "--set=crds.enabled=false")...)
		if !assert.Error(w, err, tc.flags) {
			w.uninstall(thirdRelease, third)
		}
		for _, want := range tc.want {
			assert.Contains(w, output, want)
		}
		w.expectNotFound(&admissionv1.ValidatingWebhookConfiguration{}, thirdRelease+"-autoscale-operator")
		w.expectNotFound(&corev1.Namespace{}, third)
	}
	w.report("- a third install is refused by name of the one that is there: for all namespaces, for the first one's, and for one of the second one's; nothing of it is left")
}

func (w *testEnv) expectNotFound(o client.Object, name string) {
	w.Helper()
	err := w.client.Get(w.Context(), client.ObjectKey{Name: name}, o)
	assert.True(w, apierrors.IsNotFound(err), "%T %s: %v", o, name, err)
}

// uninstallSecond checks that an uninstall removes only that release's guard.
func (w *testEnv) uninstallSecond(first snapshot) {
	for namespace, name := range map[string]string{shop: service, warehouse: packing} {
		output, err := w.dryRunScale(namespace, name)
		require.Error(w, err)
		assert.Contains(w, output, "holds the replica count of Deployment "+namespace+"/"+name)
	}
	w.kubectl("--namespace="+monitoring, "scale", "deployment", "prometheus", "--replicas=1", "--dry-run=server")

	w.uninstall(secondRelease, second)
	w.eventually("the second install's guard to be gone", timeout, func(context.Context) error {
		_, err := w.dryRunScale(warehouse, packing)
		return err
	})
	require.NoError(w, w.client.Create(w.Context(), w.invalidAutoScaler(warehouse), client.DryRunAll))
	output, err := w.dryRunScale(shop, service)
	require.Error(w, err)
	assert.Contains(w, output, "holds the replica count")
	w.waitForInvalidDenied(shop)
	w.expectUnchanged(first)
	b, err := w.binding(w.Context(), warehouse, packing)
	require.NoError(w, err)
	assert.Equal(w, v1alpha1.PhaseHeld, b.Status.Phase, "the binding must survive the uninstall")
	w.report("- with the second one uninstalled, the warehouse's count is anybody's, and the shop's is still guarded")
}
