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

	t.Run("the hook leaves out what Git ignores, unless it is tracked", func(t *testing.T) {
		output, err := shell.Type(t.Context(), `(faults="$PWD/my apps/faults.yaml" && cd '`+t.TempDir()+`' && git init -q && mkdir out sub &&
			printf '/out\n/*.yaml\n' >.gitignore && for file in out/a.yaml '[a] *.yaml' '[.yaml' b.yaml; do echo '{apiVersion: autoscale.example.com/v1alpha1, kind: AutoScaler}' >"$file"; done &&
			cp "$faults" sub/b.yaml && "$REPO/hack/validate.sh" . --checks-as-errors=false &&
			git add -f out/a.yaml && ! "$REPO/hack/validate.sh" . --checks-as-errors=false)`)
		require.NoError(t, err, output)
		assert.Contains(t, output, "sub/b.yaml:6:3")
		assert.Contains(t, output, "out/a.yaml:1")
	})

	t.Run("the key of the binary changes with its sources alone", func(t *testing.T) {
		output, err := shell.Type(t.Context(), `(cd '`+t.TempDir()+`' && mkdir hack docs bin config && cp "$REPO/hack/validate-binary.sh" hack &&
			for file in go.mod docs/a.png bin/a a_test.go a.go config/crd.yaml a.go; do echo more >>$file && hack/validate-binary.sh key; done | uniq -c | awk '{printf $1}')`)
		require.NoError(t, err)
		assert.Equal(t, "4111", strings.TrimSpace(output))
	})

	t.Run("the hook's binary has an extension on Windows", func(t *testing.T) {
		output, err := shell.Type(t.Context(), `(cd '`+t.TempDir()+`' && mkdir -p hack bin/hook && cp "$REPO"/hack/validate*.sh hack &&
			binary=bin/hook/validate-$(hack/validate-binary.sh key).exe && echo 'echo started' >$binary && chmod +x $binary && OSTYPE=cygwin hack/validate.sh)`)
		require.NoError(t, err, output)
		assert.Equal(t, "started", strings.TrimSpace(output))
	})

	var action struct {
		Inputs map[string]struct{ Default string }
		Runs   struct{ Steps []struct{ ID, Run string } }
	}
	require.NoError(t, yaml.Unmarshal([]byte(read(t, "action.yml")), &action))
	steps := map[string]string{}
	for _, step := range action.Runs.Steps {
		steps[step.ID] = step.Run
	}
	temp := t.TempDir()
	shell.Env = append(shell.Env, "RUNNER_TEMP="+temp, "RUNNER_OS=Linux", "RUNNER_ARCH=X64", "BINARY="+temp+"/autoscale-validate", "SOURCES="+steps["sources"], "STEP="+steps["sources"]+steps["build"])
	outputs, err := shell.Type(t.Context(), `GITHUB_OUTPUT=$RUNNER_TEMP/out GITHUB_ACTION_PATH=$REPO bash -e -o pipefail -c "$STEP" && cat "$RUNNER_TEMP/out"`)
	require.NoError(t, err)
	assert.Regexp(t, `key=autoscale-validate-Linux-X64-[0-9a-f]{32}\nbinary=.*/autoscale-validate\nfetches-go=local\n`, outputs)
	t.Run("the action's binary has an extension on Windows", func(t *testing.T) {
		output, err := shell.Type(t.Context(), `OSTYPE=msys GITHUB_OUTPUT=$RUNNER_TEMP/windows GITHUB_ACTION_PATH=$REPO bash -e -c "$SOURCES" && cat "$RUNNER_TEMP/windows"`)
		require.NoError(t, err)
		assert.Contains(t, output, "/autoscale-validate.exe\n")
	})
	for name, tc := range map[string]struct{ paths, args, want string }{
		"annotates faults and fails by default": {action.Inputs["paths"].Default, action.Inputs["args"].Default, `(?s)::error file=my apps/faults.yaml,line=6.*status 1`},
		"takes a path per line":                 {"my apps/healthy.yaml\nmy apps/healthy-overlays\n", "--complete\n--warnings-as-errors", `3 kustomizations rendered: .* 0 notes; 5 autoscalers checked against their workloads\n$`},
		"still fails with other flags":          {"my apps/faults.yaml", "--show-skipped", `(?s)::error .*status 1`},
		"only reports on request":               {"my apps/faults.yaml", "--checks-as-errors=false", `7 notes; .* 1 autoscaler not checked\n$`},
	} {
		t.Run("the action "+name, func(t *testing.T) {
			shell.Env = append(shell.Env, "INPUT_PATHS="+tc.paths, "INPUT_ARGS="+tc.args, "STEP="+steps["validate"])
			output, err := shell.Type(t.Context(), `GITHUB_ACTION_PATH=$REPO bash -e -o pipefail -c "$STEP" || echo "status $?"`)
			require.NoError(t, err)
			assert.Regexp(t, tc.want, output)
		})
	}
}
