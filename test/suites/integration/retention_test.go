//go:build integration

package integration

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"example.com/platform/autoscale-operator/api/v1alpha1"
)

// retentionPeriod is the day for which the manual says that a free binding is kept.
const retentionPeriod = 24 * time.Hour

// reconcileRetention reconciles the binding "web" and returns the requeue delay.
func (h *harness) reconcileRetention() time.Duration {
	h.Helper()
	r := h.reconciler.Retention()
	r.FinishDeploy = nil // so that the wait is only that for the deletion
	result, err := r.Reconcile(h.Context(), ctrl.Request{NamespacedName: h.key("web")})
	require.NoError(h, err)
	return result.RequeueAfter
}

func TestAFreeBindingIsDeletedADayAfterItsReleaseWhereThereIsNoDeployment(t *testing.T) {
	h := bound(t)
	require.Zero(t, h.reconcileRetention(), "held")
	h.remove("web")
	assert.Zero(t, h.reconcileRetention(), "there is a Deployment")
	h.deleteDeployment()
	h.advance(time.Hour)
	wait := h.reconcileRetention()
	assert.InDelta(t, (retentionPeriod - time.Hour).Seconds(), wait.Seconds(), 1)
	h.advance(-10 * retentionPeriod)
	assert.Equal(t, retentionPeriod, h.reconcileRetention(), "the delay is capped for a release dated in the future")
	h.advance(10*retentionPeriod + wait - 2*time.Second)
	assert.Positive(t, h.reconcileRetention())
	require.Len(t, h.bindings(), 1)

	h.advance(2 * time.Second)
	assert.Zero(t, h.reconcileRetention())
	assert.Empty(t, h.bindings())
	assert.Zero(t, h.reconcileRetention(), "it is gone already")
}

func TestABindingThatChangesWhileItIsBeingDeletedStays(t *testing.T) {
	for name, change := range map[string]func(h *harness){
		"claimed": func(h *harness) { h.create(h.autoscalerNamed("next").Obj()) },
		"replaced by another of its name": func(h *harness) {
			old := h.binding()
			h.delete(old)
			h.create(&v1alpha1.ScaleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: h.namespace, Name: "web"}, Spec: v1alpha1.ScaleBindingSpec{TargetRef: old.Spec.TargetRef}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := bound(t)
			h.remove("web")
			h.deleteDeployment()
			h.advance(retentionPeriod)
			h.before = func(name string) error {
				if name == "get deployments" { // between the reads and the deletion
					h.before = nil
					change(h)
				}
				return nil
			}
			assert.Equal(t, time.Second, h.reconcileRetention(), "the deletion is retried")
			assert.Len(t, h.bindings(), 1)
		})
	}
}

func TestAClaimWhoseOwnerNeverCameIsFreedAndThenDeleted(t *testing.T) {
	h := newHarness(t)
	h.claim(h.autoscaler(), "never-stored")
	assert.Zero(t, h.reconcileRetention(), "claimed")
	result, err := h.reconcile("web")
	require.NoError(t, err)
	require.Positive(t, result.RequeueAfter, "still in the grace period")
	h.advance(result.RequeueAfter)
	_, err = h.reconcile("web")
	require.NoError(t, err)
	require.True(t, h.binding().Free())

	h.advance(h.reconcileRetention() + time.Second)
	h.reconcileRetention()
	assert.Empty(t, h.bindings())
}
