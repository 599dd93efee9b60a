package sampling

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/controller/internal/target"
	"example.com/platform/autoscale-operator/scaling"
)

var noon = time.Date(2026, 11, 29, 12, 0, 0, 0, time.UTC)

// managing is the reading of a Deployment with 9 replicas.
func managing() *reading {
	return &reading{Request: Request{Target: &target.Target{UID: "d", Replicas: 9}}, state: &State{}}
}

func TestWithReplicas(t *testing.T) {
	t.Run("counts the replicas that are missing in an average", func(t *testing.T) {
		s := managing().withReplicas(0, scaling.Sample{Validity: scaling.Valid, Value: 50, Replicas: 3})
		assert.Equal(t, scaling.Sample{Validity: scaling.Valid, Value: 50, Replicas: 3, Missing: 6}, s)
	})
	t.Run("forgets the counts of a workload that was recreated", func(t *testing.T) {
		e, arrived := managing(), scaling.Sample{Validity: scaling.Valid, Value: 150, At: noon}
		e.withReplicas(0, arrived)
		e.Target = &target.Target{UID: "new", Replicas: 2}
		assert.EqualValues(t, 2, e.withReplicas(0, arrived).Replicas)
	})
	t.Run("keeps the counts of its arrival with an average without pods", func(t *testing.T) {
		e, arrived := managing(), scaling.Sample{Validity: scaling.Valid, Value: 150, At: noon}
		e.Target.Replicas, e.Ready = 6, 4
		e.withReplicas(0, arrived)
		e.Ready = 6
		s := e.withReplicas(0, arrived)
		assert.True(t, s.WithoutPods)
		assert.EqualValues(t, 4, s.Ready, "the value is from before the new pods were ready")
		arrived.At = noon.Add(15 * time.Second)
		assert.EqualValues(t, 6, e.withReplicas(0, arrived).Ready)
	})
}
