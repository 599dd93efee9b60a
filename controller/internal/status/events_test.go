package status

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/scaling"
)

func conditionOf(kind string, status metav1.ConditionStatus, reason string) *metav1.Condition {
	return &metav1.Condition{Type: kind, Status: status, Reason: reason}
}

func TestAnEventIsATransition(t *testing.T) {
	metrics, limited := v1alpha1.ConditionMetricsAvailable, v1alpha1.ConditionScalingLimited
	found := conditionOf(v1alpha1.ConditionTargetAvailable, "True", v1alpha1.ReasonTargetFound)
	for name, tc := range map[string]struct {
		was, now *metav1.Condition
		want     bool
	}{
		"a problem appears":             {nil, conditionOf(metrics, "False", "NoData"), true},
		"a problem lasts":               {conditionOf(metrics, "False", "NoData"), conditionOf(metrics, "False", "NoData"), false},
		"an outage has another symptom": {conditionOf(metrics, "False", "ServerError"), conditionOf(metrics, "False", "Timeout"), false},
		"a problem changes":             {conditionOf(metrics, "False", "NoData"), conditionOf(metrics, "False", "Timeout"), true},
		"a problem is mended":           {conditionOf(metrics, "False", "NoData"), conditionOf(metrics, "True", "SamplesValid"), true},
		"all is well at first":          {nil, conditionOf(metrics, "True", "SamplesValid"), false},
		"all stays well":                {conditionOf(metrics, "True", "SamplesValid"), conditionOf(metrics, "True", "SamplesValid"), false},
		"demand exceeds the cap":        {conditionOf(limited, "False", "NotLimited"), conditionOf(limited, "True", scaling.RuleAtMaxReplicas), true},
		"another limit takes its place": {conditionOf(limited, "True", scaling.RuleAtMaxReplicas), conditionOf(limited, "True", scaling.RuleAllMetricsInvalid), false},
		"a step limits":                 {conditionOf(limited, "False", "NotLimited"), conditionOf(limited, "True", scaling.RuleScaleUpStepLimited), false},
		"who stood by takes over":       {conditionOf(v1alpha1.ConditionBound, "False", v1alpha1.ReasonWaitingForRelease), conditionOf(v1alpha1.ConditionBound, "True", v1alpha1.ReasonClaimHeld), true},
		"who stands by waits on":        {conditionOf(v1alpha1.ConditionBound, "False", v1alpha1.ReasonWaitingForRelease), conditionOf(v1alpha1.ConditionBound, "Unknown", "NotEvaluated"), false},
		"a new question mends nothing":  {conditionOf(metrics, "False", "NoData"), conditionOf(metrics, "Unknown", v1alpha1.ReasonAwaitingSamples), false},
		"the fallback raises the count": {conditionOf(limited, "True", scaling.RuleAllMetricsInvalid), conditionOf(limited, "True", scaling.RuleFallbackFloor), true},
		"a missing workload appears":    {conditionOf(found.Type, "False", v1alpha1.ReasonTargetNotFound), found, true},
		"pods can be created again":     {conditionOf(found.Type, "False", v1alpha1.ReasonReplicaFailure), found, false},
		"a stopped workload starts":     {conditionOf(found.Type, "False", v1alpha1.ReasonTargetAtZero), found, false},
		"a dry run was asked for":       {nil, conditionOf(v1alpha1.ConditionBound, "False", v1alpha1.ReasonDryRun), false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, transition(tc.was, tc.now)) })
	}
}

// recorded collects events.
type recorded []string

func (r *recorded) record(eventType, reason, _, note string) {
	*r = append(*r, eventType+" "+reason+" "+note)
}

func TestTheBeginAndTheEndOfAPauseAreEvents(t *testing.T) {
	paused := conditionOf(v1alpha1.ConditionAbleToScale, "False", v1alpha1.ReasonPaused)
	ready := conditionOf(v1alpha1.ConditionAbleToScale, "True", v1alpha1.ReasonScaleReady)
	bound := conditionOf(v1alpha1.ConditionBound, "True", v1alpha1.ReasonClaimHeld)
	hpa := conditionOf(v1alpha1.ConditionBound, "False", v1alpha1.ReasonConflictingHPA)
	for name, tc := range map[string]struct {
		was, now, bound *metav1.Condition
		want            string
	}{
		"it begins":          {ready, paused, bound, "Normal Paused"},
		"it goes on":         {paused, paused, bound, ""},
		"it never was":       {ready, ready, bound, ""},
		"it ends":            {paused, ready, bound, "Normal Resumed the pause is over"},
		"it ends beside HPA": {paused, conditionOf(v1alpha1.ConditionAbleToScale, "False", v1alpha1.ReasonNotBound), hpa, "Warning Resumed the pause is over, but nothing is written"},
	} {
		t.Run(name, func(t *testing.T) {
			var events recorded
			recordPause(events.record, &v1alpha1.AutoScalerStatus{Conditions: []metav1.Condition{*tc.was}},
				&v1alpha1.AutoScalerStatus{Conditions: []metav1.Condition{*tc.now, *tc.bound}})
			got := strings.Join(events, "\n")
			if tc.want == "" {
				assert.Empty(t, got)
				return
			}
			assert.Len(t, events, 1)
			assert.True(t, strings.HasPrefix(got, tc.want), got)
		})
	}
}

func TestEventsWithoutSample(t *testing.T) {
	for _, rule := range []string{scaling.RuleBelowMinReplicas, scaling.RuleActivityUnknown} {
		warns := func(metrics *metav1.Condition) bool {
			limited := conditionOf(v1alpha1.ConditionScalingLimited, "True", rule)
			o := managing()
			o.AutoScaler.Status.Conditions = []metav1.Condition{*metrics}
			return len(o.Events(&v1alpha1.AutoScalerStatus{Conditions: []metav1.Condition{*metrics, *limited}})) > 0
		}
		assert.False(t, warns(conditionOf(v1alpha1.ConditionMetricsAvailable, "Unknown", v1alpha1.ReasonAwaitingSamples)), rule)
		assert.True(t, warns(conditionOf(v1alpha1.ConditionMetricsAvailable, "False", "NoData")), rule)
	}
}

func TestSchedulesThatComeAndGoAreEvents(t *testing.T) {
	with := func(names ...string) *v1alpha1.DecisionTrace { return &v1alpha1.DecisionTrace{Schedules: names} }
	for name, tc := range map[string]struct {
		was, is *v1alpha1.DecisionTrace
		want    recorded
	}{
		"as before":           {with("night"), with("night"), nil},
		"they come":           {nil, with("night", "sale"), recorded{"Normal Scheduled active schedules: night, sale"}},
		"the last goes":       {with("night"), with(), recorded{"Normal Scheduled no schedule is active any more"}},
		"nothing was decided": {with("night"), nil, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var events recorded
			recordSchedules(events.record, tc.was, tc.is)
			assert.Equal(t, tc.want, events)
		})
	}
}

func TestAScaleThatWasFoundIsToldOfWithoutARecommendation(t *testing.T) {
	s := &count.Write{Target: "web", From: 2, To: 9}
	assert.Equal(t, "scaled Deployment web from 2 to 9", scaledNote(s))
	s.Recommended = ptr.To[int32](0)
	assert.Equal(t, "scaled Deployment web from 2 to 9 (recommended 0)", scaledNote(s))
}

func TestScaledEvent(t *testing.T) {
	for name, tc := range map[string]struct {
		validity   scaling.Validity
		rule, want string
	}{
		"names the rule that limited it":   {scaling.Valid, scaling.RuleScaleUpStepLimited, "(recommended 9, rule ScaleUpStepLimited)"},
		"names the recommendation":         {scaling.Valid, "", "(recommended 9)"},
		"has none without a usable metric": {scaling.Invalid, scaling.RuleFallbackFloor, "(rule FallbackFloor)"},
	} {
		t.Run(name, func(t *testing.T) {
			o := managing()
			o.Target.Replicas, o.Decision.Rule, o.Decision.Metrics[0].Validity = 2, tc.rule, tc.validity
			o.write(&count.State{}, 6)
			assert.Equal(t, "scaled Deployment web from 2 to 6 "+tc.want, o.Events(o.Status())[0].Note)
		})
	}
}
