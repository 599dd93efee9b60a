package status

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/spec"
)

func TestAStatusIsWrittenWhenItSaysSomethingNew(t *testing.T) {
	for name, tc := range map[string]struct {
		age    time.Duration
		change func(s *v1alpha1.AutoScalerStatus)
		want   bool
	}{
		"nothing changed": {time.Hour, func(*v1alpha1.AutoScalerStatus) {}, false},
		"the time of the decision alone": {time.Hour, func(s *v1alpha1.AutoScalerStatus) {
			s.LastDecision.Time = metav1.NewTime(noon)
		}, false},
		"another load, soon after a write": {5*time.Minute - time.Second, func(s *v1alpha1.AutoScalerStatus) {
			s.RecommendedReplicas, s.DesiredReplicas, s.ReadyReplicas = ptr.To[int32](8), ptr.To[int32](8), ptr.To[int32](7)
			s.Conditions[0] = metav1.Condition{Type: v1alpha1.ConditionScalingLimited, Status: "True", Reason: scaling.RuleAtMaxReplicas}
		}, false},
		"a shortage that begins": {time.Second, func(s *v1alpha1.AutoScalerStatus) {
			s.RecommendedReplicas, s.LastDecision.Rule = ptr.To[int32](11), scaling.RuleAtMaxReplicas
		}, true},
		"a higher demand within the tolerance": {time.Minute, func(s *v1alpha1.AutoScalerStatus) {
			s.RecommendedReplicas, s.LastDecision.Rule = ptr.To[int32](10), scaling.RuleWithinTolerance
		}, false},
		"a far lower demand, right after a write": {newsInterval - time.Second, func(s *v1alpha1.AutoScalerStatus) { s.RecommendedReplicas = ptr.To[int32](4) }, false},
		"a far lower demand, a minute later":      {time.Minute, func(s *v1alpha1.AutoScalerStatus) { s.RecommendedReplicas = ptr.To[int32](4) }, true},
		"a metric that fails while its last sample still counts": {time.Minute, func(s *v1alpha1.AutoScalerStatus) {
			s.LastDecision.Metrics = []v1alpha1.MetricTrace{{Failing: "Timeout"}}
		}, true},
		"a failed metric that begins to hold the count": {time.Second, func(s *v1alpha1.AutoScalerStatus) {
			s.Conditions[0] = metav1.Condition{Type: v1alpha1.ConditionScalingLimited, Status: "True", Reason: scaling.RuleSomeMetricsInvalid}
		}, true},
		"a wait for busy pods without a deadline": {time.Second, func(s *v1alpha1.AutoScalerStatus) {
			s.Conditions[0] = metav1.Condition{Type: v1alpha1.ConditionScalingLimited, Status: "True", Reason: scaling.RuleWaitingForBusyPods}
		}, true},
		"another load, long after a write": {5 * time.Minute, func(s *v1alpha1.AutoScalerStatus) {
			s.RecommendedReplicas = ptr.To[int32](8)
		}, true},
		"another forecast, soon after a write": {5*time.Minute - time.Second, func(s *v1alpha1.AutoScalerStatus) {
			s.Forecast = &v1alpha1.ForecastStatus{Replicas: 12}
		}, false},
		"another count":            {time.Second, func(s *v1alpha1.AutoScalerStatus) { s.TargetReplicas = ptr.To[int32](8) }, true},
		"other schedules in force": {time.Second, func(s *v1alpha1.AutoScalerStatus) { s.LastDecision.Schedules = []string{"night"} }, true},
		"a condition": {time.Second, func(s *v1alpha1.AutoScalerStatus) {
			s.Conditions = append(s.Conditions, metav1.Condition{Type: "Ready"})
		}, true},
		"pods that become ready after a scale": {time.Second, func(s *v1alpha1.AutoScalerStatus) {
			s.ReadyReplicas, s.LastSuccessfulScaleTime = ptr.To[int32](9), new(metav1.NewTime(noon.Add(-time.Minute)))
		}, true},
		"a scale-down that begins to pend": {time.Second, func(s *v1alpha1.AutoScalerStatus) {
			s.ScaleDownPendingSince = new(metav1.NewTime(noon))
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			o := outcomeAt(tc.age)
			next := o.AutoScaler.Status.DeepCopy()
			tc.change(next)
			assert.Equal(t, tc.want, o.WorthWriting(next))
		})
	}
}

func TestThatAScaleDownPendsNoMoreIsWrittenAtOnce(t *testing.T) {
	o := outcomeAt(time.Second)
	next := o.AutoScaler.Status.DeepCopy()
	o.AutoScaler.Status.ScaleDownPendingSince = new(metav1.NewTime(noon.Add(-time.Minute)))
	assert.True(t, o.WorthWriting(next))
}

func TestNoisyLoad(t *testing.T) {
	for name, tc := range map[string]struct {
		mean, maxReplicas float64
	}{
		"causes no more writes below the maximum":         {20, 30},
		"causes no more writes if it touches the maximum": {20, 22},
		"causes no more writes around the maximum":        {20, 20},
		"causes no more writes above the maximum":         {20, 10},
		"causes no more writes at a small count":          {2, 2},
	} {
		t.Run(name, func(t *testing.T) {
			const day = 24 * time.Hour
			o, noise, writes := outcomeAt(0), rand.New(rand.NewPCG(1, 2)), 0
			for ; o.Now.Before(noon.Add(day)); o.Now = o.Now.Add(15 * time.Second) {
				next := o.AutoScaler.Status.DeepCopy()
				demand := math.Ceil(tc.mean * (0.85 + 0.3*noise.Float64()))
				next.RecommendedReplicas = new(int32(demand))
				next.LastDecision = &v1alpha1.DecisionTrace{Time: metav1.NewTime(o.Now), Result: int32(min(tc.maxReplicas, 1.15*tc.mean))}
				if demand > tc.maxReplicas {
					next.LastDecision.Rule = scaling.RuleAtMaxReplicas
				}
				if o.WorthWriting(next) {
					o.AutoScaler.Status, writes = *next, writes+1
				}
				require.True(t, demand <= tc.maxReplicas || o.AutoScaler.Status.LastDecision.Rule != "", "every shortage is in the status")
			}
			assert.LessOrEqual(t, writes, 1+int(day/spec.RefreshInterval))
		})
	}
}
