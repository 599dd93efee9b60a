//go:build integration

package integration

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/controller/guardindex"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/crds"
	"example.com/platform/autoscale-operator/test/env/kinds"
)

// idlePair returns an idle worker with a minActiveReplicas of 2.
func idlePair(t *testing.T) *harness {
	t.Helper()
	h := idleWorker(t)
	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.ScaleToZero.MinActiveReplicas = 2 })
	h.requireIdle(h.next())
	return h
}

// requireOneReplica makes a worker's AutoScaler one that does not scale to zero.
func requireOneReplica(a *v1alpha1.AutoScaler) {
	a.Spec.MinReplicas = 1
	a.Spec.ScaleToZero = nil
	a.Spec.Metrics[0].ActivationThreshold = ""
}

func (h *harness) setPaused(paused bool) {
	h.Helper()
	h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = paused })
	h.poll()
}

// closeGuard writes the namespace's ScaleGuard, and waits until the API server goes by it.
func (h *harness) closeGuard() {
	h.Helper()
	r := guardindex.Reconciler{Client: admin, Clock: h.clock}
	_, err := r.Reconcile(h.Context(), ctrl.Request{NamespacedName: client.ObjectKey{Name: h.namespace}})
	require.NoError(h, err)
	environment.AwaitScaleGuards(h, h.namespace)
	require.Error(h, h.as(deployer).Create(h.Context(), builders.HPA(h.namespace, "probe", "web"), client.DryRunAll))
}

func TestLeavingAnIdleWorkload(t *testing.T) {
	for name, leave := range map[string]func(h *harness){
		"is deleted": func(h *harness) { h.remove("web") },
		"is deleted while the operator is down": func(h *harness) {
			h.advance(2 * time.Hour)
			h.restart()
			h.remove("web")
		},
		"becomes a dry run": func(h *harness) {
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun = true })
			h.poll()
		},
		"yields to an HPA": func(h *harness) {
			h.create(builders.HPA(h.namespace, "web", "web"))
			h.poll()
			h.poll()
		},
		"is resumed after an HPA has come": func(h *harness) {
			h.setPaused(true)
			h.create(builders.HPA(h.namespace, "web", "web"))
			h.poll()
			require.Zero(h, h.replicas())
			h.setPaused(false)
		},
		"is succeeded by one that has to yield": func(h *harness) {
			h.create(h.queueWorker("renamed").ClaimPolicy(v1alpha1.ClaimWait).Obj(), builders.HPA(h.namespace, "web", "web"))
			h.remove("web")
			h.pollNamed("renamed")
		},
	} {
		t.Run("wakes it if its AutoScaler "+name, func(t *testing.T) {
			h := idlePair(t)
			leave(h)
			assert.Equal(t, int32(2), h.replicas())
			assert.False(t, h.binding().Spec.Idle)
			assert.False(t, h.binding().Closed())
		})
	}

	for name, leave := range map[string]func(h *harness){
		"its AutoScaler was paused": func(h *harness) {
			h.setPaused(true)
			h.restart()
			h.remove("web")
		},
		"its AutoScaler becomes a paused dry run": func(h *harness) {
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.DryRun, a.Spec.Paused = true, true })
			h.poll()
		},
		"another AutoScaler waits": func(h *harness) {
			h.create(h.queueWorker("renamed").ClaimPolicy(v1alpha1.ClaimWait).Obj())
			h.remove("web")
		},
		"its AutoScaler moves to another workload": func(h *harness) {
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.TargetRef.Name = "other" })
			h.poll()
		},
		"it is being deleted": func(h *harness) {
			require.NoError(h, admin.Patch(h.Context(), h.getDeployment(), mergePatch(`{"metadata":{"finalizers":["example.com/wait"]}}`)))
			h.deleteDeployment()
			h.remove("web")
		},
		"its namespace is being deleted": func(h *harness) {
			h.delete(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: h.namespace}})
			h.remove("web")
		},
	} {
		t.Run("does not wake it if "+name, func(t *testing.T) {
			h := idlePair(t)
			leave(h)
			assert.Zero(t, h.replicas())
			assert.True(t, h.binding().Free())
		})
	}

	t.Run("says so if it leaves it at 0 after a pause", func(t *testing.T) {
		h := idlePair(t)
		h.setPaused(true)
		h.remove("web")
		events := h.events.take("LeftAtZero")
		require.Len(t, events, 1)
		assert.Contains(t, events[0], "AutoScaler web was paused")
	})
	t.Run("wakes it if a person follows the guard's advice for an HPA", func(t *testing.T) {
		h := idlePair(t)
		h.closeGuard()
		err := h.as(deployer).Create(t.Context(), builders.HPA(h.namespace, "other", "web"))
		require.Error(t, err)
		_, advice, _ := strings.Cut(err.Error(), ": kubectl ")
		command, _, _ := strings.Cut(advice, " (this can outlast")
		h.mustKubectl(strings.Fields(strings.ReplaceAll(command, "'", ""))...)
		h.poll()
		assert.Equal(t, int32(2), h.replicas())
		assert.False(t, h.binding().Closed())
	})
	t.Run("wakes it to 1 if the binding was stored without a count", func(t *testing.T) {
		h := idlePair(t)
		require.NoError(t, admin.Patch(t.Context(), h.binding(), mergePatch(`{"spec":{"wakeReplicas":null}}`)))
		h.restart()
		h.remove("web")
		assert.Equal(t, int32(1), h.replicas())
	})
	t.Run("opens the guard while the write fails, and tries again", func(t *testing.T) {
		h := idlePair(t)
		h.delete(h.get("web"))
		h.before = failing("update deployments/scale", errInternal)
		_, err := h.reconcile("web")
		require.Error(t, err)
		assert.False(t, h.binding().Closed())

		h.before = nil
		h.restart()
		_, err = h.reconcile("web")
		require.NoError(t, err)
		assert.Equal(t, int32(2), h.replicas())
		assert.True(t, h.binding().Free())
	})
	t.Run("waits for the previous leader's write of 0", func(t *testing.T) {
		h := busyWorker(t)
		_, err := h.options.Arbiter.SetZeroFlags(t.Context(), h.binding(), binding.ZeroFlags{Idle: true})
		require.NoError(t, err)
		h.restart()
		previous := binding.PreviousLeader{WritesEnd: h.clock.Now().Add(pollInterval)}
		h.options.Arbiter.PreviousLeader = func() binding.PreviousLeader { return previous }
		h.remove("web")
		h.scaleAs(0, binding.FieldManager)
		h.advance(pollInterval)
		_, err = h.reconcile("web")
		require.NoError(t, err)
		assert.Equal(t, int32(1), h.replicas())
	})
	for mode, flags := range applyModes {
		t.Run("wakes it to the count of a deploy that had no effect, "+mode, func(t *testing.T) {
			h := idlePair(t)
			h.closeGuard()
			h.mustApply(5, flags...)
			h.poll()
			require.Zero(t, h.replicas())
			h.remove("web")
			assert.Equal(t, int32(5), h.replicas())
		})
	}
	t.Run("wakes it to the count of a deploy that the operator undid", func(t *testing.T) {
		h := idlePair(t)
		h.mustApply(4)
		h.poll()
		require.Zero(t, h.replicas())
		h.remove("web")
		assert.Equal(t, int32(4), h.replicas())
	})
	t.Run("forgets the count of a deploy from before the last wake", func(t *testing.T) {
		h := idlePair(t)
		h.closeGuard()
		h.mustApply(5)
		h.requireWakes("web")
		h.metrics.Value(0)
		h.requireIdle(h.pollFor(time.Hour / 3))
		h.remove("web")
		assert.Equal(t, int32(2), h.replicas())
	})
}

func TestAStopSurvives(t *testing.T) {
	stopped := func(t *testing.T) *harness {
		t.Helper()
		h := busyWorker(t)
		h.scaleByHand(0)
		h.poll()
		return h
	}
	t.Run("the replacement of the AutoScaler", func(t *testing.T) {
		h := stopped(t)
		h.remove("web")
		h.create(h.queueWorker("web").Obj())
		h.requireStaysStopped()
	})
	t.Run("that replacement if the operator saw only the deletion", func(t *testing.T) {
		h := busyWorker(t)
		h.scaleByHand(0)
		h.remove("web")
		h.create(h.queueWorker("web").Obj())
		h.requireStaysStopped()
	})
	t.Run("the replacement of the workload", func(t *testing.T) {
		h := stopped(t)
		h.deleteDeployment()
		h.poll()
		h.deployment(0)
		h.requireStaysStopped()
	})
	t.Run("an HPA that comes and goes", func(t *testing.T) {
		h := stopped(t)
		h.whileAnHPAIsBack(func() {})
		h.requireStaysStopped()
	})
	t.Run("a later pause with an end", func(t *testing.T) {
		h := stopped(t)
		h.pauseFor(time.Minute)
		h.pollFor(time.Minute)
		h.requireStaysStopped()
	})
	t.Run("an old idle mark and a wait for an HPA", func(t *testing.T) {
		h := idleWorker(t)
		h.setPaused(true)
		const absence = time.Hour + 5*time.Minute
		h.advance(-absence) // admission dates the next claim by the real clock
		h.remove("web")
		h.advance(absence)
		hpa := builders.HPA(h.namespace, "web", "web")
		h.create(hpa, h.autoscaler().ClaimPolicy(v1alpha1.ClaimWait).Obj())
		h.next()
		h.delete(hpa)
		h.requireStaysStopped()
	})
	t.Run("a recent idle mark of a workload that has run since", func(t *testing.T) {
		h := idleWorker(t)
		h.setPaused(true)
		h.remove("web")
		h.scaleByHand(2)
		h.reconcileRetention()
		h.scaleByHand(0)
		h.create(h.autoscaler().Obj())
		h.requireStaysStopped()
	})
}

func (h *harness) pauseFor(d time.Duration) {
	h.Helper()
	h.edit(func(a *v1alpha1.AutoScaler) {
		a.Spec.Paused, a.Spec.PausedUntil = true, new(metav1.NewTime(h.clock.Now().Add(d)))
	})
}

func TestZeroDuringAPause(t *testing.T) {
	t.Run("ends with a pause that has an end", func(t *testing.T) {
		h := busyWorker(t)
		h.pauseFor(time.Minute)
		h.poll()
		h.scaleByHand(0)
		h.pollFor(time.Minute - pollInterval)
		require.Zero(t, h.replicas())
		h.requireWakes("web")
	})
	t.Run("ends although the operator was down for the whole pause", func(t *testing.T) {
		h := busyWorker(t)
		h.pauseFor(time.Minute)
		h.scaleByHand(0)
		h.advance(time.Hour)
		h.restart()
		h.requireWakes("web")
	})
	t.Run("outlasts a pause without an end", func(t *testing.T) {
		h := busyWorker(t)
		h.setPaused(true)
		h.scaleByHand(0)
		h.poll()
		h.setPaused(false)
		h.requireStaysStopped()
	})
	t.Run("is not a stop that comes after the end", func(t *testing.T) {
		h := busyWorker(t)
		h.pauseFor(pollInterval)
		h.poll()
		h.next()
		h.scaleByHand(0)
		h.requireStaysStopped()
	})
}

// make test-apiserver also runs this test on the oldest supported Kubernetes.
func TestManifestZero(t *testing.T) {
	for mode, flags := range applyModes {
		deployed := func(t *testing.T) *harness {
			t.Helper()
			t.Parallel()
			h := newHarness(t)
			h.mustApply(0, flags...)
			h.create(h.queueWorker("web").Obj())
			h.requireWakes("web")
			h.pollFor(time.Minute + pollInterval) // until then, any 0 could be an outdated copy
			return h
		}
		t.Run("keeps the count in a deploy, with a warning, "+mode, func(t *testing.T) {
			h := deployed(t)
			h.closeGuard()
			output, err := h.applyManifest(0, flags...)
			require.NoError(t, err, output)
			howToStop := "kubectl -n " + h.namespace + " scale deployments.apps/web --replicas=0"
			if !environment.CanMutate(t) { // The count is 0 already, so scaling to 0 would change nothing.
				howToStop = "kubectl autoscaler pause web -n " + h.namespace + " --for 2h --replicas 0"
			}
			assert.Contains(t, output, howToStop)
			assert.Equal(t, environment.CanMutate(t), h.replicas() == 3)
			h.poll()
			assert.Equal(t, int32(3), h.replicas())
		})
		t.Run("restores the count after a deploy that the guard let through, "+mode, func(t *testing.T) {
			h := deployed(t)
			h.mustApply(0, flags...)
			h.restart()
			h.poll()
			assert.Equal(t, int32(3), h.replicas())
			assert.False(t, h.binding().Spec.Idle)
		})
		t.Run("lets kubectl scale stop the workload for all later deploys, "+mode, func(t *testing.T) {
			h := deployed(t)
			h.closeGuard()
			h.mustKubectl("scale", "deployment/web", "--replicas=0")
			h.poll()
			h.mustApply(0, flags...)
			h.requireStaysStopped()
		})
		t.Run("stops the workload with a minimum above 0, "+mode, func(t *testing.T) {
			h := deployed(t)
			h.edit(requireOneReplica)
			h.poll()
			h.closeGuard()
			h.mustApply(0, flags...)
			h.requireStaysStopped()
		})
	}
}

func TestTheStatusOfAStoppedWorkloadHasNoLoad(t *testing.T) {
	h := busyWorker(t)
	require.NotEmpty(t, h.get("web").Status.Load)
	h.scaleByHand(0)
	s := h.poll().Status
	assert.Empty(t, s.Load)
	assert.Nil(t, s.RecommendedReplicas)
	assert.Nil(t, s.DesiredReplicas)
}

func TestTheStatusOfAPausedIdleWorkloadShowsWorkAtOnce(t *testing.T) {
	h := idleWorker(t)
	h.setPaused(true)
	h.metrics.Value(50)
	s := h.next().Status
	require.Zero(t, h.replicas())
	assert.Positive(t, *s.RecommendedReplicas)
	assert.Positive(t, s.LastDecision.Result)
}

func TestAFirstSampleThatNeverArrives(t *testing.T) {
	h := idleWorker(t)
	h.restart()
	h.sampler.pendingProfile = h.profile("total")
	a := h.pollFor(2*time.Minute + zeroMaxAge + 2*pollInterval)
	assert.Equal(t, int32(1), h.replicas(), "woken, as in any other outage")
	h.requireCondition(a, v1alpha1.ConditionMetricsAvailable, metav1.ConditionUnknown, v1alpha1.ReasonAwaitingSamples)
}

func TestWhatKeepsACountFromTakingEffect(t *testing.T) {
	manage := func(t *testing.T, kind workload.Kind) *guarded {
		t.Helper()
		g := &guarded{harness: newHarness(t, withoutWebhooks), kind: kind}
		enabled, err := workload.NewKinds([]workload.Kind{kind})
		require.NoError(t, err)
		g.restartWith(func(o *controller.Options) { o.Kinds = enabled })
		profile := &v1alpha1.MetricProfile{ObjectMeta: metav1.ObjectMeta{Name: g.profile("total")}}
		require.NoError(t, admin.Patch(t.Context(), profile, mergePatch(`{"spec":{"targetKinds":[%q]}}`, kind.Kind)))
		g.metrics.Value(600)
		return g
	}
	t.Run("is named if a version of a CRD has no scale subresource", func(t *testing.T) {
		crd, err := crds.Cache()
		require.NoError(t, err)
		require.NoError(t, kinds.InstallCRDs(t.Context(), environment.Config))
		g := manage(t, kinds.Cache)
		serve := func(subresources *apiextensionsv1.CustomResourceSubresources) {
			stored := crd.DeepCopy()
			require.NoError(t, admin.Get(t.Context(), client.ObjectKeyFromObject(crd), stored))
			stored.Spec.Versions[0].Subresources = subresources
			g.update(stored)
			require.Eventually(t, func() bool {
				_, err := kinds.Cache.GetScale(t.Context(), admin, g.key("web"))
				return (err == nil) == (subresources != nil)
			}, waitTimeout, waitInterval)
		}
		g.create(g.object(6), g.autoscaler().Workload(kinds.Cache, "web").Obj())
		g.poll()
		serve(nil)
		g.metrics.Value(900)
		g.next()
		g.requireCondition(g.next(), v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonScaleNotServed)

		serve(crd.Spec.Versions[0].Subresources)
		g.next()
		assert.Equal(t, int32(9), g.count())
	})
	t.Run("is named if a StatefulSet waits for an unready pod", func(t *testing.T) {
		g := manage(t, kinds.StatefulSet)
		watch := &podsHarness{listErr: apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no right"))}
		g.restartWith(func(o *controller.Options) { o.Pods = watch })
		report := func(pods, ready int) {
			require.NoError(t, admin.Status().Patch(t.Context(), g.object(-1), mergePatch(`{"status":{"replicas":%d,"readyReplicas":%d}}`, pods, ready)))
		}
		g.create(g.object(6), g.autoscaler().Workload(kinds.StatefulSet, "web").Obj())
		for pods := 1; pods <= 4; pods++ {
			report(pods, pods-1)
			a := g.pollFor(2 * pollInterval)
			require.Nil(t, meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionScalingEffective), "pods start one by one")
		}
		watch.pods, watch.listErr = []scaling.Pod{{Name: "web-3", Crashed: true}}, nil
		g.requireCondition(g.pollFor(time.Minute), v1alpha1.ConditionScalingEffective, metav1.ConditionFalse, v1alpha1.ReasonBlockedByUnreadyPod)
		report(6, 6)
		assert.Nil(t, meta.FindStatusCondition(g.next().Status.Conditions, v1alpha1.ConditionScalingEffective))
	})
}
