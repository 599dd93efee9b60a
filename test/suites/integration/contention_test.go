//go:build integration

package integration

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// scaledTo8 returns a harness whose AutoScaler has scaled the Deployment "web" to 8.
func scaledTo8(t *testing.T) *harness {
	t.Helper()
	h := newHarness(t)
	h.manage(2, h.autoscaler())
	h.scaleTo8()
	return h
}

func (h *harness) scaleTo8() {
	h.Helper()
	h.metrics.Value(800)
	h.poll()
	require.Equal(h, int32(8), h.replicas())
	h.requireCondition(h.next(), v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonManaging)
	h.scaleWrites.Store(0)
	h.events.take()
}

// requireContended checks that the status reports exactly one change by another writer.
func (h *harness) requireContended(a *v1alpha1.AutoScaler) *v1alpha1.Contention {
	h.Helper()
	h.requireCondition(a, v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonContended)
	h.requireCondition(a, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonContended)
	require.NotNil(h, a.Status.Contention)
	require.Equal(h, int32(1), a.Status.Contention.Changes)
	h.requireOwner("web", v1alpha1.PhaseContended)
	return a.Status.Contention
}

func TestClockOfFormerLeader(t *testing.T) {
	t.Run("does not delay a scale-up if it was an hour ahead during a foreign write", func(t *testing.T) {
		h := scaledTo8(t)
		h.advance(time.Hour)
		h.scaleByHand(3)
		h.requireContended(h.next())
		h.advance(-time.Hour)
		h.restart()

		h.metrics.Value(1000)
		a := h.poll()

		assert.EqualValues(t, 10, h.replicas())
		assert.Nil(t, a.Status.Contention)
	})
}

func TestADeploymentScaledByHandIsRestoredAtOnceAndTheWriterNamed(t *testing.T) {
	h := scaledTo8(t)
	h.scaleByHand(3)
	a := h.next()
	c := h.requireContended(a)
	assert.Equal(t, "kubectl-scale", c.Manager)
	assert.Equal(t, [2]int32{8, 3}, [2]int32{c.From, c.To})
	assert.Contains(t, h.requireCondition(a, v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonContended), `field manager "kubectl-scale"`)
	assert.Len(t, h.events.take(v1alpha1.ReasonContended), 1)
	assert.Equal(t, int32(8), h.replicas())

	a = h.pollFor(30 * time.Second)
	h.requireCondition(a, v1alpha1.ConditionAbleToScale, metav1.ConditionTrue, v1alpha1.ReasonScaleReady)
	assert.Empty(t, h.events.take(v1alpha1.ReasonContended))

	a = h.pollFor(15 * time.Minute)
	assert.Nil(t, a.Status.Contention, "contention is cleared after a quiet period")
	assert.Equal(t, int32(1), h.scaleWrites.Load())
	assert.Equal(t, []string{"Held", "Held", "Pending"}, phases(h.requireOwner("web", v1alpha1.PhaseHeld)), "the history keeps the claim")
}

func TestAChangeIsStillContentionWhenTheStatusThatTellsOfItIsLost(t *testing.T) {
	h := scaledTo8(t)
	h.scaleByHand(3)
	h.before = func(name string) error {
		if name == "patch autoscalers/status" {
			h.before = nil
			h.edit(func(a *v1alpha1.AutoScaler) { a.Labels = map[string]string{"touched": "meanwhile"} })
		}
		return nil
	}
	result, err := h.reconcile("web")
	require.NoError(t, err)
	require.Equal(t, time.Second, result.RequeueAfter)
	require.Nil(t, h.get("web").Status.Contention, "a status computed from an old object is not stored")

	h.advance(time.Second)
	h.requireContended(h.poll())
}

func TestRepeatedRaise(t *testing.T) {
	t.Run("is undone and counted without a new window for each round", func(t *testing.T) {
		h := newHarness(t)
		h.manage(2, h.autoscaler().Window(60).DownInterval(0))
		h.scaleTo8()
		var reported time.Duration
		const step = 5 * time.Second
		for range 4 * time.Minute / step {
			h.advance(step)
			if h.replicas() != 10 {
				h.updateAs("tool", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(10)) })
			}
			reported += step
			if c := h.poll().Status.Contention; c == nil || c.Changes < 3 {
				reported = 0
			}
		}
		assert.Greater(t, reported, time.Minute, "AutoscaleContended needs three changes in a row for a minute")
	})
}

func TestWhatIsNoContention(t *testing.T) {
	for name, scaleTo3 := range map[string]func(h *harness){
		"in a pause between two evaluations": func(h *harness) {
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = true })
			h.scaleByHand(3)
			h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.Paused = false })
		},
		"after a person had suspended it": func(h *harness) {
			h.scaleByHand(0)
			h.requireCondition(h.poll(), v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonTargetAtZero)
			h.scaleByHand(3)
		},
		"by an HPA": func(h *harness) {
			hpa := builders.HPA(h.namespace, "hpa", "web")
			h.create(hpa)
			h.poll()
			h.scaleAs(3, "kube-controller-manager")
			require.Nil(h, h.poll().Status.Contention)
			h.delete(hpa)
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := scaledTo8(t)
			scaleTo3(h)
			h.requireCondition(h.next(), v1alpha1.ConditionAbleToScale, metav1.ConditionTrue, v1alpha1.ReasonScaleReady)
			assert.Nil(t, h.next().Status.Contention)
			assert.Empty(t, h.events.take(v1alpha1.ReasonContended))
			assert.Equal(t, int32(8), h.replicas())
		})
	}
}

func TestFC22_APersonWhoSuspendsAContendedDeploymentEndsTheContention(t *testing.T) {
	h := scaledTo8(t)
	h.scaleByHand(3)
	h.requireContended(h.poll())
	h.scaleByHand(0)
	assert.Nil(t, h.pollFor(time.Minute).Status.Contention)
	assert.Equal(t, int32(0), h.replicas())
	h.requireOwner("web", v1alpha1.PhaseHeld)
}

// applyManifest applies the Deployment "web" with kubectl and returns the output. Negative replicas
// omit the field.
func (h *harness) applyManifest(replicas int32, flags ...string) (string, error) {
	h.Helper()
	return h.kubectl(h.manifest("", replicas), append([]string{"apply", "-f", "-"}, flags...)...)
}

// manifest returns the YAML of the Deployment "web" with this image tag.
func (h *harness) manifest(tag string, replicas int32) []byte {
	h.Helper()
	d := builders.Deployment(h.namespace, "web", replicas)
	d.TypeMeta = metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"}
	d.Spec.Template.Spec.Containers[0].Image += tag
	manifest, err := yaml.Marshal(d)
	require.NoError(h, err)
	return manifest
}

func (h *harness) mustApply(replicas int32, flags ...string) {
	h.Helper()
	output, err := h.applyManifest(replicas, flags...)
	require.NoError(h, err, output)
}

func TestFC32_APipelineThatSetsReplicasEveryMinuteNeverKeepsTheCountDown(t *testing.T) {
	h := newHarness(t)
	h.mustApply(1)
	h.create(h.autoscaler().Obj())
	h.scaleTo8()
	for range 10 {
		h.mustApply(1)
		h.next()
		require.Equal(t, int32(8), h.replicas())
		h.pollFor(45 * time.Second)
	}
	assert.LessOrEqual(t, h.statusWrites.Load(), int32(3*10+4))
	h.mustApply(1)
	h.next()
	a := h.get("web")
	h.requireCondition(a, v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonContended)
	assert.Equal(t, "kubectl-client-side-apply", a.Status.Contention.Manager)
}

// replicaOwners returns the managedFields entries that own spec.replicas.
func (h *harness) replicaOwners() []string {
	h.Helper()
	var owners []string
	for _, f := range h.getDeployment().ManagedFields {
		if workload.Deployment.OwnsReplicas(&f) {
			owners = append(owners, strings.TrimSpace(f.Manager+" "+string(f.Operation)+" "+f.Subresource))
			if f.Subresource == "scale" {
				assert.Nil(h, f.Time, "scale entries have no timestamp")
			}
		}
	}
	slices.Sort(owners)
	return owners
}

// updateAs writes the whole Deployment, as an editor or a client library does.
func (h *harness) updateAs(manager string, change func(d *appsv1.Deployment)) {
	h.Helper()
	d := h.getDeployment()
	change(d)
	require.NoError(h, admin.Update(h.Context(), d, client.FieldOwner(manager)))
}

// The operator scales from 2 to 9 and dies before it records that. Then others write.
func TestManagedFieldsTellAnUnrecordedWriteOfOursFromThoseOfOthers(t *testing.T) {
	const ours, argo = binding.FieldManager + " Update scale", "argocd-controller"
	force := []string{"--server-side", "--force-conflicts"}
	for name, tc := range map[string]struct {
		others func(h *harness)
		owners []string
		// recovered is true if the operator should find and record its own write.
		recovered bool
		// contention is the expected status.contention.manager, if any.
		contention *string
	}{
		"nobody else writes":                   {func(*harness) {}, []string{ours}, true, nil},
		"another manager scales":               {func(h *harness) { h.scaleAs(5, argo) }, []string{argo + " Update scale"}, false, new(argo)},
		"another manager scales to our count":  {func(h *harness) { h.scaleAs(9, argo) }, []string{ours}, true, nil},
		"another manager scales back":          {func(h *harness) { h.scaleAs(2, argo) }, []string{argo + " Update scale"}, false, nil},
		"another manager scales before us":     {func(h *harness) { h.scaleAs(5, argo); h.scaleAs(9, binding.FieldManager) }, []string{ours}, true, nil},
		"client-side apply of another count":   {func(h *harness) { h.mustApply(5) }, []string{"kubectl-client-side-apply Update"}, false, new("kubectl-client-side-apply")},
		"client-side apply without a count":    {func(h *harness) { h.mustApply(-1) }, []string{ours}, true, nil},
		"server-side apply of our count":       {func(h *harness) { h.mustApply(9, "--server-side") }, []string{ours, "kubectl Apply"}, true, nil},
		"server-side apply by force":           {func(h *harness) { h.mustApply(5, force...) }, []string{"kubectl Apply"}, false, new("kubectl")},
		"server-side apply by force before us": {func(h *harness) { h.mustApply(5, force...); h.scaleAs(9, binding.FieldManager) }, []string{ours}, true, nil},
		"server-side apply without force is refused": {func(h *harness) {
			output, err := h.applyManifest(5, "--server-side")
			require.Error(h, err)
			require.Contains(h, output, binding.FieldManager)
		}, []string{ours}, true, nil},
		"kubectl scale": {func(h *harness) { h.mustKubectl("scale", "deployment/web", "--replicas=5") }, []string{"kubectl Update scale"}, false, new("kubectl")},
		"an update of the whole object": {func(h *harness) {
			h.updateAs("editor", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(5)) })
		}, []string{"editor Update"}, false, new("editor")},
		"an update of the whole object with our count": {func(h *harness) {
			h.updateAs("editor", func(d *appsv1.Deployment) { d.Spec.Template.Labels["release"] = "2" })
		}, []string{ours}, true, nil},
		"an update of the whole object under our name": {func(h *harness) {
			h.updateAs(binding.FieldManager, func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(5)) })
		}, []string{binding.FieldManager + " Update"}, false, new("")}, // a foreign write by an unknown manager
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			h.mustApply(2, force...)
			h.create(h.autoscaler().Obj())
			h.metrics.Value(200)
			h.poll()
			h.metrics.Value(900)
			h.before = failing("patch autoscalers/status", errInternal)
			_, err := h.reconcile("web")
			require.Error(t, err)
			require.Empty(t, h.events.take("Scaled"), "no event before the status is stored")
			require.Equal(t, []string{ours}, h.replicaOwners())

			tc.others(h)
			assert.Equal(t, tc.owners, h.replicaOwners())
			count := h.replicas()
			h.before = nil
			h.restart()
			h.metrics.Value(100 * float64(count))
			a := h.next()

			assert.Equal(t, count, h.replicas())
			assert.Equal(t, tc.recovered, a.Status.AppliedReplicas != nil)
			assert.Equal(t, tc.recovered, len(h.events.take("Scaled")) == 1)
			if tc.contention == nil {
				assert.Nil(t, a.Status.Contention)
			} else if assert.NotNil(t, a.Status.Contention) {
				assert.Equal(t, *tc.contention, a.Status.Contention.Manager)
			}
		})
	}
}

// The API server records no owner of a count that is written through /scale only.
func TestAnUnrecordedWriteOfOursIsFoundWhereNobodyOwnsTheCount(t *testing.T) {
	h := newHarness(t)
	h.mustApply(-1, "--server-side")
	h.create(h.autoscaler().Obj())
	h.metrics.Value(200)
	h.poll()
	h.events.take()
	h.metrics.Value(900)
	h.before = failing("patch autoscalers/status", errInternal)
	_, err := h.reconcile("web")
	require.Error(t, err)
	require.Empty(t, h.replicaOwners())
	h.before = nil
	h.restart()
	a := h.next()
	assert.Nil(t, a.Status.Contention)
	assert.Equal(t, new(int32(9)), a.Status.AppliedReplicas)
	assert.Len(t, h.events.take("Scaled"), 1)
}

func TestFC56_AnEvaluationWaitsForTheCacheToSeeTheLastWrite(t *testing.T) {
	h := newHarness(t)
	h.manage(2, h.autoscaler().Steps(2, 1))
	cache, old := &staleDeployment{Client: h.options.Client}, h.getDeployment()
	h.restartWith(func(o *controller.Options) { o.Client = cache })
	h.metrics.Value(800)
	h.poll()
	writes := h.statusWrites.Load()

	cache.old = old
	h.advance(pollInterval) // the next step is due
	result, err := h.reconcile("web")
	require.NoError(t, err)
	assert.Equal(t, time.Second, result.RequeueAfter)
	assert.Equal(t, writes, h.statusWrites.Load())

	cache.old = nil
	h.advance(time.Second)
	assert.Nil(t, h.poll().Status.Contention, "a stale count is not contention")
	assert.Equal(t, int32(6), h.replicas())

	cache.old = old
	h.advance(time.Minute) // a cache this stale is reported
	h.requireCondition(h.poll(), v1alpha1.ConditionAbleToScale, metav1.ConditionFalse, v1alpha1.ReasonScaleConflict)
	assert.Equal(t, int32(6), h.replicas())
}

// staleDeployment is a cache that returns an old Deployment, if it has one.
type staleDeployment struct {
	client.Client
	old *appsv1.Deployment
}

func (c *staleDeployment) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	if d, ok := obj.(*appsv1.Deployment); ok && c.old != nil {
		c.old.DeepCopyInto(d)
		return nil
	}
	return c.Client.Get(ctx, key, obj, opts...)
}

func TestAnotherOperatorThatWritesUnderOurNameIsContention(t *testing.T) {
	h := scaledTo8(t)
	h.scaleAs(3, binding.FieldManager)
	assert.Equal(t, binding.FieldManager, h.requireContended(h.next()).Manager)
	assert.Equal(t, int32(8), h.replicas())
}
