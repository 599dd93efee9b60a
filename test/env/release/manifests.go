package release

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// Manifest is a case of a release's test/manifests. The released format is fixed, unlike the one that
// package manifests reads.
type Manifest struct {
	// Name is the file's name without its extension.
	Name      string
	documents []string
}

var (
	givenLine = regexp.MustCompile(`(?m)^# given: (.*)$`)
	separator = regexp.MustCompile(`(?m)^---$`)
)

// Manifests returns the cases in a folder of the commit's corpus, "valid" or "invalid".
func (c Commit) Manifests(tb testing.TB, folder string) []Manifest {
	tb.Helper()
	dir := c.Path(tb, "test", "manifests")
	read := func(path string) string {
		text, err := os.ReadFile(path)
		require.NoError(tb, err)
		return string(text)
	}
	paths, err := filepath.Glob(filepath.Join(dir, folder, "*.yaml"))
	require.NoError(tb, err)
	require.NotEmpty(tb, paths)
	manifests := make([]Manifest, len(paths))
	for i, path := range paths {
		m, text := &manifests[i], read(path)
		m.Name = strings.TrimSuffix(filepath.Base(path), ".yaml")
		for _, line := range givenLine.FindAllStringSubmatch(text, -1) {
			for name := range strings.SplitSeq(line[1], ", ") {
				m.documents = append(m.documents, separator.Split(read(filepath.Join(dir, "given", name+".yaml")), -1)...)
			}
		}
		m.documents = append(m.documents, separator.Split(text, -1)...)
	}
	return manifests
}

// Objects returns the case's objects for a namespace, in the order of their creation. The last one is
// the object under test.
func (m Manifest) Objects(tb testing.TB, namespace string) []*unstructured.Unstructured {
	tb.Helper()
	var objects []*unstructured.Unstructured
	for _, document := range m.documents {
		text, err := yaml.YAMLToJSON([]byte(strings.ReplaceAll(document, "production", namespace)))
		require.NoError(tb, err, m.Name)
		if string(text) == "null" { // Nothing but comments.
			continue
		}
		o := &unstructured.Unstructured{}
		require.NoError(tb, o.UnmarshalJSON(text), m.Name)
		objects = append(objects, o)
	}
	return objects
}
