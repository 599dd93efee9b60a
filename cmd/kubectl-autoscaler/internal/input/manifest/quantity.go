package manifest

import (
	"regexp"
	"strings"
)

// extreme matches numbers that resource.Quantity would take minutes to expand. Real exponents have at most two
// digits.
var extreme = regexp.MustCompile(`^\s*[+-]?[0-9.]*[eE][+-]?[0-9]{4,}\s*$|^\s*[+-]?[0-9.]{100,}`)

// IsExtremeQuantity reports whether a text is unsafe to parse as a quantity.
func IsExtremeQuantity(text string) bool { return extreme.MatchString(strings.TrimSpace(text)) }

// ExtremeQuantity returns the path of the first string in spec that is unsafe to parse as a quantity, or "".
// Call it before decoding into a typed object.
func ExtremeQuantity(object map[string]any) string {
	for path, text := range Strings("spec", object["spec"]) {
		if IsExtremeQuantity(text) {
			return path
		}
	}
	return ""
}
