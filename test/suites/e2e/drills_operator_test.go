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
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// operatorOutage checks that normal cluster operations work while the operator is down.
func (w *testEnv) operatorOutage() {
	w.requireLocalNode("it scales the cluster's DNS and restarts its API server")
	bystander := w.createBystander()
	toDelete := builders.MakeAutoScaler(shop, "leaving").Target(bystander).Metric("items", "items", fmt.Sprint(perReplica)).DryRun().Obj()
	w.create(toDelete)
	w.Cleanup(func() { w.remove(toDelete) })
	w.scaleByLoad(10)
	w.waitForOperator()
	w.Cleanup(func() { w.scaleOperator(2) })
	w.scaleOperator(0)
	since := time.Now()

	w.step("the cluster's DNS is scaled", func(w *testEnv) {
		for _, count := range []string{"2", "1"} {
			w.kubectl("--namespace=kube-system", "scale", "deployment/coredns", "--replicas="+count)
			w.waitForRollout("kube-system", "coredns")
		}
	})
	w.step("an HPA is created, and a Node, and both go", func(w *testEnv) {
		hpa := builders.HPA("kube-system", "drill", "coredns")
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "drill"}}
		w.create(hpa, node)
		w.remove(hpa, node)
	})
	w.step("Deployments are rolled out, the held one too", func(w *testEnv) {
		w.rolloutRestart(bystander)
		w.rolloutRestart(service)
		w.waitForReplicas(shop, service, 10, timeout)
	})
	w.step("the API server restarts", func(w *testEnv) {
		w.restartAPIServer()
		w.rolloutRestart(bystander)
	})
	w.step("the held count is kept", func(w *testEnv) {
		// An API server that has just started has not read the ScaleGuards yet.
		took := w.eventually("the guard to be back", timeout, func(context.Context) error {
			if output, _ := w.dryRunScale(shop, service); !strings.Contains(output, "holds the replica count") {
				return errors.New(output)
			}
			return nil
		})
		w.expectScaleDenied(service, service)
		w.report("- FC-37 The guard is back %.1f s after the API server, without the operator", took.Seconds())
	})
	w.step("specs of AutoScalers wait, and nothing else of them", func(w *testEnv) { w.checkEditsDuringOutage(toDelete) })
	w.expectNoScaling(shop, service, since)
	downtime := time.Since(since)

	start := time.Now()
	w.scaleOperator(2)
	w.waitForOperator()
	back := time.Since(start)
	w.scaleByLoad(12)
	w.report("- FC-37 The operator is at 0 for %.0f s: the DNS is scaled up and down, an HPA and a Node come and go, Deployments roll out, the API server restarts; "+
		"the held count stays 10 and a person's scale is refused. At 2 again, both are Ready after %.1f s, and it scales 10 → 12 with the load.", downtime.Seconds(), back.Seconds())
}

// scaleOperator waits for the rollout and, when scaling to zero, for the pods to be deleted.
func (w *testEnv) scaleOperator(count int) {
	w.Helper()
	w.kubectl("--namespace="+systemNamespace, "scale", "deployment/"+release, fmt.Sprintf("--replicas=%d", count))
	w.waitForRollout(systemNamespace, release)
	if count == 0 {
		w.kubectl("--namespace="+systemNamespace, "wait", "pods", "--selector="+podLabel+"="+release, "--for=delete", "--timeout="+timeout.String())
	}
}

// checkEditsDuringOutage expects creates and spec changes to fail, and label changes, status updates
// and deletes to succeed.
func (w *testEnv) checkEditsDuringOutage(toDelete *v1alpha1.AutoScaler) {
	w.Helper()
	a, err := w.autoscaler(w.Context(), shop, service)
	require.NoError(w, err)
	a.Spec.MaxReplicas++
	err = w.client.Update(w.Context(), a)
	require.ErrorContains(w, err, "failed calling webhook")
	require.ErrorContains(w, err, release+"-webhook."+systemNamespace+".svc", "the error must name the webhook Service")
	w.report("- FC-37 A changed spec is refused meanwhile: `%v`", err)
	require.ErrorContains(w, w.dryRunCreate(w.Context()), "failed calling webhook")

	w.kubectl("--namespace="+shop, "label", "autoscaler", service, "drill=true")
	a, err = w.autoscaler(w.Context(), shop, service)
	require.NoError(w, err)
	require.NoError(w, w.client.Status().Update(w.Context(), a))
	w.remove(toDelete)
}

// restartAPIServer returns the downtime.
func (w *testEnv) restartAPIServer() time.Duration {
	w.Helper()
	start := time.Now()
	require.NoError(w, w.node.Cluster().StopAPIServer())
	require.NoError(w, w.node.Cluster().StartAPIServer(w.Context()))
	w.eventually("the API server to answer", timeout, func(ctx context.Context) error {
		return w.client.Get(ctx, client.ObjectKey{Name: shop}, &corev1.Namespace{})
	})
	return time.Since(start)
}

// operatorRollout restarts all replicas while continuously creating AutoScalers.
func (w *testEnv) operatorRollout() {
	w.waitForOperator()
	before := w.operatorPods(release, systemNamespace)
	stop := w.repeat(200*time.Millisecond, w.dryRunCreate)
	start := time.Now()
	w.kubectl("--namespace="+systemNamespace, "rollout", "restart", "deployment/"+release)
	w.waitForRollout(systemNamespace, release)
	w.eventually("the old pods to be gone", timeout, func(ctx context.Context) error {
		for i := range before {
			err := w.client.Get(ctx, client.ObjectKeyFromObject(&before[i]), &corev1.Pod{})
			if client.IgnoreNotFound(err) != nil || err == nil {
				return errors.Join(err, fmt.Errorf("%s still exists", before[i].Name))
			}
		}
		return nil
	})
	took := time.Since(start)
	admitted := stop()
	assert.Empty(w, admitted.failures)
	assert.Greater(w, admitted.done, int(took.Seconds()), "too few creates were attempted")
	w.waitForOperator()
	w.report("- FC-38 The operator is rolled: %.0f s, and %d AutoScalers were created meanwhile, without a failure.", took.Seconds(), admitted.done)
}

// apiServerOutage restarts the API server while the operator is running.
func (w *testEnv) apiServerOutage() {
	w.requireLocalNode("its API server is restarted")
	w.scaleByLoad(12)
	w.waitForOperator()
	since := time.Now()
	downtime := w.restartAPIServer()
	up := time.Now()
	w.eventually("the lease to be renewed", timeout, func(ctx context.Context) error {
		lease, err := w.clientset.CoordinationV1().Leases(systemNamespace).Get(ctx, binding.FieldManager, metav1.GetOptions{})
		if err == nil && (lease.Spec.RenewTime == nil || lease.Spec.RenewTime.Before(&metav1.MicroTime{Time: up})) {
			err = fmt.Errorf("last renewed at %v", lease.Spec.RenewTime)
		}
		return err
	})
	led := time.Since(up)
	w.waitForOperator()
	w.consistently("no scale-down after recovery", pastWindow, w.hasReplicas(service, 12))
	w.expectNoScaling(shop, service, since)
	start := time.Now()
	w.scaleByLoad(14)
	w.report("- The API server restarts under the operator: away for %.1f s, a leader %.1f s later; nothing is removed, then 12 → 14 after %.0f s.",
		downtime.Seconds(), led.Seconds(), time.Since(start).Seconds())
}
