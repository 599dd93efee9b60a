package manifest

import (
	"fmt"
	"iter"
	"maps"
	"slices"
)

// Strings yields the path and the text of each string in a part of an object, in the order of the keys. It leaves out
// whatever is below one of the skipped keys.
func Strings(path string, value any, skipped ...string) iter.Seq2[string, string] {
	return func(yield func(path, text string) bool) { visitStrings(path, value, skipped, yield) }
}

func visitStrings(path string, value any, skipped []string, yield func(path, text string) bool) bool {
	switch v := value.(type) {
	case string:
		return yield(path, v)
	case []any:
		for i, item := range v {
			if !visitStrings(fmt.Sprintf("%s[%d]", path, i), item, skipped, yield) {
				return false
			}
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if !slices.Contains(skipped, key) && !visitStrings(path+"."+key, v[key], skipped, yield) {
				return false
			}
		}
	}
	return true
}
