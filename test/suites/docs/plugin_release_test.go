//go:build integration && release

package docs

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/script"
)

func TestInstallPlugin(t *testing.T) {
	t.Run("from a Git URL reports the chart's version", func(t *testing.T) {
		shell := script.NewBuilder(t, os.DevNull)
		version, err := shell.Type(t.Context(), `git -C "$REPO" show HEAD:charts/autoscale-operator/Chart.yaml | sed -n 's/^appVersion: //p'`)
		require.NoError(t, err)
		// A user's Go stamps binaries with the commit, even if this machine's is set not to.
		prepare := `export GOFLAGS="$(go env GOFLAGS) -buildvcs=true"; REPOSITORY_URL=file://$REPO; `

		output, err := shell.Type(t.Context(), prepare+commandsWith(t, "install", "git clone"))

		require.NoError(t, err)
		assert.Regexp(t, `^v\d+\.\d+\.\d+`, version)
		assert.Contains(t, output, "kubectl autoscaler version "+version)
	})

	t.Run("from an archive reports the archive's version", func(t *testing.T) {
		shell := script.NewBuilder(t, os.DevNull)
		shell.Env = append(shell.Env, "HOME="+t.TempDir())
		build := script.NewBuilder(t, os.DevNull)
		_, err := build.Type(t.Context(), `mv "$REPO/$(make --silent -C "$REPO" plugin-archive VERSION=v9.8.7)" `+shell.Dir)
		require.NoError(t, err)

		output, err := shell.Type(t.Context(), `PATH=$HOME/.local/bin:$PATH; `+commandsWith(t, "install", "tar -xzf"))

		require.NoError(t, err)
		assert.Equal(t, "kubectl autoscaler version v9.8.7\n", output)
	})
}
