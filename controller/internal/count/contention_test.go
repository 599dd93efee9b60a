package count

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// scaledDown is a change from 8 to 1 by kubectl at noon.
func scaledDown() *change { return &change{now: noon, from: 8, to: 1, setBy: "kubectl"} }

func contentionOf(changes int32, retry time.Time) *v1alpha1.Contention {
	return &v1alpha1.Contention{Manager: "helm", From: 9, To: 2, Changes: changes, Time: metav1.NewTime(noon.Add(-time.Hour)), RetryTime: metav1.NewTime(retry)}
}

func TestAForeignChangeIsContention(t *testing.T) {
	got := nextContention(nil, scaledDown())

	assert.Equal(t, &v1alpha1.Contention{
		Manager: "kubectl", From: 8, To: 1, Changes: 1,
		Time: metav1.NewTime(noon), RetryTime: metav1.NewTime(noon),
	}, got, "it is undone at once")
}

func TestOnlyAWriterThatComesBackSoonIsWaitedFor(t *testing.T) {
	for name, tc := range map[string]struct {
		was     *v1alpha1.Contention
		changes int32
		wait    time.Duration
	}{
		"the first change":                {nil, 1, 0},
		"one that comes back late":        {contentionOf(5, noon.Add(-contentionResetAfter)), 1, 0},
		"the last of one release":         {contentionOf(2, noon.Add(-time.Second)), 3, 0},
		"one that comes back soon":        {contentionOf(3, noon.Add(-time.Second)), 4, 15 * time.Second},
		"again and again":                 {contentionOf(50, noon.Add(-time.Second)), 51, 15 * time.Second},
		"one that does not wait for that": {contentionOf(4, noon.Add(10*time.Second)), 5, 10 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			got := nextContention(tc.was, scaledDown())
			assert.Equal(t, tc.changes, got.Changes)
			assert.Equal(t, tc.wait, got.RetryTime.Sub(noon))
		})
	}
}

func TestAContentionIsRememberedForAWhile(t *testing.T) {
	calm := scaledDown()
	calm.to = 8
	was := contentionOf(2, noon.Add(-14*time.Minute))
	assert.Same(t, was, nextContention(was, calm))
	assert.Nil(t, nextContention(contentionOf(2, noon.Add(-15*time.Minute)), calm))
}

func TestRetryTimeInTheFuture(t *testing.T) {
	calm := scaledDown()
	calm.to = calm.from
	t.Run("is kept if a leader's clock was slightly ahead", func(t *testing.T) {
		was := contentionOf(4, noon.Add(backOff+5*time.Second))
		assert.Same(t, was, nextContention(was, calm))
	})
	t.Run("is dropped if it was an hour ahead", func(t *testing.T) {
		assert.Nil(t, nextContention(contentionOf(4, noon.Add(time.Hour)), calm))
	})
	t.Run("does not delay the undoing of the next change", func(t *testing.T) {
		assert.Equal(t, nextContention(nil, scaledDown()), nextContention(contentionOf(4, noon.Add(time.Hour)), scaledDown()))
	})
}

// Git sets 3 every ten minutes, and 20 are needed.
func TestContentionNeverKeepsTheCountBelowTheDemandForLong(t *testing.T) {
	for name, tc := range map[string]struct {
		every time.Duration
		share float64
	}{
		"every ten minutes":            {10 * time.Minute, 0.95},
		"every minute":                 {time.Minute, 0.95},
		"at once, whenever it can":     {0, 0.06},
		"ten seconds after each write": {10 * time.Second, 0.4},
	} {
		t.Run(name, func(t *testing.T) {
			var c *v1alpha1.Contention
			count, baseline, next := int32(20), int32(20), noon
			enough, writes := 0, 0
			const seconds = 6 * 60 * 60
			for i := range seconds {
				now := noon.Add(time.Duration(i) * time.Second)
				if count == 20 && !now.Before(next) {
					count = 3
				}
				c = nextContention(c, &change{now: now, from: baseline, to: count})
				if count == 3 && !now.Before(c.RetryTime.Time) {
					count, next = 20, now.Add(max(tc.every, time.Second))
					writes++
				}
				baseline = count
				if count == 20 {
					enough++
				}
			}
			assert.GreaterOrEqual(t, float64(enough)/seconds, tc.share)
			assert.LessOrEqual(t, writes, seconds/15+5, "no more writes than an HPA makes")
		})
	}
}

func TestOthersMayScaleWhatTheAutoScalerDoesNotOwn(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(e *fixture)
		want   bool
	}{
		"it owns the count": {func(*fixture) {}, true},
		"paused":            {func(e *fixture) { e.AutoScaler.Spec.Paused = true }, false},
		"suspended":         {func(e *fixture) { e.Target.Replicas = 0 }, false},
		"not the owner":     {func(e *fixture) { e.Claim.Ownership = nil }, false},
	} {
		t.Run(name, func(t *testing.T) {
			e := charged()
			tc.change(e)
			e.state.DetectContention(e.facts(), 0)
			assert.Equal(t, tc.want, e.state.contention != nil)
		})
	}
}

func TestTheBaselineSaysNothingWhereTheAutoScalerMayHaveBeenOutOfCharge(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(e *fixture)
		known  bool
	}{
		"in charge all the time":                              {func(*fixture) {}, true},
		"another Deployment":                                  {func(e *fixture) { e.Target.UID = "new" }, false},
		"one edit of the spec":                                {func(e *fixture) { e.AutoScaler.Generation = 4 }, true},
		"two edits of the spec: a pause and its end, perhaps": {func(e *fixture) { e.AutoScaler.Generation = 5 }, false},
		"a spec that was refused": {func(e *fixture) {
			meta.SetStatusCondition(&e.AutoScaler.Status.Conditions, metav1.Condition{Type: "Ready", Status: "False", Reason: v1alpha1.ReasonInvalidSpec})
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			e := charged()
			e.AutoScaler.Generation, e.AutoScaler.Status.ObservedGeneration = 3, 3
			tc.change(e)
			e.state.DetectContention(e.facts(), 0)
			assert.Equal(t, tc.known, e.state.contention != nil)
		})
	}
}

func TestARestartedOperatorKnowsTheBaselineOnlyOfOneThatWasInCharge(t *testing.T) {
	for name, tc := range map[string]struct {
		bound metav1.ConditionStatus
		able  string
		want  bool
	}{
		"able to scale":              {metav1.ConditionTrue, v1alpha1.ReasonScaleReady, true},
		"contended":                  {metav1.ConditionTrue, v1alpha1.ReasonContended, true},
		"a failed write":             {metav1.ConditionTrue, v1alpha1.ReasonScaleFailed, true},
		"paused":                     {metav1.ConditionTrue, v1alpha1.ReasonPaused, false},
		"at 0":                       {metav1.ConditionTrue, v1alpha1.ReasonTargetAtZero, false},
		"not bound":                  {metav1.ConditionFalse, v1alpha1.ReasonNotBound, false},
		"a failure before the claim": {metav1.ConditionUnknown, v1alpha1.ReasonEvaluationFailed, false},
	} {
		t.Run(name, func(t *testing.T) {
			a := builders.MakeAutoScaler("production", "web").UID("a").Obj()
			a.Status = v1alpha1.AutoScalerStatus{
				TargetUID: "d", TargetReplicas: ptr.To[int32](8), Contention: contentionOf(3, noon),
				Conditions: []metav1.Condition{
					{Type: v1alpha1.ConditionBound, Status: tc.bound},
					{Type: v1alpha1.ConditionAbleToScale, Reason: tc.able},
				},
			}
			s := restored(&a.Status)
			_, known := s.held.lastSeen("d")
			assert.Equal(t, tc.want, known)
			assert.Equal(t, a.Status.Contention, s.contention, "so that it does not start over")
		})
	}
}

func TestTheCacheIsOutdatedUntilItHasSeenTheLastWrite(t *testing.T) {
	for name, tc := range map[string]struct {
		version string
		uid     types.UID
		want    bool
	}{
		"an older version":                {"99", "d", true},
		"the version of the write":        {"100", "d", false},
		"a newer version":                 {"1000", "d", false},
		"another Deployment":              {"99", "new", false},
		"a version that does not compare": {"x", "d", false},
	} {
		t.Run(name, func(t *testing.T) {
			s := &State{version: "100", applied: &Count{Target: "d", At: noon}}
			d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{UID: tc.uid, ResourceVersion: tc.version}}
			assert.Equal(t, tc.want, s.outdated(d))
		})
	}
	assert.False(t, (&State{}).outdated(&appsv1.Deployment{}), "nothing was written")
}
