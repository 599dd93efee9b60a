package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/chart"
)

func TestWriteManifest(t *testing.T) {
	for name, tc := range map[string]struct {
		values   string
		profiles int
	}{
		"has no profiles by default":                {"", 0},
		"has the chart's profiles when they are on": {"metricProfiles.enabled=true", 5},
	} {
		t.Run(name, func(t *testing.T) {
			var out, notes strings.Builder
			require.NoError(t, writeManifest(&out, &notes, chart.Release{}, chart.Set(tc.values)))
			assert.Equal(t, tc.profiles, strings.Count(out.String(), "\nkind: MetricProfile\n"))
			assert.Equal(t, tc.profiles > 0, strings.Contains(notes.String(), "apply it twice"))
			assert.NotContains(t, out.String(), "helm.sh/hook")
			assert.NotContains(t, out.String(), "meta.helm.sh")
		})
	}
}
