//go:build integration

package makefile

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const image = "IMAGE=registry/name"

func TestMakeTest(t *testing.T) {
	for name, failing := range map[string]string{"a unit test": "./...", "a core test": "./test/suites/integration"} {
		t.Run("fails with "+name, func(t *testing.T) {
			c := newCheckout(t)
			c.mustMake("test")
			c.failing = failing
			_, err := c.runMake("test")
			assert.Error(t, err)
		})
	}
}

func TestDeploy(t *testing.T) {
	for step, failing := range map[string]string{
		"check of the chart":          "--dry-run=server",
		"build of the first platform": "-o bin/image/linux/amd64/manager",
		"push":                        "--push",
		"packaging":                   "helm package",
		"upgrade":                     "--wait",
	} {
		t.Run("stops at a failed "+step, func(t *testing.T) {
			c := newCheckout(t)
			args := []string{"deploy", image, "PLATFORMS=linux/amd64,linux/arm64"}
			c.mustMake(args...) // This leaves binaries that the second run could push.
			c.failing = failing
			_, err := c.runMake(args...)
			require.Error(t, err)
			assert.Contains(t, c.lastCall(), failing)
		})
	}

	for name, tc := range map[string]struct {
		machine string
		args    []string
		want    []string
	}{
		"adds amd64 to the machine's architecture": {machine: "arm64", want: []string{"linux/amd64", "linux/arm64"}},
		"builds once on amd64":                     {machine: "amd64", want: []string{"linux/amd64"}},
		"builds only the named platforms":          {machine: "amd64", args: []string{"PLATFORMS=linux/arm64"}, want: []string{"linux/arm64"}},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCheckout(t)
			c.architecture = tc.machine
			c.mustMake(append(tc.args, "deploy", image)...)
			assert.Equal(t, tc.want, strings.Fields(c.read("pushed")))
			assert.Contains(t, c.lastCall(), "image.digest=sha256:1234")
		})
	}

	t.Run("rejects a missing values file before any other step", func(t *testing.T) {
		c := newCheckout(t)
		output, err := c.runMake("deploy", image, "VALUES=my values.yaml")
		require.Error(t, err)
		assert.Contains(t, output, "VALUES names my values.yaml, which does not exist")
		assert.Empty(t, c.lastCall())
	})
}

func TestValues(t *testing.T) {
	for _, target := range []string{"deploy", "install-manifest", "run"} {
		t.Run("reach "+target+" from a path with a space", func(t *testing.T) {
			c := newCheckout(t)
			values := c.path("values.yaml")
			require.NoError(t, os.WriteFile(values, nil, 0o600))
			c.mustMake(target, image, "VALUES="+values)
			assert.Contains(t, c.lastCall(), "--values="+values)
		})
	}
}

func TestInstallManifest(t *testing.T) {
	t.Run("deletes the single manifest of an earlier version", func(t *testing.T) {
		c := newCheckout(t)
		c.copy(os.DevNull, "bin/install.yaml")
		c.mustMake("install-manifest")
		assert.NoFileExists(t, c.path("bin/install.yaml"))
	})
}

func TestImage(t *testing.T) {
	t.Run("is for the machine's architecture alone, so that Docker can load it", func(t *testing.T) {
		c := newCheckout(t)
		c.mustMake("image")
		assert.Equal(t, "linux/arm64\n", c.read("bin/image.tar"))
	})
}

// pinnedGo returns the toolchain that the Dockerfile names.
func pinnedGo(t *testing.T) string {
	t.Helper()
	dockerfile, err := os.ReadFile(filepath.Join(root, "Dockerfile"))
	require.NoError(t, err)
	version := regexp.MustCompile(`(?m)^ARG GO_VERSION=(\d+\.\d+\.\d+)$`).FindSubmatch(dockerfile)
	require.NotNil(t, version, "the Dockerfile must name an exact version of Go")
	return "go" + string(version[1])
}

func TestGoVersion(t *testing.T) {
	for target, command := range map[string]string{"image": "build", "deploy": "build", "plugin-archive": "build", "vulncheck": "run"} {
		t.Run("is the pinned one for "+target+", whatever the environment says", func(t *testing.T) {
			c := newCheckout(t)
			_, err := c.run("env", "GO_VERSION=1.20", "GOTOOLCHAIN=local", "make", target, image)
			require.NoError(t, err)
			assert.Contains(t, c.read("calls"), "GOTOOLCHAIN="+pinnedGo(t)+" go "+command)
		})
	}

	for _, target := range []string{"test", "install-plugin", "cluster-up"} {
		t.Run("is the installed one for "+target, func(t *testing.T) {
			c := newCheckout(t)
			c.mustMake(target)
			assert.NotContains(t, c.read("calls"), "GOTOOLCHAIN")
		})
	}
}

func TestInstallPlugin(t *testing.T) {
	for _, failing := range []string{"go install", "go list"} {
		t.Run("reports no success after a failed "+failing, func(t *testing.T) {
			c := newCheckout(t)
			c.mustMake("install-plugin")
			c.failing = failing
			output, err := c.runMake("install-plugin")
			require.Error(t, err)
			assert.NotContains(t, output, "installed")
		})
	}
}

func TestPluginArchive(t *testing.T) {
	t.Run("needs no Git history", func(t *testing.T) {
		c := newCheckout(t)
		c.mustMake("plugin-archive", "VERSION=v1.2.3")
		assert.FileExists(t, filepath.Join(c.dir, "bin", "kubectl-autoscaler_v1.2.3_darwin_arm64.tar.gz"))
	})

	t.Run("asks for GNU tar before it builds", func(t *testing.T) {
		c := newCheckout(t)
		c.copy("testdata/stand-in.sh", "tools/gtar")
		output, err := c.runMake("plugin-archive")
		require.Error(t, err)
		assert.Contains(t, output, "GNU tar")
		assert.NotContains(t, c.read("calls"), "go build")
	})
}
