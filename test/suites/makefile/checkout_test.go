//go:build integration

// Package makefile runs the Makefile's recipes as macOS does, whose GNU Make 3.81 ignores .SHELLFLAGS.
// They run in a path with a space and without Git's folder, and go and helm are stand-ins that can fail.
package makefile

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const root = "../../.."

// checkout is a copy of the files that the recipes read.
type checkout struct {
	*testing.T
	dir string
	// architecture is the machine's.
	architecture string
	// failing is part of a call at which a stand-in fails.
	failing string
}

func newCheckout(t *testing.T) *checkout {
	t.Helper()
	c := &checkout{T: t, dir: filepath.Join(t.TempDir(), "the team's projects"), architecture: "arm64"}
	for _, file := range []string{
		"Makefile", "Dockerfile", ".gitattributes", "LICENSE", "go.mod", "charts/autoscale-operator/Chart.yaml", "hack/image/go.mod", "hack/plugin-archive.sh",
	} {
		c.copy(filepath.Join(root, file), file)
	}
	c.copy("testdata/stand-in.sh", "tools/go")
	c.copy("testdata/stand-in.sh", "tools/helm")
	return c
}

func (c *checkout) path(file string) string { return filepath.Join(c.dir, file) }

func (c *checkout) copy(from, to string) {
	c.Helper()
	data, err := os.ReadFile(from)
	require.NoError(c, err)
	require.NoError(c, os.MkdirAll(filepath.Dir(c.path(to)), 0o700))
	require.NoError(c, os.WriteFile(c.path(to), data, 0o700))
}

func (c *checkout) read(file string) string {
	c.Helper()
	data, err := os.ReadFile(c.path(file))
	require.NoError(c, err)
	return string(data)
}

// run starts a program without the variables of the make that runs this test.
func (c *checkout) run(program string, args ...string) (string, error) {
	c.Helper()
	command := exec.CommandContext(c.Context(), program, args...)
	command.Dir = c.dir
	command.Env = []string{
		"PATH=" + c.path("tools") + string(os.PathListSeparator) + os.Getenv("PATH"),
		"CALLS=" + c.path("calls"), "ARCHITECTURE=" + c.architecture, "FAILING=" + c.failing,
	}
	output, err := command.CombinedOutput()
	c.Logf("$ %s %s\n%s", program, strings.Join(args, " "), output)
	return string(output), err
}

func (c *checkout) runMake(args ...string) (string, error) {
	c.Helper()
	require.NoError(c, os.WriteFile(c.path("calls"), nil, 0o600))
	return c.run("make", append(args, ".SHELLFLAGS=-c")...)
}

func (c *checkout) mustMake(args ...string) {
	c.Helper()
	_, err := c.runMake(args...)
	require.NoError(c, err)
}

// lastCall returns the last call that the latest make sent to a stand-in.
func (c *checkout) lastCall() string {
	c.Helper()
	calls := strings.Split(strings.TrimSpace(c.read("calls")), "\n")
	return calls[len(calls)-1]
}

func TestLineEndings(t *testing.T) {
	t.Run("stay LF in a clone with core.autocrlf", func(t *testing.T) {
		c := newCheckout(t)
		_, err := c.run("sh", "-c", "git init --quiet && git add . && git -c core.autocrlf=true checkout-index --all --prefix=clone/")
		require.NoError(t, err)
		for _, file := range []string{"Makefile", "go.mod", "charts/autoscale-operator/Chart.yaml", "hack/plugin-archive.sh"} {
			assert.Zero(t, strings.Count(c.read("clone/"+file), "\r"), file)
		}
	})
}
