//go:build release

package gitops

import (
	"testing"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/chart"
)

// TestReleases runs everything that needs the operator, so that each version's cluster starts only once.
func TestReleases(t *testing.T) {
	for _, version := range []struct {
		name    string
		options []env.Option
	}{
		{"latest", nil},
		{chart.OldestKubernetes, []env.Option{env.OldestKubernetes()}},
	} {
		t.Run(version.name, func(t *testing.T) {
			bed := newTestbed(t, version.options...)
			testCases(bed)
			testRejections(bed)
			testRecipes(bed)
			testOpenTofu(bed)
			testHPACounts(bed)
			testMatrix(bed)
		})
	}
}
