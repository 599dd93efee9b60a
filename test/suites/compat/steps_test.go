//go:build integration

package compat

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestExceptionsNameTheirSteps(t *testing.T) {
	steps := upgradeSteps(t, versionsOf(t, currentChart).Version)
	paths, err := filepath.Glob("exceptions/*.txt")
	require.NoError(t, err)
	for _, path := range paths {
		step := ""
		for line := range strings.Lines(string(readFile(t, path))) {
			line = strings.TrimSpace(line)
			if words, isStep := strings.CutPrefix(line, "# step: "); isStep {
				step = words
				assert.Contains(t, steps, step, "%s quotes a step that this version does not have", path)
			} else if line != "" && !strings.HasPrefix(line, "#") {
				assert.NotEmpty(t, step, `%s: put a line "# step: WORDS OF THE CHANGELOG" above %q`, path, line)
			}
		}
	}
}

// upgradeSteps returns a version's section "Before you upgrade" as one line.
func upgradeSteps(t *testing.T, version string) string {
	t.Helper()
	_, changes, _ := strings.Cut(string(readFile(t, checkout, "CHANGELOG.md")), "\n## "+version+"\n")
	changes, _, _ = strings.Cut(changes, "\n## ")
	_, steps, _ := strings.Cut(changes, "\n### Before you upgrade\n")
	steps, _, _ = strings.Cut(steps, "\n### ")
	return strings.Join(strings.Fields(steps), " ")
}
