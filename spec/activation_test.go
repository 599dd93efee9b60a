package spec

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// worker has no metric yet, and a minimum of 0.
func worker() *builders.AutoScaler {
	return builders.MakeAutoScaler("production", "worker").Bounds(0, 20).Window(120)
}

func profileWith(semantics v1alpha1.MetricSemantics, perPod *v1alpha1.PerPodQuery) *v1alpha1.MetricProfile {
	p := builders.MakeMetricProfile("queue").Obj()
	p.Spec.Semantics, p.Spec.PerPod = semantics, perPod
	return p
}

var (
	queueLength = profileWith(v1alpha1.SemanticsTotal, nil)
	perPodLoad  = profileWith(v1alpha1.SemanticsTotal, &v1alpha1.PerPodQuery{Query: "load"})
	queueAge    = v1alpha1.MetricSpec{Name: "age", External: &v1alpha1.ExternalMetricSource{
		Metric: v1alpha1.MetricIdentifier{Name: "age"}, Target: v1alpha1.MetricTarget{Type: v1alpha1.TargetValue, Value: "30"},
	}}
)

func TestActivation(t *testing.T) {
	queue := func() *builders.AutoScaler { return worker().Metric("queue", "queue", "10") }
	average := profileWith(v1alpha1.SemanticsPerReplicaAverage, nil)
	above := func(threshold float64, maxAge time.Duration) *scaling.Activation {
		return &scaling.Activation{Threshold: threshold, MaxAge: maxAge}
	}
	const maxAge = 45 * time.Second // the builder's
	for name, tc := range map[string]struct {
		a       *builders.AutoScaler
		profile *v1alpha1.MetricProfile
		want    *scaling.Activation
	}{
		"has the threshold":                                {queue().Activation("1.5k"), queueLength, above(1500, maxAge)},
		"has a threshold of 0 by default":                  {queue(), queueLength, above(0, maxAge)},
		"waits at least for the next sample":               {queue().Poll(300), queueLength, above(0, 5*time.Minute)},
		"applies to a missing profile, which is an outage": {queue(), nil, above(0, maxAge)},
		"applies to an external value":                     {worker().Source(queueAge), nil, above(0, time.Minute)},
		"applies to an average with a threshold":           {queue().Activation("0"), average, above(0, maxAge)},
		"does not apply to another average":                {queue(), average, nil},
		"does not apply to CPU":                            {worker().Utilization(v1alpha1.ResourceCPU, 60), nil, nil},
		"does not apply to a profile with a query per pod": {queue().Activation("0"), perPodLoad, nil},
		"does not apply with a minimum":                    {queue().Bounds(1, 20), queueLength, nil},
		"stays when the minimum is raised, for the wake":   {queue().Activation("2").Bounds(1, 20), queueLength, above(2, maxAge)},
	} {
		t.Run(name, func(t *testing.T) {
			p := policyOf(t, tc.a.Obj(), tc.profile)
			assert.Equal(t, tc.want, p.Metrics[0].Activation)
			assert.True(t, p.IsValid())
		})
	}
	t.Run("starts the cooldown again with another threshold", func(t *testing.T) {
		assert.NotEqual(t, policyOf(t, queue().Activation("5").Obj()).Metrics[0].Key, policyOf(t, queue().Activation("0").Obj()).Metrics[0].Key)
	})
	t.Run("names a threshold that was stored past the schema", func(t *testing.T) {
		assert.ErrorContains(t, ValidateStored(queue().Activation("-1").Obj()), "spec.metrics[0].activationThreshold: must be a number")
	})
}

func TestScaleToZero(t *testing.T) {
	queue := func() *builders.AutoScaler { return worker().Metric("queue", "queue", "10").Activation("0") }
	t.Run("has the scale-down window as its cooldown, but not that of the pods", func(t *testing.T) {
		a := queue().Utilization(v1alpha1.ResourceCPU, 60).Obj()
		a.Spec.Metrics[1].Behavior = &v1alpha1.Behavior{ScaleDownStabilizationSeconds: number(3600)}
		p := policyOf(t, a, queueLength)
		assert.Zero(t, p.MinReplicas)
		assert.Equal(t, scaling.ScaleToZero{Cooldown: 2 * time.Minute, MinActiveReplicas: 1}, p.ScaleToZero)
	})
	t.Run("takes a cooldown of 0 and the active minimum", func(t *testing.T) {
		a := queue().ScaleToZero(v1alpha1.ScaleToZero{CooldownSeconds: number(0), MinActiveReplicas: 3}).Obj()
		assert.Equal(t, scaling.ScaleToZero{MinActiveReplicas: 3}, policyOf(t, a, queueLength).ScaleToZero)
	})
	t.Run("works with schedules alone", func(t *testing.T) {
		a := worker().Obj()
		a.Spec.Metrics = nil
		a.Spec.Schedules = []v1alpha1.Schedule{{Name: "evening", Start: "0 18 * * *", DurationSeconds: 3600, MinReplicas: number(2)}}
		p := policyOf(t, a)
		assert.Zero(t, p.MinReplicas)
		assert.Equal(t, 2*time.Minute, p.ScaleToZero.Cooldown)
	})
	t.Run("keeps the active minimum against the lower bounds of a schedule", func(t *testing.T) {
		a := queue().ScaleToZero(v1alpha1.ScaleToZero{MinActiveReplicas: 3}).Obj()
		a.Spec.Schedules = []v1alpha1.Schedule{{Name: "noon", Start: "0 12 * * *", DurationSeconds: 60, MinReplicas: number(1), MaxReplicas: number(2)}}
		p := policyOf(t, a, queueLength)
		assert.Equal(t, [2]int32{3, 3}, [2]int32{p.MinReplicas, p.MaxReplicas})
	})
	t.Run("is off when the profile has become one of the pods", func(t *testing.T) {
		assert.Equal(t, int32(1), policyOf(t, queue().Obj(), perPodLoad).MinReplicas)
	})
	t.Run("is off for a stored spec that nothing could wake", func(t *testing.T) {
		a := worker().Metric("load", "queue", "10").Obj()
		require.NoError(t, ValidateStored(a))
		assert.Equal(t, int32(1), policyOf(t, a, queueLength).MinReplicas)
	})
	t.Run("shows no value for a metric of the pods while idle", func(t *testing.T) {
		p, schedule, err := Policy(queue().Utilization(v1alpha1.ResourceCPU, 60).Obj(), []*v1alpha1.MetricProfile{queueLength}, noon)
		require.NoError(t, err)
		o := scaling.Observation{Now: noon, Idle: true, Samples: []scaling.Sample{{Validity: scaling.Valid}, {Reason: v1alpha1.ReasonNoMeasuredPods}}}
		d, _ := scaling.Decide(&p, &o, scaling.Memory{})
		trace := Trace(&p, schedule, &o, &d)
		assert.Equal(t, scaling.RuleIdle, trace.Rule)
		assert.Equal(t, "0/10,<unknown>/60%", Load(trace))
	})
	t.Run("continues an outage after a restart", func(t *testing.T) {
		a, since := queue().Obj(), noon.Add(-time.Minute)
		a.Status.Idle = true
		a.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionMetricsAvailable, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(since)}}
		assert.Zero(t, Memory(a, noon).ActivityKnown)
		a.Status.Conditions[0].Status = metav1.ConditionFalse
		assert.Equal(t, since, Memory(a, noon).ActivityKnown)
	})
}

func TestValidateAutoScalerWithZero(t *testing.T) {
	const cannotWake = "spec.minReplicas: Invalid value: 0: nothing could wake the workload from 0 replicas; set activationThreshold on"
	cpu := func() *builders.AutoScaler { return worker().Utilization(v1alpha1.ResourceCPU, 60) }
	for name, tc := range map[string]struct {
		a         *builders.AutoScaler
		schedules []v1alpha1.Schedule
		want      string
	}{
		"accepts a threshold on a profile":         {a: cpu().Metric("queue", "queue", "10").Activation("0")},
		"accepts a threshold on an external value": {a: worker().Source(queueAge).Activation("5")},
		"accepts a threshold that is not used":     {a: worker().Source(queueAge).Activation("5").Bounds(1, 20)},
		"accepts a schedule with a minimum":        {a: cpu(), schedules: []v1alpha1.Schedule{daily("a", floorOf(3))}},
		"rejects a schedule without a minimum":     {a: cpu(), schedules: []v1alpha1.Schedule{daily("a", capOf(3))}, want: cannotWake},
		"rejects metrics without a threshold":      {a: cpu().Metric("queue", "queue", "10"), want: cannotWake},
		"rejects a threshold on CPU": {
			a:    cpu().Activation("0"),
			want: "spec.metrics[0].activationThreshold: Forbidden: a metric of type Resource is measured in the pods, so it has no value at 0 replicas",
		},
	} {
		t.Run(name, func(t *testing.T) {
			a := tc.a.Obj()
			a.Spec.Schedules = tc.schedules

			errs := ValidateAutoScaler(a, v1alpha1.DefaultLimits)

			if tc.want == "" {
				assert.Empty(t, errs)
				return
			}
			require.Len(t, errs, 1)
			assert.ErrorContains(t, errs[0], tc.want)
		})
	}
}

func TestCheckActivation(t *testing.T) {
	a := worker().Metric("requests", "queue", "10").Metric("queue", "queue", "10").Activation("0").Obj()
	t.Run("accepts a profile from outside the pods, and any profile without a threshold", func(t *testing.T) {
		assert.Empty(t, CheckActivation(a, 1, queueLength))
		assert.Empty(t, CheckActivation(a, 0, perPodLoad))
	})
	t.Run("rejects a threshold on a profile with a query per pod", func(t *testing.T) {
		assert.ErrorContains(t, CheckActivation(a, 1, perPodLoad).ToAggregate(),
			`spec.metrics[1].activationThreshold: Forbidden: MetricProfile "queue" is measured in the pods`)
	})
}
