//go:build integration

package docs

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env/script"
)

// TestPipeline runs the commands of the hook and the action as their runners would, in a repository with faults.
func TestPipeline(t *testing.T) {
	shell := script.NewBuilder(t, os.DevNull)
	_, err := shell.Type(t.Context(), `cp -R "$REPO/cmd/kubectl-autoscaler/internal/command/validate/testdata/owners" "my apps"`)
	require.NoError(t, err)

	t.Run("the pre-commit hook checks the whole repository", func(t *testing.T) {
		var hooks []struct {
			ID, Entry     string
			Args          []string
			PassFilenames *bool `json:"pass_filenames"`
		}
		require.NoError(t, yaml.Unmarshal([]byte(read(t, ".pre-commit-hooks.yaml")), &hooks))
		require.Len(t, hooks, 1)
		assert.Equal(t, new(false), hooks[0].PassFilenames)
		assert.Contains(t, read(t, "docs/tasks/ci-dry-run.md"), "id: "+hooks[0].ID)

		output, err := shell.Type(t.Context(), `"$REPO"/`+hooks[0].Entry+" "+strings.Join(hooks[0].Args, " ")+` || echo "status $?"`)

		require.NoError(t, err)
		assert.Regexp(t, `(?s)my apps/faults.yaml:6:3: .*status 1`, output)
	})

	var action struct {
		Inputs map[string]struct{ Default string }
		Runs   struct{ Steps []struct{ Run string } }
	}
	require.NoError(t, yaml.Unmarshal([]byte(read(t, "action.yml")), &action))
	for name, tc := range map[string]struct{ paths, args, want string }{
		"annotates faults and fails by default": {action.Inputs["paths"].Default, action.Inputs["args"].Default, `(?s)::error file=my apps/faults.yaml,line=6.*status 1`},
		"takes a path per line":                 {"my apps/healthy.yaml\nmy apps/healthy-overlays\n", "--complete\n--checks-as-errors", `3 kustomizations rendered: .* 0 notes\n$`},
		"only reports without flags":            {"my apps/faults.yaml", "", `7 notes\n$`},
	} {
		t.Run("the action "+name, func(t *testing.T) {
			shell.Env = append(shell.Env, "INPUT_PATHS="+tc.paths, "INPUT_ARGS="+tc.args, "STEP="+action.Runs.Steps[1].Run)
			output, err := shell.Type(t.Context(), `GITHUB_ACTION_PATH=$REPO bash -e -o pipefail -c "$STEP" || echo "status $?"`)
			require.NoError(t, err)
			assert.Regexp(t, tc.want, output)
		})
	}
}
