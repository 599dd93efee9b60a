//go:build integration

package integration

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestEditedBounds(t *testing.T) {
	t.Run("a raised minimum skips the steps, but a schedule's does not", func(t *testing.T) {
		h := newHarness(t)
		h.metrics.Value(200)
		h.manage(2, h.autoscaler().Bounds(2, 20).Steps(2, 2))
		h.poll()
		h.edit(func(a *v1alpha1.AutoScaler) {
			a.Spec.MinReplicas = 16
			a.Spec.Schedules = []v1alpha1.Schedule{{Name: "always", Start: "0 * * * *", DurationSeconds: 3600, MinReplicas: new(int32(20))}}
		})
		h.poll()
		assert.EqualValues(t, 16, h.replicas())
	})
	t.Run("the minimum does not wait for the first sample", func(t *testing.T) {
		h := newHarness(t)
		h.manage(1, h.autoscaler().Bounds(16, 20).Steps(2, 2))
		h.sampler.pendingProfile = h.get("web").Spec.Metrics[0].MetricProfileRef
		h.poll()
		assert.EqualValues(t, 16, h.replicas())
	})
	t.Run("a count above the maximum comes with the command that lowers it", func(t *testing.T) {
		h := newHarness(t)
		h.metrics.Status(http.StatusServiceUnavailable)
		h.manage(10, h.autoscaler().Bounds(1, 4))
		message := h.requireCondition(h.poll(), v1alpha1.ConditionScalingLimited, metav1.ConditionTrue, "AboveMaxReplicas")
		assert.Contains(t, message, "kubectl autoscaler pause web --replicas 4 --for 2m -n "+h.namespace)
	})
}

func TestDistortedCPU(t *testing.T) {
	t.Run("old samples add replicas once", func(t *testing.T) {
		h := newPodsHarness(t)
		h.manageBy(v1alpha1.ResourceCPU, 6)
		h.run(6, 1)
		h.sampleAge = 100 * time.Second
		assert.Equal(t, "<unknown>/60%", h.poll().Status.Load)
		h.pollFor(2 * time.Minute)
		assert.EqualValues(t, 10, h.replicas())
	})
	t.Run("new pods count after podSettlingSeconds", func(t *testing.T) {
		h := newPodsHarness(t)
		h.manage(4, builders.MakeAutoScaler(h.namespace, "web").Utilization(v1alpha1.ResourceCPU, 60))
		h.edit(func(a *v1alpha1.AutoScaler) { a.Spec.PodSettlingSeconds = new(int32(60)) })
		h.run(4, 1.2)
		for i := range h.pods {
			h.pods[i].Started, h.pods[i].ReadyChanged = h.clock.Now(), h.clock.Now()
		}
		h.pollFor(45 * time.Second)
		require.EqualValues(t, 4, h.replicas())
		h.pollFor(30 * time.Second)
		assert.EqualValues(t, 8, h.replicas())
	})
	t.Run("a condition says when most pods are at their limit", func(t *testing.T) {
		h := newPodsHarness(t)
		h.manageBy(v1alpha1.ResourceCPU, 4)
		h.run(4, 0.98)
		h.pods[0].Saturation, h.pods[1].Saturation, h.pods[2].Saturation = 1, 1, 2
		h.requireCondition(h.poll(), v1alpha1.ConditionScalingEffective, metav1.ConditionTrue, v1alpha1.ReasonNoProblemSeen)
		h.pods[2].Saturation = 1
		assert.Contains(t, h.requireCondition(h.next(), v1alpha1.ConditionScalingEffective, metav1.ConditionFalse, "PodsAtCPULimit"), "lower bound")
	})
}
