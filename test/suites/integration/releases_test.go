//go:build integration

package integration

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	ctrl "sigs.k8s.io/controller-runtime"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

var (
	asHelm   = []string{"--server-side", "--force-conflicts", "--field-manager=helm"}
	asArgoCD = []string{"--server-side", "--force-conflicts", "--field-manager=argocd-controller"}
)

// guardedWorker returns a harness whose guard is closed for a workload of 3 replicas.
func guardedWorker(t *testing.T) *harness {
	t.Helper()
	h := busyWorker(t)
	h.closeGuard()
	return h
}

// finishDeploy lets the operator look at the free binding, when it asks to.
func (h *harness) finishDeploy() {
	h.Helper()
	r := h.reconciler.Retention()
	r.Client = admin
	request := ctrl.Request{NamespacedName: h.key("web")}
	result, err := r.Reconcile(h.Context(), request)
	require.NoError(h, err)
	require.Positive(h, result.RequeueAfter)
	for end := h.clock.Now().Add(70 * time.Second); result.RequeueAfter > 0; {
		h.advance(result.RequeueAfter)
		require.True(h, h.clock.Now().Before(end), "it stops looking after a minute")
		result, err = r.Reconcile(h.Context(), request)
		require.NoError(h, err)
	}
}

// setClockToNow aligns the operator's clock with the API server's, which dates the guard's records.
func (h *harness) setClockToNow() { h.clock.SetTime(time.Now()) }

func TestADeployThatRemovesTheAutoScaler(t *testing.T) {
	for mode, flags := range applyModes {
		t.Run("gets its higher count, "+mode, func(t *testing.T) {
			h := guardedWorker(t)
			h.mustApply(6, flags...)
			require.Equal(t, int32(3), h.replicas())
			h.remove("web")
			assert.Equal(t, int32(6), h.replicas())
			assert.Len(t, h.events.take("DeployApplied"), 1)
		})
		t.Run("does not get its lower count, "+mode, func(t *testing.T) {
			h := guardedWorker(t)
			h.mustApply(2, flags...)
			h.remove("web")
			assert.Equal(t, int32(3), h.replicas())
		})
		for name, replicas := range map[string]int32{"without a count": -1, "with the current count": 3} {
			t.Run("does not get the count of an earlier deploy if it comes "+name+", "+mode, func(t *testing.T) {
				h := guardedWorker(t)
				h.mustApply(6, flags...)
				output, err := h.kubectl(h.manifest("-next", replicas), append([]string{"apply", "-f", "-"}, flags...)...)
				require.NoError(t, err, output)
				h.remove("web")
				assert.Equal(t, int32(3), h.replicas())
			})
		}
	}
	t.Run("gets its higher count if the operator has scaled in between", func(t *testing.T) {
		h := guardedWorker(t)
		h.mustApply(9, asHelm...)
		h.metrics.Value(500)
		h.next()
		require.Equal(t, int32(5), h.replicas())
		h.remove("web")
		assert.Equal(t, int32(9), h.replicas())
	})
	t.Run("gets its higher count if it deletes the AutoScaler first", func(t *testing.T) {
		h := guardedWorker(t)
		h.setClockToNow()
		h.remove("web")
		h.mustApply(6, asArgoCD...)
		require.Equal(t, int32(3), h.replicas(), "the guard is still closed")
		h.finishDeploy()
		assert.Equal(t, int32(6), h.replicas())
	})
	for name, worker := range map[string]func(*testing.T) *harness{"running": busyWorker, "idle": idleWorker} {
		t.Run("gets no more than the maximum of an AutoScaler that becomes a dry run, "+name, func(t *testing.T) {
			h := worker(t)
			h.closeGuard()
			h.setClockToNow()
			h.mustApply(15, asHelm...)
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun, a.Spec.MaxReplicas = true, 5 })
			h.poll()
			h.finishDeploy()
			assert.Equal(t, int32(5), h.replicas())
		})
	}
	for name, meanwhile := range map[string]func(h *harness){
		"the deploy is long over":  func(h *harness) { h.advance(6 * time.Minute) },
		"the AutoScaler is paused": func(h *harness) { h.setPaused(true) },
		"another AutoScaler waits": func(h *harness) { h.create(h.queueWorker("renamed").ClaimPolicy(v1alpha1.ClaimWait).Obj()) },
		"an HPA follows":           func(h *harness) { h.create(builders.HPA(h.namespace, "web", "web")) },
		"somebody has used kubectl scale": func(h *harness) {
			h.scaleByHand(0)
			h.scaleByHand(3)
			h.scaleByHand(4)
			h.scaleByHand(3)
		},
	} {
		t.Run("keeps the count if "+name, func(t *testing.T) {
			h := guardedWorker(t)
			h.mustApply(6, asHelm...)
			h.mustKubectl("delete", "scaleguards", "--all")
			h.awaitGuard("web", false)
			meanwhile(h)
			h.remove("web")
			assert.Equal(t, int32(3), h.replicas())
			assert.True(t, h.binding().Free())
		})
	}
}

func TestADeployOfZeroThatRemovesAnIdleAutoScaler(t *testing.T) {
	for name, deploy := range map[string]func(h *harness){
		"the 0 may be a copy": func(h *harness) { h.mustApply(0, asArgoCD...) },
		"a client-side Helm only owns the 0 because its count was kept": func(h *harness) {
			h.closeGuard()
			for _, patch := range []string{`{"spec":{"replicas":5}}`, `{"spec":{"minReadySeconds":1}}`} {
				h.mustKubectl("patch", "deployment/web", "--field-manager=helm", "-p", patch)
			}
		},
		"an HPA follows": func(h *harness) {
			h.mustApply(0, asHelm...)
			h.create(builders.HPA(h.namespace, "web", "web"))
		},
	} {
		t.Run("wakes the workload and says so if "+name, func(t *testing.T) {
			h := idlePair(t)
			deploy(h)
			h.remove("web")
			assert.Equal(t, int32(2), h.replicas())
			assert.Contains(t, strings.Join(h.events.take("Woken"), "\n"), "the 0 of the last deploy may not have been meant as a stop")
		})
	}
	t.Run("wakes the workload to only one replica if Helm has applied the 0", func(t *testing.T) {
		h := idlePair(t)
		h.mustApply(0, asHelm...)
		h.remove("web")
		assert.Equal(t, int32(1), h.replicas())
		assert.Contains(t, strings.Join(h.events.take("Woken"), "\n"), "the 0 of the last deploy may not have been meant as a stop")
	})
	t.Run("wakes the workload again if a copy of the 0 comes long after the deletion", func(t *testing.T) {
		h := idlePair(t)
		h.remove("web")
		h.advance(10 * time.Second)
		result, err := h.reconciler.Retention().Reconcile(t.Context(), ctrl.Request{NamespacedName: h.key("web")})
		require.NoError(t, err)
		require.Positive(t, result.RequeueAfter)

		h.mustApply(0, asArgoCD...)
		h.advance(result.RequeueAfter)
		_, err = h.reconciler.Retention().Reconcile(t.Context(), ctrl.Request{NamespacedName: h.key("web")})
		require.NoError(t, err)
		assert.Positive(t, h.replicas())
	})
	t.Run("wakes the workload again, once, if a copy of the 0 follows the deletion", func(t *testing.T) {
		h := idlePair(t)
		h.remove("web")
		h.mustApply(0, asArgoCD...)
		h.finishDeploy()
		assert.Positive(t, h.replicas())
		assert.Nil(t, h.binding().Spec.WokenAt)
	})
	t.Run("leaves the workload at 0 if a person's patch follows the deletion", func(t *testing.T) {
		h := idlePair(t)
		h.remove("web")
		h.mustKubectl("patch", "deployment/web", "-p", `{"spec":{"replicas":0}}`)
		h.finishDeploy()
		assert.Zero(t, h.replicas())
	})
}

func TestADeployOfAHigherCountWithoutPreserve(t *testing.T) {
	const window = 2 * time.Minute
	raised := func(t *testing.T) *harness {
		t.Helper()
		t.Parallel()
		h := newHarness(t)
		h.manage(2, h.autoscaler().Steps(10, 10).Window(int32(window/time.Second)))
		h.metrics.Value(200)
		h.pollFor(window + time.Minute)
		h.mustApply(6, asHelm...)
		h.next()
		require.Equal(t, int32(6), h.replicas())
		return h
	}
	t.Run("ends at that count if it removes the AutoScaler", func(t *testing.T) {
		h := raised(t)
		h.remove("web")
		assert.Equal(t, int32(6), h.replicas())
	})
	t.Run("is undone after one window, even if it is repeated", func(t *testing.T) {
		h := raised(t)
		h.pollFor(window - pollInterval)
		require.Equal(t, int32(6), h.replicas())
		h.mustApply(6, asHelm...)
		h.next()
		assert.Equal(t, int32(2), h.replicas())
	})
	t.Run("does not delay a scale-up", func(t *testing.T) {
		h := raised(t)
		h.metrics.Value(900)
		h.next()
		assert.Equal(t, int32(9), h.replicas())
	})
}

func TestAWakeThatTheBindingDoesNotRecord(t *testing.T) {
	// The evaluations fail, as they should while the binding cannot be updated.
	evaluate := func(h *harness) {
		h.advance(pollInterval)
		_, _ = h.reconcile("web")
	}
	woken := func(t *testing.T, cause func(*harness)) *harness {
		t.Helper()
		h := idleWorker(t)
		h.before = failing("update scalebindings", errInternal)
		cause(h)
		h.metrics.Value(300)
		evaluate(h)
		require.Equal(t, int32(3), h.replicas())
		require.True(t, h.binding().Spec.Idle)
		return h
	}
	byWork := func(*harness) {}
	for name, cause := range map[string]func(*harness){"work": byWork, "a person": func(h *harness) { h.scaleByHand(3) }} {
		t.Run("does not keep kubectl scale from stopping a workload that "+name+" woke", func(t *testing.T) {
			h := woken(t, cause)
			h.scaleByHand(0)
			evaluate(h)
			evaluate(h)
			require.Zero(t, h.replicas())
			h.before = nil
			h.requireStaysStopped()
		})
	}
	t.Run("does not undo such a stop when the AutoScaler is deleted", func(t *testing.T) {
		h := woken(t, byWork)
		h.scaleByHand(0)
		h.before = nil
		h.remove("web")
		assert.Zero(t, h.replicas())
	})
	t.Run("does not turn the operator's next 0 into a stop", func(t *testing.T) {
		h := woken(t, byWork)
		h.metrics.Value(0)
		for range 5 {
			evaluate(h)
		}
		require.Zero(t, h.replicas())
		h.before = nil
		h.requireWakes("web")
	})
	t.Run("does not turn a deploy's copy of the 0 into a stop", func(t *testing.T) {
		h := woken(t, byWork)
		h.mustApply(0, asArgoCD...)
		h.before = nil
		h.requireWakes("web")
	})
}

func TestADeployOfZeroAfterAWake(t *testing.T) {
	// With a minimum of 0, no deploy stops the workload at any time.
	woken := func(t *testing.T) *harness {
		t.Helper()
		h := idleWorker(t)
		h.requireWakes("web")
		h.edit(requireOneReplica)
		h.poll()
		return h
	}
	t.Run("keeps the count even before the guard has heard of the wake", func(t *testing.T) {
		h := idleWorker(t)
		h.closeGuard()
		h.requireWakes("web")
		output, err := h.applyManifest(0, asArgoCD...)
		require.NoError(t, err, output)
		assert.Contains(t, output, "to stop it until someone scales it up again, run: kubectl")
		assert.Equal(t, int32(3), h.replicas())
	})
	t.Run("keeps the count, and only once", func(t *testing.T) {
		h := woken(t)
		h.closeGuard()
		h.mustApply(0, asArgoCD...)
		require.Equal(t, int32(3), h.replicas())
		h.next()
		assert.Nil(t, h.binding().Spec.WokenAt)
	})
	t.Run("is undone if the guard lets it through, and the next one is a stop", func(t *testing.T) {
		h := woken(t)
		h.mustApply(0, asArgoCD...)
		h.restart()
		h.poll()
		require.Equal(t, int32(1), h.replicas(), "a wake to the minimum comes first")
		h.next()
		require.Equal(t, int32(3), h.replicas())
		h.mustApply(0, asArgoCD...)
		h.requireStaysStopped()
	})
	t.Run("is a stop a minute later", func(t *testing.T) {
		h := woken(t)
		h.pollFor(time.Minute + pollInterval)
		h.mustApply(0, asArgoCD...)
		h.requireStaysStopped()
	})
	t.Run("does not keep kubectl scale from stopping the workload", func(t *testing.T) {
		h := woken(t)
		h.closeGuard()
		h.scaleByHand(0)
		h.requireStaysStopped()
	})
}

func TestADeployDuringAPause(t *testing.T) {
	paused := func(t *testing.T, change func(*v1alpha1.AutoScaler)) *harness {
		t.Helper()
		h := guardedWorker(t)
		h.edit(func(a *v1alpha1.AutoScaler) {
			a.Spec.Paused = true
			change(a)
		})
		h.poll()
		h.advance(time.Minute)
		h.syncGuard(false)
		h.scaleByHand(10)
		return h
	}
	deploy := func(h *harness, replicas int32) string {
		h.Helper()
		output, err := h.applyManifest(replicas, asHelm...)
		require.NoError(h, err, output)
		return output
	}
	t.Run("cannot lower the count, but can raise it", func(t *testing.T) {
		h := paused(t, requireOneReplica)
		assert.Contains(t, deploy(h, 1), "is paused: the replica count stays at 10")
		require.Equal(t, int32(10), h.replicas())
		assert.Contains(t, deploy(h, 12), "raises the replica count")
		assert.Equal(t, int32(12), h.replicas())
		h.scaleByHand(4)
		assert.Equal(t, int32(4), h.replicas())
	})
	t.Run("stops a service, with a warning", func(t *testing.T) {
		h := paused(t, requireOneReplica)
		assert.Contains(t, deploy(h, 0), "lowers the replica count of Deployment "+h.namespace+"/web from 10 to 0")
		h.poll()
		h.setPaused(false)
		h.requireStaysStopped()
	})
	t.Run("does not stop a workload with a minimum of 0", func(t *testing.T) {
		h := paused(t, func(*v1alpha1.AutoScaler) {})
		assert.Contains(t, deploy(h, 0), "the replica count stays at 10")
		assert.Equal(t, int32(10), h.replicas())
	})
	t.Run("is an ordinary one again when the pause has ended", func(t *testing.T) {
		h := paused(t, requireOneReplica)
		h.setPaused(false)
		assert.Empty(t, h.binding().Spec.Pause)
		assert.True(t, h.binding().Closed())
	})
}
