package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/chart"
)

func TestTableOfGuardPolicies(t *testing.T) {
	_, section, found := strings.Cut(read(t, "docs/development/architecture.md"), "## The guard's policies\n")
	require.True(t, found)
	section, _, _ = strings.Cut(section, "\n## ")
	rows := regexp.MustCompile("(?m)^\\| (`.+`) \\| .+ \\| `(.+)` \\|$").FindAllStringSubmatch(section, -1)
	require.NotEmpty(t, rows)

	t.Run("has the policies that the chart renders", func(t *testing.T) {
		var documented []string
		for _, row := range rows {
			documented = append(documented, strings.Split(strings.ReplaceAll(row[1], "`", ""), ", ")...)
		}
		objects, err := chart.Render(chart.Release{}, chart.Set("guard.keepHPACounts=true"))
		require.NoError(t, err)
		managerKind := regexp.MustCompile(`^\w+(\.\w+)+`)
		var rendered []string
		for _, object := range objects {
			name, isGuard := strings.CutPrefix(object.GetName(), chart.Name+"-guard-")
			if isGuard && strings.HasSuffix(object.GetKind(), "AdmissionPolicy") {
				rendered = append(rendered, managerKind.ReplaceAllString(name, "RESOURCE.GROUP"))
			}
		}
		slices.Sort(rendered)

		assert.ElementsMatch(t, slices.Compact(rendered), documented)
	})

	t.Run("names rows that the guard's test has", func(t *testing.T) {
		table := read(t, "test/suites/guard/table_test.go")

		for _, row := range rows {
			assert.Contains(t, table, row[2]+", ", "table_test.go has no row %s", row[2])
		}
	})
}
