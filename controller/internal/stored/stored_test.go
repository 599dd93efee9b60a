package stored

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
)

func TestReadBinding(t *testing.T) {
	for name, tc := range map[string]struct {
		phase v1alpha1.ScaleBindingPhase
		spec  v1alpha1.ScaleBindingSpec
		want  Binding
	}{
		"a new claim is pending":        {"", v1alpha1.ScaleBindingSpec{}, Binding{Pending: true}},
		"a paused owner guards nothing": {v1alpha1.PhaseHeld, v1alpha1.ScaleBindingSpec{TargetUID: "d", Guard: v1alpha1.GuardOpen}, Binding{Confirmed: "d"}},
		"an idle workload is guarded":   {v1alpha1.PhaseHeld, v1alpha1.ScaleBindingSpec{TargetUID: "d", Guard: v1alpha1.GuardClosed, Idle: true, WakeReplicas: 2}, Binding{ZeroFlags: binding.ZeroFlags{Idle: true, WakeReplicas: 2}, Confirmed: "d", Guarded: "d"}},
	} {
		t.Run(name, func(t *testing.T) {
			b := &v1alpha1.ScaleBinding{Spec: tc.spec, Status: v1alpha1.ScaleBindingStatus{Phase: tc.phase}}
			b.Spec.OwnerUID = "a"
			assert.Equal(t, tc.want, Read(nil, b, time.Now()).Binding)
		})
	}
}

func TestReadMissingPods(t *testing.T) {
	for reason, want := range map[string]bool{
		v1alpha1.ReasonNotEvaluated:        false,
		v1alpha1.ReasonPodsPending:         true,
		v1alpha1.ReasonPodsNotReady:        true,
		v1alpha1.ReasonBlockedByUnreadyPod: true,
		v1alpha1.ReasonRolloutStalled:      true,
	} {
		t.Run(reason, func(t *testing.T) {
			var a v1alpha1.AutoScaler
			a.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionScalingEffective, Reason: reason}}
			got := Read(&a, nil, time.Now()).LackOfPods
			assert.Equal(t, want, got != nil && got.Reason == reason)
		})
	}
}

func TestReadYielded(t *testing.T) {
	for reason, want := range map[string]bool{
		v1alpha1.ReasonConflictingHPA:     true,
		v1alpha1.ReasonConflictingManager: true,
		v1alpha1.ReasonHeldByAnother:      false,
		v1alpha1.ReasonClaimHeld:          false,
	} {
		t.Run(reason, func(t *testing.T) {
			var a v1alpha1.AutoScaler
			a.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionBound, Reason: reason}}
			assert.Equal(t, want, Read(&a, nil, time.Now()).Yielded)
		})
	}
}
