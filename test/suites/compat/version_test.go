//go:build integration

package compat

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/version"
	"sigs.k8s.io/yaml"

	"example.com/platform/autoscale-operator/test/env"
	"example.com/platform/autoscale-operator/test/env/binaries"
	"example.com/platform/autoscale-operator/test/env/release"
)

type chartVersions struct {
	Version    string `json:"version"`
	AppVersion string `json:"appVersion"`
}

func versionsOf(t *testing.T, chartDir string) chartVersions {
	t.Helper()
	var versions chartVersions
	require.NoError(t, yaml.Unmarshal(readFile(t, chartDir, "Chart.yaml"), &versions))
	return versions
}

func TestVersion(t *testing.T) {
	current := versionsOf(t, currentChart)

	// The version is the image's default tag, so with a reused one a rollback may run the newer image.
	t.Run("is higher than that of the last release", func(t *testing.T) {
		released := versionsOf(t, release.Latest.Chart(t)).Version
		assert.True(t, version.MustParseSemantic(current.Version).GreaterThan(version.MustParseSemantic(released)), "raise the version above %s", released)
	})

	t.Run("is the same for the chart and its image", func(t *testing.T) {
		assert.Equal(t, "v"+current.Version, current.AppVersion)
	})

	t.Run("is the default of the Dockerfile", func(t *testing.T) {
		defaults := regexp.MustCompile(`(?m)^ARG VERSION=.*$`).FindAllString(string(readFile(t, checkout, "Dockerfile")), -1)
		assert.Equal(t, []string{"ARG VERSION=" + current.AppVersion}, defaults)
	})

	t.Run("is reported by binaries from a plain go build", func(t *testing.T) {
		manager, err := binaries.Checkout(t.Context(), os.Stderr, "./cmd/manager")
		require.NoError(t, err)
		for _, command := range [][]string{{manager, "--version"}, {env.Plugin(t), "--version"}, {env.Plugin(t), "version"}} {
			output, err := exec.CommandContext(t.Context(), command[0], command[1:]...).Output()
			require.NoError(t, err)
			assert.Contains(t, strings.Fields(string(output)), current.AppVersion, command)
		}
	})
}
