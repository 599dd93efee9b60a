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
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// The poll interval and scale-down window of most drills, in seconds. Any pending scale-down happens
// within pastWindow.
const (
	drillPoll   = 5
	drillWindow = 15
	pastWindow  = (drillWindow + 2*drillPoll) * time.Second
)

// shopLoadQuery is the load query with a literal namespace, for querying Prometheus directly.
const shopLoadQuery = `sum(rate(order_items_total{namespace="` + shop + `", deployment="` + service + `"}[15s]))`

// drills injects failures around a service under load and checks that each component recovers.
func (w *testEnv) drills() {
	d, p := deployment(shop, service, 2), profile("items", load)
	a := builders.MakeAutoScaler(shop, service).Target(service).Metric("items", "items", fmt.Sprint(perReplica)).
		Bounds(2, 20).Poll(drillPoll).Window(drillWindow).Tolerance("0").Obj()
	w.create(d, p, a)
	w.Cleanup(func() { w.remove(a, d, p) })
	w.waitForCondition(shop, service, v1alpha1.ConditionReady, v1alpha1.ReasonManaging)

	w.step("in parallel", func(w *testEnv) {
		w.parallel("FC-36 certificates", (*testEnv).certificateRotation)
		w.parallel("FC-47 long and dotted names", (*testEnv).longNames)
		w.parallel("what is around the operator", func(w *testEnv) {
			w.step("a pod of the service is deleted", (*testEnv).podDeletion)
			w.step("no node takes a pod", (*testEnv).cordonedNode)
			w.step("Prometheus is stopped", (*testEnv).prometheusOutage)
		})
	})
	w.step("the leader's pod is deleted while a scale-down is pending", func(w *testEnv) {
		w.leaderFailover(10)
	})
	w.step("the leader's pod is killed while a scale-down is pending", func(w *testEnv) {
		w.leaderFailover(8, "--grace-period=0", "--force")
	})
	w.step("the leader is cut off", (*testEnv).leaderPartition)
	w.step("all of the operator is cut off", (*testEnv).operatorPartition)
	w.step("FC-37 the operator is down", (*testEnv).operatorOutage)
	w.step("FC-38 the operator is rolled", (*testEnv).operatorRollout)
	w.step("the API server restarts", (*testEnv).apiServerOutage)
	w.setLoad(0)
}

func (w *testEnv) parallel(name string, run func(*testEnv)) {
	w.Helper()
	w.step(name, func(w *testEnv) {
		w.Parallel()
		run(w)
	})
}

// scaleByLoad sets the load for count replicas and waits until they are ready.
func (w *testEnv) scaleByLoad(count int32) {
	w.Helper()
	w.setLoadFor(count)
	w.waitForReplicas(shop, service, count, 2*timeout)
}

// setLoadFor stays half a replica below the capacity of count, so that noise does not add a replica.
func (w *testEnv) setLoadFor(count int32) {
	w.Helper()
	w.setLoad(int(count)*perReplica - perReplica/2)
}

// waitForOperator waits until the operator is rolled out and has a leader.
func (w *testEnv) waitForOperator() {
	w.Helper()
	w.waitForRollout(systemNamespace, release)
	w.eventually("a pod to lead", timeout, func(ctx context.Context) error {
		leader, err := w.leader(ctx)
		if err == nil {
			err = w.client.Get(ctx, client.ObjectKey{Namespace: systemNamespace, Name: podOf(leader)}, &corev1.Pod{})
		}
		return err
	})
}

func (w *testEnv) lease(ctx context.Context) (*coordinationv1.Lease, error) {
	return w.clientset.CoordinationV1().Leases(systemNamespace).Get(ctx, binding.FieldManager, metav1.GetOptions{})
}

// leaderSince returns when the leader acquired the lease.
func (w *testEnv) leaderSince() time.Time {
	w.Helper()
	lease, err := w.lease(w.Context())
	require.NoError(w, err)
	require.NotNil(w, lease.Spec.AcquireTime)
	return lease.Spec.AcquireTime.Time
}

// leader returns the holder identity of the operator's lease.
func (w *testEnv) leader(ctx context.Context) (string, error) {
	lease, err := w.lease(ctx)
	if err != nil {
		return "", err
	}
	if holder := lease.Spec.HolderIdentity; holder != nil && *holder != "" {
		return *holder, nil
	}
	return "", errors.New("the lease has no holder")
}

func podOf(leader string) string {
	pod, _, _ := strings.Cut(leader, "_")
	return pod
}

// waitForNewLeader returns how long it waited.
func (w *testEnv) waitForNewLeader(before string) time.Duration {
	w.Helper()
	return w.eventually("a leader other than "+before, timeout, func(ctx context.Context) error {
		now, err := w.leader(ctx)
		if err == nil && now == before {
			err = errors.New("the leader has not changed")
		}
		return err
	})
}

// expectScaleDenied checks that the guard denies a manual scale and names the owner.
func (w *testEnv) expectScaleDenied(name, holder string) {
	w.Helper()
	_, err := w.run(w.tools.Path(binaries.Kubectl), "--namespace="+shop, "scale", "deployment", name, "--replicas=1")
	require.ErrorContains(w, err, "AutoScaler "+holder+" holds the replica count of Deployment "+shop+"/"+name)
	assert.ErrorContains(w, err, "pause it first")
}

// waitForLoadAtMost and waitForLoadAbove wait until Prometheus has seen the load change.
func (w *testEnv) waitForLoadAtMost(items float64) {
	w.Helper()
	w.waitForLoad(func(now float64) bool { return now <= items })
}

func (w *testEnv) waitForLoadAbove(items float64) {
	w.Helper()
	w.waitForLoad(func(now float64) bool { return now > items })
}

func (w *testEnv) waitForLoad(cond func(items float64) bool) {
	w.Helper()
	w.eventually("the measured load to change", timeout, func(ctx context.Context) error {
		items, err := w.queryPrometheus(ctx, shopLoadQuery)
		if err == nil && !cond(items) {
			err = fmt.Errorf("load is %v", items)
		}
		return err
	})
}

// createBystander creates an unmanaged Deployment and returns its name.
func (w *testEnv) createBystander() string {
	w.Helper()
	d := deployment(shop, "bystander-"+shortHash(w.Name()), 1)
	w.create(d)
	w.Cleanup(func() { w.remove(d) })
	w.waitForRollout(shop, d.Name)
	return d.Name
}

func (w *testEnv) rolloutRestart(name string) {
	w.Helper()
	w.kubectl("--namespace="+shop, "rollout", "restart", "deployment/"+name)
	w.waitForRollout(shop, name)
}

func (w *testEnv) expectNoScaling(namespace, name string, since time.Time) {
	w.Helper()
	assert.NotEmpty(w, w.recorder.since(namespace, name, time.Time{}), "the recorder must have seen the Deployment")
	assert.Empty(w, w.recorder.since(namespace, name, since), "unexpected replica change")
}

// attempts is the result of repeat.
type attempts struct {
	done     int
	failures []string
	// last is when the last failure was seen.
	last time.Time
}

// lastAfter returns the time from start to the last failure, or 0 if there was none.
func (t attempts) lastAfter(start time.Time) time.Duration {
	if t.last.IsZero() {
		return 0
	}
	return t.last.Sub(start)
}

// repeat calls do periodically in the background until stop is called.
func (w *testEnv) repeat(every time.Duration, do func(context.Context) error) (stop func() attempts) {
	w.Helper()
	ctx, cancel := context.WithCancel(w.Context())
	found := make(chan attempts, 1)
	go func() {
		var t attempts
		ticker := time.NewTicker(every)
		defer ticker.Stop()
		for {
			err := do(ctx)
			if ctx.Err() != nil {
				found <- t
				return
			}
			t.done++
			if err != nil {
				t.last = time.Now()
				t.failures = append(t.failures, t.last.Format(time.TimeOnly)+" "+err.Error())
			}
			select {
			case <-ctx.Done():
			case <-ticker.C:
			}
		}
	}()
	return func() attempts {
		cancel()
		return <-found
	}
}

// dryRunCreate sends a valid AutoScaler through both webhooks without storing it.
func (w *testEnv) dryRunCreate(ctx context.Context) error {
	a := builders.MakeAutoScaler(shop, "admitted").Target("nobody").Metric("items", "items", fmt.Sprint(perReplica)).Obj()
	return w.client.Create(ctx, a, client.DryRunAll)
}
