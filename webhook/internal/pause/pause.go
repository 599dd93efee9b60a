// Package pause recognizes an update that only pauses or resumes an AutoScaler. Such an update must work during an
// incident, so it gets no new defaults, and neither the size limit nor a platform rule keeps a pause from being stored.
package pause

import (
	"maps"
	"reflect"
)

// fields are the keys of a spec that describe a pause. The chart's webhook configuration lists them too.
var fields = []string{"paused", "pausedUntil", "pauseReason", "pauseKeepsCount"}

// IsOnlyChange reports whether two specs, as JSON objects, are equal apart from their pause.
func IsOnlyChange(old, next map[string]any) bool {
	old, next = maps.Clone(old), maps.Clone(next)
	for _, name := range fields {
		delete(old, name)
		delete(next, name)
	}
	return reflect.DeepEqual(old, next)
}
