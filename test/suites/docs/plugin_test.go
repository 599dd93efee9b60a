//go:build integration

package docs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/script"
)

// commandsWith returns the shell block of a page that contains the text.
func commandsWith(t *testing.T, name, text string) string {
	t.Helper()
	for _, b := range blocks(t, name) {
		if b.Language == script.Shell && strings.Contains(b.Text, text) {
			return b.Text
		}
	}
	require.FailNow(t, "no such block", "%s.md has no commands with %q", name, text)
	return ""
}

func TestShellCompletion(t *testing.T) {
	t.Run("works through kubectl with the manual's file", func(t *testing.T) {
		shell := script.NewReader(t, os.DevNull)
		file := commandsWith(t, "kubectl-autoscaler", "__complete")
		require.NoError(t, os.WriteFile(filepath.Join(shell.Dir, "kubectl_complete-autoscaler"), []byte(file), 0o700))

		output, err := shell.Type(t.Context(), `PATH=$PWD:$PATH kubectl __complete autoscaler val`)

		require.NoError(t, err)
		assert.Contains(t, output, "validate\t")
	})
}

// The surge benchmark runs this recipe under load.
func TestSurgeRecipeIsValid(t *testing.T) {
	require.NoError(t, script.NewReader(t, os.DevNull).Follow(t.Context(), page("surges")))
}

func TestAnnotatedAutoScalerIsValid(t *testing.T) {
	require.NoError(t, script.NewReader(t, os.DevNull).Follow(t.Context(), page("autoscaler")))
}
