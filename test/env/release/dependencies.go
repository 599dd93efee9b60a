package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/mod/modfile"

	"example.com/platform/autoscale-operator/test/env/binaries"
)

// TodaysDependencies returns the flags with which the go command compiles some of the commit's packages with the
// checkout's dependencies. Those are compiled already, whereas the release's own can take many minutes after an update.
// It returns no flags if the release does not compile that way.
//
// Only the compatibility gate in CI may use this, because the result is not exactly what was released.
func (c Commit) TodaysDependencies(tb testing.TB, packages ...string) []string {
	tb.Helper()
	root, err := binaries.CheckoutRoot()
	require.NoError(tb, err)
	read := func(dir, name string) []byte {
		content, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(tb, err)
		return content
	}
	merged, err := withRequirements(read(root, "go.mod"), read(c.Path(tb), "go.mod"))
	require.NoError(tb, err)
	dir := tb.TempDir()
	require.NoError(tb, os.WriteFile(filepath.Join(dir, "go.mod"), merged, 0o600))
	require.NoError(tb, os.WriteFile(filepath.Join(dir, "go.sum"), slices.Concat(read(root, "go.sum"), read(c.Path(tb), "go.sum")), 0o600))

	flags := []string{"-mod=mod", "-modfile=" + filepath.Join(dir, "go.mod")}
	compile := exec.CommandContext(tb.Context(), "go", slices.Concat([]string{"list", "-buildvcs=false", "-export"}, flags, packages)...)
	compile.Dir, compile.Env = c.Path(tb), append(os.Environ(), "GOWORK=off")
	if output, err := compile.CombinedOutput(); err != nil {
		tb.Logf("%s does not compile with today's dependencies, so it gets its own:\n%s", c, output)
		return nil
	}
	return flags
}

// withRequirements adds to a go.mod the modules that only another one requires.
func withRequirements(current, released []byte) ([]byte, error) {
	file, err := modfile.Parse("go.mod", current, nil)
	if err != nil {
		return nil, err
	}
	other, err := modfile.Parse("the release's go.mod", released, nil)
	if err != nil {
		return nil, err
	}
	for _, r := range other.Require {
		if !slices.ContainsFunc(file.Require, func(known *modfile.Require) bool { return known.Mod.Path == r.Mod.Path }) {
			file.AddNewRequire(r.Mod.Path, r.Mod.Version, r.Indirect)
		}
	}
	return file.Format()
}
