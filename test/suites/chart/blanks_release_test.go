//go:build integration && release

package chart

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/chart"
)

// keys returns the paths of all sections and values outside of lists.
func keys(section map[string]any, path []string) [][]string {
	var found [][]string
	for _, key := range slices.Sorted(maps.Keys(section)) {
		below := slices.Concat(path, []string{key})
		nested, _ := section[key].(map[string]any)
		found = append(found, below)
		found = append(found, keys(nested, below)...)
	}
	return found
}

func TestEachBlankValue(t *testing.T) {
	const allOn = "metricProfiles.enabled=true,networkPolicy.enabled=true," +
		"metrics.serviceMonitor.enabled=true,metrics.prometheusRule.enabled=true,metrics.dashboard.enabled=true,"
	var rejected []string
	for _, path := range keys(readValues(t, filepath.Join(chartDir, "values.yaml")), nil) {
		name := strings.Join(path, ".")
		if name == "webhook.pathSecret" { // Each rendering would generate another.
			continue
		}
		t.Run(name+" renders the same with --reuse-values, or is rejected by name", func(t *testing.T) {
			values := withNulls(t, chart.Set(allOn+fixedSecret), path)
			want, err := chart.Render(chart.Release{}, values)
			if err != nil {
				rejected = append(rejected, name)
				assert.Regexp(t, "execution error at|missing property", err.Error(), "a template error")
				assert.ErrorContains(t, err, path[len(path)-1])
				return
			}
			got, err := chart.Render(chart.Release{Chart: chartForReuse(t, path)}, values)
			require.NoError(t, err)
			assert.Equal(t, want, got)
			assert.NotRegexp(t, "<no value>|<nil>|%!", canonical(t, find(t, got, "Deployment", chart.Name)))
		})
	}
	assert.Subset(t, []string{
		"certificates", "config", "crds", "guard", "guard.modes", "image", "metrics", "networkPolicy", "podDisruptionBudget", "rbac", "serviceAccount", "webhook",
		"certificates.caDuration", "config.endpoints", "image.repository", "metrics.prometheusRule.runbookURL", "networkPolicy.apiServerPorts", "networkPolicy.dnsPorts",
	}, rejected)
}
