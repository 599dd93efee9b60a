//go:build release

package e2e

import (
	"context"
	"fmt"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/node"
)

// podDeletion checks that the operator leaves replacing a pod to the ReplicaSet.
func (w *testEnv) podDeletion() {
	w.scaleByLoad(4)
	pods := w.servicePods()
	require.Len(w, pods, 4)
	since := time.Now()
	require.NoError(w, w.client.Delete(w.Context(), &pods[0]))

	took := w.eventually("another pod to be Ready", timeout, func(context.Context) error {
		for _, p := range w.recorder.podsSince(since) {
			if !p.ready.IsZero() {
				return nil
			}
		}
		return fmt.Errorf("new pods: %+v", w.recorder.podsSince(since))
	})
	w.consistently("no scaling under constant load", 2*drillPoll*time.Second, w.hasReplicas(service, 4))
	w.waitForReplicas(shop, service, 4, timeout)
	assert.Len(w, w.recorder.podsSince(since), 1)
	w.expectNoScaling(shop, service, since)
	w.report("- A pod of the service is deleted: another one is Ready after %.1f s; the operator wrote nothing.", took.Seconds())
}

// servicePods excludes terminating pods.
func (w *testEnv) servicePods() []corev1.Pod {
	w.Helper()
	var list corev1.PodList
	require.NoError(w, w.client.List(w.Context(), &list, client.InNamespace(shop), client.MatchingLabels{"app": service}))
	var alive []corev1.Pod
	for i := range list.Items {
		if list.Items[i].DeletionTimestamp == nil {
			alive = append(alive, list.Items[i])
		}
	}
	return alive
}

// prometheusOutage changes the load while Prometheus is down. Prometheus restarts with no data.
func (w *testEnv) prometheusOutage() {
	w.scaleByLoad(8)
	scale := func(replicas string) {
		w.kubectl("--namespace="+monitoring, "scale", "deployment/prometheus", "--replicas="+replicas)
	}
	since := time.Now()
	scale("0")
	w.Cleanup(func() { scale("1"); w.waitForRollout(monitoring, "prometheus") })
	message := w.waitForCondition(shop, service, v1alpha1.ConditionMetricsAvailable, prometheus.ReasonUnreachable)
	w.waitForCondition(shop, service, v1alpha1.ConditionScalingLimited, scaling.RuleAllMetricsInvalid)
	w.setLoadFor(3)
	w.consistently("no scale-down without metrics", pastWindow, w.hasReplicas(service, 8))
	w.setLoadFor(14)
	w.consistently("no scale-up without metrics", 2*drillPoll*time.Second, w.hasReplicas(service, 8))
	w.setLoadFor(8)
	downtime := time.Since(since)

	scale("1")
	w.waitForRollout(monitoring, "prometheus")
	back := time.Now()
	// Change the query so that it runs immediately. The failed one is in backoff, and by its next retry
	// Prometheus may already see the full load.
	w.kubectl("patch", "metricprofile", "items", "--type=merge", "--patch="+fmt.Sprintf(`{"spec":{"query":%q}}`, "1 * "+load))
	w.waitForCondition(shop, service, v1alpha1.ConditionMetricsAvailable, v1alpha1.ReasonSamplesValid)
	took := time.Since(back)
	lowest := int32(8)
	w.consistently("no scale-down on partial data after the restart", pastWindow, func(ctx context.Context) error {
		a, err := w.autoscaler(ctx, shop, service)
		if err != nil {
			return err
		}
		lowest = min(lowest, *a.Status.RecommendedReplicas)
		return w.hasReplicas(service, 8)(ctx)
	})
	assert.Less(w, lowest, int32(8), "partial data must have lowered the recommendation")
	w.expectNoScaling(shop, service, since)
	w.scaleByLoad(10)
	w.report("- Prometheus is stopped for %.0f s while the load falls and rises: 8 replicas throughout, `Unreachable: %s`. "+
		"Started with an empty store, it has a valid sample after %.1f s, and its first answers ask for %d replicas; nothing is removed, then 8 → 10 with the load.",
		downtime.Seconds(), message, took.Seconds(), lowest)
}

// cordonedNode checks that unschedulable pods do not cause further scale-ups.
func (w *testEnv) cordonedNode() {
	w.requireLocalNode("all nodes are cordoned")
	w.scaleByLoad(4)
	since := time.Now()
	w.kubectl("cordon", node.Name)
	w.Cleanup(func() { w.kubectl("uncordon", node.Name) })
	w.setLoadFor(8)
	w.eventually("spec.replicas to be 8", timeout, w.hasReplicas(service, 8))
	const holdSeconds = 3 * drillPoll
	w.consistently("no further scale-up while pods are Pending", holdSeconds*time.Second, w.hasReplicas(service, 8))
	_, ready, err := w.replicaCounts(w.Context(), shop, service)
	require.NoError(w, err)
	assert.EqualValues(w, 4, ready)
	a, err := w.autoscaler(w.Context(), shop, service)
	require.NoError(w, err)
	assert.Equal(w, new(int32(8)), a.Status.AppliedReplicas)
	assert.Equal(w, new(int32(4)), a.Status.ReadyReplicas, "Pending pods must not count as ready")
	pending := 0
	for _, pod := range w.servicePods() {
		if pod.Status.Phase == corev1.PodPending {
			pending++
		}
	}
	assert.Equal(w, 4, pending)

	start := time.Now()
	w.kubectl("uncordon", node.Name)
	w.waitForReplicas(shop, service, 8, timeout)
	changes := w.recorder.since(shop, service, since)
	w.report("- The node is cordoned: 4 → 8 replicas in %d writes, 4 of them Pending, and no further for %d s; uncordoned, all are Ready after %.1f s.",
		len(changes), holdSeconds, time.Since(start).Seconds())
}
