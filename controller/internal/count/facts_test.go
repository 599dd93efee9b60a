package count

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/binding/workload"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// fact changes a fixture. Unlike fixture.facts, given keeps what it sets in Stored.
type fact = func(*fixture)

// given is a charged fixture with a Deployment and a confirmed binding.
func given(facts ...fact) *fixture {
	e := charged()
	d := builders.Deployment("production", "web", 3)
	d.UID = "d"
	e.Target.Key, e.Target.Object = "web", &workload.Workload{Object: d, Kind: workload.Deployment, Replicas: 3, HasReplicas: true}
	e.Claim.Binding = &v1alpha1.ScaleBinding{Spec: v1alpha1.ScaleBindingSpec{TargetUID: "d"}}
	for _, apply := range facts {
		apply(e)
	}
	return e
}

func countIs(replicas int32) fact {
	return func(e *fixture) { e.Target.Replicas, e.Target.Object.Replicas = replicas, replicas }
}

func countWas(replicas int32) fact {
	return func(e *fixture) { e.state.held.wrote(Count{Target: "d", Replicas: replicas}) }
}

func writtenAs(entries []metav1.ManagedFieldsEntry) fact {
	return func(e *fixture) {
		e.Target.Object.SetManagedFields(entries)
		e.Target.Writers = target.WritersOf(e.Target.Object)
	}
}

var (
	atZero    = countIs(0)
	byHelm    = writtenAs(builders.AppliedBy("helm"))
	byKubectl = writtenAs(builders.ScaledBy("kubectl"))
	byUs      = writtenAs(builders.ScaledBy(binding.FieldManager))
	byNobody  = writtenAs(nil)
)

func isIdle(e *fixture)        { atZero(e); e.Claim.Zero = ZeroIdle }
func isStop(e *fixture)        { atZero(e); e.Claim.Zero = ZeroStopped }
func isPaused(e *fixture)      { e.AutoScaler.Spec.Paused = true }
func isDryRun(e *fixture)      { e.AutoScaler.Spec.DryRun = true }
func mayIdle(e *fixture)       { e.AutoScaler.Spec.MinReplicas = 0 }
func notOwner(e *fixture)      { e.Claim.Ownership = nil }
func inherits6(e *fixture)     { e.Claim.Inherited = 6 }
func isReplaced(e *fixture)    { e.Target.UID = "new" }
func hasNoCount(e *fixture)    { e.Target.Object.HasReplicas = false }
func sameWorkload(e *fixture)  { e.Stored.TargetUID = "d" }
func wasBound(e *fixture)      { sameWorkload(e); e.Stored.Bound = true }
func maybeInactive(e *fixture) { e.Stored.MayHaveBeenInactive = true }
func knowsNothing(e *fixture)  { e.state = &State{} }
func isContended(e *fixture)   { e.state.contention = contentionOf(4, noon.Add(time.Second)) }

// cases maps a sentence to the facts that it is about, and the answer that they must get.
type cases[T any] map[string]struct {
	given []fact
	want  T
}

func (c cases[T]) run(t *testing.T, answer func(*fixture) T) {
	t.Helper()
	for name, tc := range c {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, answer(given(tc.given...))) })
	}
}

func TestStopped(t *testing.T) {
	cases[bool]{
		"holds for somebody else's 0":               {[]fact{atZero, mayIdle}, true},
		"holds for an observer that cannot be idle": {[]fact{atZero, notOwner}, true},
		"does not hold for one that can":            {[]fact{atZero, notOwner, mayIdle}, false},
		"does not hold for an idle workload":        {[]fact{isIdle}, false},
		"does not hold for a running one":           {[]fact{countIs(1)}, false},
	}.run(t, (*fixture).Stopped)
}

func TestInCharge(t *testing.T) {
	cases[bool]{
		"holds for the owner of an idle workload": {[]fact{isIdle}, true},
		"does not hold for a dry run":             {[]fact{isDryRun}, false},
		"does not hold without the claim":         {[]fact{notOwner}, false},
		"does not hold during a pause":            {[]fact{isPaused}, false},
		"does not hold during a stop":             {[]fact{isStop}, false},
	}.run(t, (*fixture).InCharge)
}

func TestTakesOver(t *testing.T) {
	cases[bool]{
		"holds after a wait":           {[]fact{sameWorkload}, true},
		"holds for a new workload":     {[]fact{wasBound, isReplaced}, true},
		"does not hold for the owner":  {[]fact{wasBound}, false},
		"does not hold during a pause": {[]fact{isPaused}, false},
	}.run(t, (*fixture).TakesOver)
}

func TestYields(t *testing.T) {
	hasHPA := func(e *fixture) { e.Claim.Err = &binding.ManagerError{} }
	cases[bool]{
		"holds alongside an HPA":            {[]fact{hasHPA}, true},
		"does not hold without the binding": {[]fact{hasHPA, func(e *fixture) { e.Claim.Binding = nil }}, false},
		"does not hold for the owner":       {nil, false},
	}.run(t, func(e *fixture) bool { return e.Claim.Yields() })
}

func TestIdleAfter(t *testing.T) {
	assert.True(t, given().IdleAfter(Attempt{Sent: true}))
	assert.False(t, given().IdleAfter(Attempt{}))
	assert.False(t, given(isIdle).IdleAfter(Attempt{Sent: true, Replicas: 1}))
	assert.True(t, given(isIdle).IdleAfter(Attempt{Sent: true, Replicas: 1, Err: assert.AnError}))
	assert.False(t, given(isIdle, notOwner).IdleAfter(Attempt{}))
}
