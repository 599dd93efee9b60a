//go:build integration

package compat

import (
	"bytes"
	"errors"
	"io"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/yaml"

	"example.com/platform/autoscale-operator/test/env"
)

// A new Review note holds a replacement back, so that an unchanged helm upgrade fails or deletes the AutoScaler.
func TestPostRender(t *testing.T) {
	released := buildLatest(t, "kubectl-autoscaler")

	t.Run("of the latest release replaces every ordinary autoscaler", func(t *testing.T) {
		for _, object := range postRendered(t, released, "testdata/ordinary.yaml") {
			assert.Regexp(t, "^AutoScaler ", object)
		}
	})

	t.Run("replaces the same objects as the latest release", func(t *testing.T) {
		var changes []string
		for _, file := range glob(t, "testdata/*.yaml") {
			old := postRendered(t, released, file)
			current := postRendered(t, env.Plugin(t), file)
			for _, object := range without(old, current) {
				changes = append(changes, filepath.Base(file)+": no longer deploys "+object)
			}
			for _, object := range without(current, old) {
				changes = append(changes, filepath.Base(file)+": now deploys "+object)
			}
		}
		assertOnlyExceptions(t, "replacements", changes)
	})
}

// postRendered returns the kinds and names of the objects that Helm would deploy.
func postRendered(t *testing.T, plugin, file string) []string {
	t.Helper()
	command := exec.CommandContext(t.Context(), plugin, "post-render", "--scaled-objects")
	command.Stdin = bytes.NewReader(readFile(t, file))
	command.Stderr = t.Output()
	output, err := command.Output()
	require.NoError(t, err)
	var objects []string
	for decoder := yaml.NewYAMLToJSONDecoder(bytes.NewReader(output)); ; {
		var object metav1.PartialObjectMetadata
		err := decoder.Decode(&object)
		if errors.Is(err, io.EOF) {
			require.NotEmpty(t, objects, file)
			return objects
		}
		require.NoError(t, err)
		objects = append(objects, object.Kind+" "+object.Name)
	}
}
