package count

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"k8s.io/utils/ptr"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/stored"
	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/test/env/builders"
)

var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)

type fixture struct {
	Facts
	state *State
}

// charged is an AutoScaler that has had 20 replicas of Deployment "d", which somebody has just changed to 3.
func charged() *fixture {
	e := &fixture{state: &State{}, Facts: Facts{
		Now: noon, AutoScaler: builders.MakeAutoScaler("production", "web").Obj(), Claim: Claim{Ownership: &binding.Ownership{}},
		Target: target.Target{UID: "d", Replicas: 3, Created: noon.Add(-time.Hour)},
	}}
	e.state.held.wrote(Count{Target: "d", Replicas: 20})
	return e
}

func (e *fixture) facts() *Facts {
	e.Stored = stored.Read(e.AutoScaler, nil, e.Now)
	return &e.Facts
}

func restored(s *v1alpha1.AutoScalerStatus) *State {
	return new(Restore(new(stored.Read(&v1alpha1.AutoScaler{Status: *s}, nil, noon))))
}

func TestTheCountThatAnAutoScalerHadIsRestored(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(e *fixture)
		want   int32
	}{
		"somebody has lowered it":               {func(*fixture) {}, 20},
		"somebody has raised it":                {func(e *fixture) { e.Target.Replicas = 30 }, 30},
		"the Deployment was created again":      {func(e *fixture) { e.Target.UID, e.Target.Created = "new", noon }, 20},
		"another Deployment that was there":     {func(e *fixture) { e.Target.UID = "old" }, 3},
		"somebody has corrected a typo":         {func(e *fixture) { e.state.held.owned, e.Target.Replicas = 500, 50 }, 50},
		"somebody has suspended it":             {func(e *fixture) { e.Target.Replicas = 0 }, 0},
		"paused":                                {func(e *fixture) { e.AutoScaler.Spec.Paused = true }, 3},
		"not the owner":                         {func(e *fixture) { e.Claim.Ownership = nil }, 3},
		"nothing is known":                      {func(e *fixture) { e.state.held.leftToOthers() }, 3},
		"it may have been paused in between":    {func(e *fixture) { e.AutoScaler.Generation = 9 }, 3},
		"back-off: the baseline is the low one": {func(e *fixture) { e.state.held.observed(Count{Target: "d", Replicas: 3}, 20) }, 20},
	} {
		t.Run(name, func(t *testing.T) {
			e := charged()
			tc.change(e)
			assert.Equal(t, tc.want, e.state.Owned(e.facts(), 25))
		})
	}
}

func TestInherit(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(e *fixture)
		want   int32
	}{
		"restores the predecessor's count":                   {func(*fixture) {}, 6},
		"stays within the maximum":                           {func(e *fixture) { e.Claim.Inherited = 40 }, 25},
		"restores it although the spec has just been edited": {func(e *fixture) { e.AutoScaler.Generation = 2 }, 6},
		"leaves the count alone during a pause":              {func(e *fixture) { e.AutoScaler.Spec.Paused = true }, 3},
	} {
		t.Run(name, func(t *testing.T) {
			e := charged()
			e.state, e.Claim.Inherited = &State{}, 6
			tc.change(e)
			e.state.Inherit(e.facts())
			assert.Equal(t, tc.want, e.state.Owned(e.facts(), 25))
		})
	}

	t.Run("restores a count that is lowered between the takeover and the first decision", func(t *testing.T) {
		e := charged()
		e.state, e.Claim.Inherited, e.Target.Replicas = &State{}, 6, 6
		e.state.Inherit(e.facts())
		e.Claim.Inherited, e.Target.Replicas = 0, 1
		assert.EqualValues(t, 6, e.state.Owned(e.facts(), 25))
	})

	t.Run("keeps a higher count that is to be restored already", func(t *testing.T) {
		e := charged()
		e.Claim.Inherited = e.Target.Replicas
		e.state.Inherit(e.facts())
		assert.EqualValues(t, 20, e.state.Owned(e.facts(), 25))
	})
}

func TestAfterARestartTheCountForTheNextDeploymentIsKnown(t *testing.T) {
	a := builders.MakeAutoScaler("production", "web").Obj()
	a.Status.DesiredReplicas = ptr.To[int32](20)
	assert.Equal(t, "restores 20", restored(&a.Status).held.answers())
}

func TestFollowPerson(t *testing.T) {
	for name, tc := range map[string]struct {
		unset bool
		want  string
	}{
		"starts over from a count that a person has set":                       {false, ""},
		"still owns a count that a deploy has removed, so that it is restored": {true, "saw 0, restores 0"},
	} {
		t.Run(name, func(t *testing.T) {
			e := charged()
			e.state.held.wrote(Count{Target: "web"})
			e.Target = target.Target{UID: "web", Replicas: 1, Writers: target.Writers{Unowned: true}, Unset: tc.unset}
			assert.Equal(t, !tc.unset, e.state.FollowPerson(e.facts()))
			assert.Equal(t, tc.want, e.state.held.answers())
		})
	}
}

func TestRecoverWrite(t *testing.T) {
	for name, tc := range map[string]struct {
		sent     bool
		scaledBy string
		want     *Write
	}{
		"finds a write whose response was lost":         {true, binding.FieldManager, &Write{From: 3, To: 9}},
		"does not take another writer's count for ours": {true, "kubectl", nil},
		"does not look for a write that was never sent": {false, binding.FieldManager, nil},
	} {
		t.Run(name, func(t *testing.T) {
			e := charged()
			e.state.Attempted(e.facts(), Attempt{Replicas: 9, Sent: tc.sent, Err: context.DeadlineExceeded}, "", nil)
			e.Target.Replicas, e.Target.ScaledBy = 9, tc.scaledBy
			assert.Equal(t, tc.want, e.state.RecoverWrite(e.facts()))
		})
	}
}
