package prometheus

import (
	"regexp"
	"strconv"
	"strings"
)

const (
	// otherPods follows a label with pod names in a selector, as in pod!="<others>". No pod has that
	// name, so the matcher excludes nothing and costs nothing unless NarrowToPods replaces it.
	otherPods = `!="<others>"`
	// maxGeneratedPrefix is where the API server cuts a generated name before it adds the random suffix.
	maxGeneratedPrefix = 58
)

// NarrowToPods replaces each matcher such as pod!="<others>" in a rendered query by one for the names
// that controllers give to a workload's pods. A query that finds the pods by a join reads the series
// of the whole namespace, which is too costly over a range of days.
func NarrowToPods(query, workload string) string {
	prefix := clip(workload+"-", maxGeneratedPrefix)
	return strings.ReplaceAll(query, otherPods, "=~"+strconv.Quote(regexp.QuoteMeta(prefix)+".*"))
}
