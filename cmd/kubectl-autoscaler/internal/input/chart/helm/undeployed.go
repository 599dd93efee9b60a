package helm

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/input/manifest"
)

// A chart's notes and tests often need a value that only the pipeline has. They deploy nothing, so the rest of the
// chart can be checked without them.

// failPrefix begins Helm's error for a call of fail.
const failPrefix = "execution error at ("

var (
	testHookPattern = regexp.MustCompile(`(?m)helm\.sh/hook["']?: *["']?test(-success|-failure)?["']?\s*($|[}#])`)
	kindPattern     = regexp.MustCompile(`(?m)^kind:`)
)

func isNotes(t *common.File) bool { return strings.HasSuffix(t.Name, "NOTES.txt") }

func isTest(t *common.File) bool {
	hooks := len(testHookPattern.FindAll(t.Data, -1))
	hasOnlyTests := hooks > 0 && hooks >= len(kindPattern.FindAll(t.Data, -1))
	return (hasOnlyTests || strings.HasPrefix(t.Name, "templates/tests/")) && !isPartial(t) && !manifest.DefinesAutoscaler(t.Data)
}

// removeUndeployed removes the notes and tests that may have caused a failure, and reports whether there were any. It
// keeps them after a call of fail, with which many charts reject invalid values in their notes.
func removeUndeployed(c *helmchart.Chart, failure error) bool {
	message := failure.Error()
	if strings.HasPrefix(message, failPrefix) {
		return false
	}
	isNamed := func(name string) bool { return strings.Contains(message, name+":") }
	// An error in a helper does not always name the template that has called it.
	return removeUndeployedIf(c, isNamed) || removeUndeployedIf(c, func(string) bool { return true })
}

func removeUndeployedIf(c *helmchart.Chart, selects func(name string) bool) (hasRemoved bool) {
	for _, part := range withDependencies(c) {
		// The aliases of a dependency share one slice.
		kept := slices.DeleteFunc(slices.Clone(part.Templates), func(t *common.File) bool {
			return selects(path.Join(part.ChartFullPath(), t.Name)) && (isNotes(t) || isTest(t))
		})
		hasRemoved = hasRemoved || len(kept) < len(part.Templates)
		part.Templates = kept
	}
	return hasRemoved
}
