//go:build integration

package compat

import (
	"testing"

	"example.com/platform/autoscale-operator/test/env/list"
	"example.com/platform/autoscale-operator/test/env/release"
)

// buildFlags spare CI from compiling a second version of the dependencies. The release's list uses the release's own.
func buildFlags(t *testing.T, commit release.Commit, packages ...string) []string {
	t.Helper()
	if list.Release {
		return nil
	}
	return commit.TodaysDependencies(t, packages...)
}

// latestBinaries has the paths that buildLatest has returned. The tests that call it are not parallel.
var latestBinaries = map[string]string{}

// buildLatest returns the path of one of the latest release's binaries.
func buildLatest(t *testing.T, name string) string {
	t.Helper()
	if latestBinaries[name] == "" {
		latestBinaries[name] = release.Latest.Build(t, name, buildFlags(t, release.Latest, "./cmd/"+name)...)
	}
	return latestBinaries[name]
}
