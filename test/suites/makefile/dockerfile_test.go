//go:build integration

package makefile

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	buildStage    = regexp.MustCompile(`(?s) AS build\n(.*?)(make program [^\n]*)`)
	buildArgument = regexp.MustCompile(`(?m)^ARG (\w+)(=.*)?$`)
)

// The weekly workflow builds the Dockerfile with Docker. This test runs its command with the variables that BuildKit
// would set: a stage gets only the arguments that it declares, and a default overrides the target platform.
func TestDockerfile(t *testing.T) {
	for _, architecture := range []string{"amd64", "arm64"} {
		t.Run("builds the binary for "+architecture, func(t *testing.T) {
			c := newCheckout(t)
			stage := buildStage.FindStringSubmatch(c.read("Dockerfile"))
			require.NotNil(t, stage)
			given := map[string]string{"TARGETOS": "linux", "TARGETARCH": architecture, "GO_VERSION": "1.99.1"}
			var variables []string
			for _, argument := range buildArgument.FindAllStringSubmatch(stage[1], -1) {
				name, assignment := argument[1], argument[2]
				if assignment == "" {
					assignment = "=" + given[name]
				}
				variables = append(variables, name+assignment)
			}

			_, err := c.run("env", append(variables, "sh", "-c", strings.ReplaceAll(stage[2], "/out/", "out/"))...)

			require.NoError(t, err)
			assert.Equal(t, "linux/"+architecture+"\n", c.read("out/manager"))
			assert.Contains(t, c.lastCall(), "GOTOOLCHAIN=go1.99.1 go build", "a build argument overrides the pinned version")
		})
	}
}
