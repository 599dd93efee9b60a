package owner

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/binding"
	"example.com/platform/autoscale-operator/controller/internal/apierror"
	"example.com/platform/autoscale-operator/controller/internal/count"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func TestScale(t *testing.T) {
	for name, tc := range map[string]struct {
		decidedOn func(f *count.Facts)
		written   bool
	}{
		"writes while the facts hold":             {func(*count.Facts) {}, true},
		"drops a decision on another spec":        {func(f *count.Facts) { f.AutoScaler.Generation++ }, false},
		"drops a decision on another count":       {func(f *count.Facts) { f.Target.Replicas++ }, false},
		"drops a decision on a replaced workload": {func(f *count.Facts) { f.Target.UID = "old" }, false},
		"drops a decision from an earlier claim":  {func(f *count.Facts) { f.Claim.Ownership.Epoch-- }, false},
	} {
		t.Run(name, func(t *testing.T) {
			a, d := builders.MakeAutoScaler("ns", "web").UID("a").Target("web").Obj(), builders.Deployment("ns", "web", 3)
			d.UID = "d"
			b := heldBinding()
			o := ownerOf(t, a, d, b)
			found, err := o.FindTarget(t.Context(), &State{}, a, "")
			require.NoError(t, err)
			f := count.Facts{Now: noon, AutoScaler: a, Target: found, Claim: count.Claim{Binding: b, Ownership: new(binding.OwnershipOf(b))}}
			tc.decidedOn(&f)

			write, _ := o.Scale(t.Context(), &State{}, f, nil, 7)

			require.NoError(t, o.Client.Get(t.Context(), found.Name, d))
			assert.Equal(t, tc.written, *d.Spec.Replicas == 7)
			assert.Equal(t, tc.written, write.Sent)
			assert.Equal(t, !tc.written, apierror.IsStale(write.Err), write.Err)
		})
	}
}
