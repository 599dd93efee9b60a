//go:build integration

package compat

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// checkout is the root of the sources under test.
const checkout = "../../.."

// assertOnlyExceptions fails for each change that exceptions/AREA.txt does not list, and for an entry that matches no change.
func assertOnlyExceptions(t *testing.T, area string, changes []string) {
	t.Helper()
	listed := readExceptions(t, area+".txt")
	assert.Empty(t, without(changes, listed), "keep these, or add an upgrade step to the changelog and list them in exceptions/%s.txt", area)
	assert.Empty(t, without(listed, changes), "remove these from exceptions/%s.txt", area)
}

func readExceptions(t *testing.T, name string) []string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("exceptions", name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	require.NoError(t, err)
	return slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool { return line == "" || strings.HasPrefix(line, "#") })
}

// without returns the sorted, distinct items that are not among the others.
func without(items, others []string) []string {
	left := slices.DeleteFunc(slices.Clone(items), func(item string) bool { return slices.Contains(others, item) })
	slices.Sort(left)
	return slices.Compact(left)
}

func readFile(t *testing.T, elements ...string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(elements...))
	require.NoError(t, err)
	return data
}

// glob returns the files that match a pattern, and fails if there are none.
func glob(t *testing.T, pattern string) []string {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	require.NoError(t, err)
	require.NotEmpty(t, paths, pattern)
	return paths
}
