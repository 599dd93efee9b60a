//go:build integration

package integration

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/guardindex"
	"example.com/platform/autoscale-operator/test/env/builders"
	"example.com/platform/autoscale-operator/test/env/crds"
)

// syncGuard writes the namespace's ScaleGuard, and waits until the API server enforces it.
func (h *harness) syncGuard(closed bool) {
	h.Helper()
	r := guardindex.Reconciler{Client: admin, Clock: h.clock}
	_, err := r.Reconcile(h.Context(), ctrl.Request{NamespacedName: types.NamespacedName{Name: h.namespace}})
	require.NoError(h, err)
	h.awaitGuard("web", closed)
}

// tookOver returns a harness whose AutoScaler "web" has taken over from the HPA "old".
func tookOver(t *testing.T) *harness {
	t.Helper()
	h := newHarness(t)
	h.metrics.Value(500)
	hpa := builders.HPA(h.namespace, "old", "web")
	h.create(hpa)
	h.manage(5, h.waiter("web"))
	h.requireWaiting("web")
	h.delete(hpa)
	h.poll()
	h.requireOwner("web", v1alpha1.PhaseHeld)
	return h
}

// test/suites/deploytools does the same with helm rollback.
func TestPredecessor(t *testing.T) {
	t.Run("is admitted with a warning, and the AutoScaler yields", func(t *testing.T) {
		h := tookOver(t)
		h.syncGuard(true)
		u := h.as(deployer)

		require.NoError(t, u.Create(t.Context(), builders.HPA(h.namespace, "old", "web")))

		assert.Contains(t, strings.Join(u.Warnings(), "\n"), `AutoScaler web took over Deployment `+h.namespace+`/web from this HorizontalPodAutoscaler`)
		h.metrics.Value(900)
		h.requireCondition(h.next(), v1alpha1.ConditionBound, metav1.ConditionFalse, v1alpha1.ReasonConflictingHPA)
		assert.Zero(t, h.scaleWrites.Load())
		h.syncGuard(false)
	})

	t.Run("is not an HPA that kubectl autoscale gives the same name", func(t *testing.T) {
		h := newHarness(t)
		h.deployment(6)
		h.hold("guard", "web<hpa:web", "web=scaler")

		output, err := h.kubectl(nil, "autoscale", "deployment/web", "--max=3", "--cpu=60%")

		require.Error(t, err, output)
		assert.Contains(t, output, "AutoScaler scaler holds the replica count")
		assert.NotContains(t, output, "stops scaling it now")
		assert.NoError(t, h.as(deployer).Create(t.Context(), builders.HPA(h.namespace, "web", "web")), "a rollback")
	})

	t.Run("is the only HPA that is admitted, and only for its Deployment", func(t *testing.T) {
		h := tookOver(t)
		h.create(builders.Deployment(h.namespace, "api", 5), h.autoscalerNamed("api").Target("api").Obj())
		h.pollNamed("api")
		h.syncGuard(true)
		u := h.as(deployer)
		for _, hpa := range [][2]string{{"web", "web"}, {"ol", "web"}, {"old-2", "web"}, {"old", "api"}} {
			err := u.Create(t.Context(), builders.HPA(h.namespace, hpa[0], hpa[1]))
			assert.True(t, apierrors.IsForbidden(err), "HPA %s for %s: %v", hpa[0], hpa[1], err)
		}
		require.NoError(t, u.Create(t.Context(), builders.HPA(h.namespace, "old", "not-held")))
		assert.Empty(t, u.Warnings())
	})

	t.Run("is remembered when another AutoScaler follows", func(t *testing.T) {
		h := tookOver(t)
		h.create(h.waiter("renamed").Obj())
		h.remove("web")
		h.pollNamed("renamed")
		h.syncGuard(true)
		assert.NoError(t, h.as(deployer).Create(t.Context(), builders.HPA(h.namespace, "old", "web")))
	})

	t.Run("is not an HPA that came after the takeover", func(t *testing.T) {
		h := tookOver(t)
		late := builders.HPA(h.namespace, "late", "web")
		h.create(late)
		h.poll()
		h.delete(late)
		h.poll()
		h.syncGuard(true)
		u := h.as(deployer)
		assert.True(t, apierrors.IsForbidden(u.Create(t.Context(), builders.HPA(h.namespace, "late", "web"))))
		assert.NoError(t, u.Create(t.Context(), builders.HPA(h.namespace, "old", "web"), client.DryRunAll))
	})

	t.Run("may be a registered manager", func(t *testing.T) {
		crd, err := crds.ScaledObject(t.Context())
		require.NoError(t, err)
		h := newHarness(t)
		u := h.as(deployer)
		require.Eventually(t, func() bool { // another test may still be deleting the CRD
			return client.IgnoreAlreadyExists(admin.Create(t.Context(), crd.DeepCopy())) == nil &&
				u.Create(t.Context(), managerOf(crd, h.namespace, "probe", "api")) == nil
		}, waitTimeout, waitInterval)
		t.Cleanup(func() {
			require.Eventually(t, func() bool { return apierrors.IsNotFound(admin.Delete(context.Background(), crd.DeepCopy())) }, waitTimeout, waitInterval)
		})
		h.deployment(3)
		h.hold("guard", "web<scaledobjects.keda.sh:old", "web=scaler")

		assert.True(t, apierrors.IsForbidden(u.Create(t.Context(), managerOf(crd, h.namespace, "another", "web"))))
		assert.True(t, apierrors.IsForbidden(u.Create(t.Context(), builders.HPA(h.namespace, "old", "web"))))
		require.NoError(t, u.Create(t.Context(), managerOf(crd, h.namespace, "old", "web")))
		assert.Contains(t, strings.Join(u.Warnings(), "\n"), "AutoScaler scaler took over Deployment "+h.namespace+"/web from this ScaledObject")
	})
}
