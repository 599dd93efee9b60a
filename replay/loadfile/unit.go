package loadfile

import (
	"slices"
	"strings"
)

// unit converts a formatted value to its base unit: value * 10^exponent * factor.
type unit struct {
	base     string
	exponent int
	factor   float64
}

var noUnit = unit{factor: 1}

const baseSeconds = "s"

// prefixes has the SI and binary prefixes, and the abbreviations of Grafana's "short" format.
var prefixes = map[string]unit{
	"n": {"", -9, 1}, "u": {"", -6, 1}, "μ": {"", -6, 1}, "m": {"", -3, 1}, "milli": {"", -3, 1},
	"k": {"", 3, 1}, "K": {"", 3, 1}, "M": {"", 6, 1}, "G": {"", 9, 1}, "T": {"", 12, 1}, "P": {"", 15, 1},
	"Mil": {"", 6, 1}, "Bil": {"", 9, 1}, "Tri": {"", 12, 1},
	"Ki": {"", 0, 1 << 10}, "Mi": {"", 0, 1 << 20}, "Gi": {"", 0, 1 << 30}, "Ti": {"", 0, 1 << 40}, "Pi": {"", 0, 1 << 50},
}

// longestPrefix is the length of the longest key of prefixes.
const longestPrefix = len("milli")

var durations = map[string]unit{
	"ns": {baseSeconds, -9, 1}, "us": {baseSeconds, -6, 1}, "μs": {baseSeconds, -6, 1}, "ms": {baseSeconds, -3, 1},
	"s": {baseSeconds, 0, 1}, "sec": {baseSeconds, 0, 1}, "second": {baseSeconds, 0, 1}, "seconds": {baseSeconds, 0, 1},
	"min": {baseSeconds, 0, 60}, "mins": {baseSeconds, 0, 60}, "minute": {baseSeconds, 0, 60}, "minutes": {baseSeconds, 0, 60},
	"h": {baseSeconds, 0, 3600}, "hour": {baseSeconds, 0, 3600}, "hours": {baseSeconds, 0, 3600},
	"day": {baseSeconds, 0, 86400}, "days": {baseSeconds, 0, 86400},
}

// counted lists what a metric may count, in the singular. Any other word is rejected, because it could be a
// multiplier such as "Mio".
var counted = []string{
	"%", "b", "byte", "bit", "bps", "core", "cpu", "vcpu", "hz",
	"req", "request", "rps", "qps", "tps", "rpm", "query", "queries", "call", "hit", "op", "iops",
	"reqps", "cps", "wps", "eps", "mps", "pps", "cpm", "opm", "wpm", // of older versions of Grafana
	"evt", "event", "msg", "message", "rec", "record", "row", "job", "task", "item", "conn", "connection", "session", "user",
}

// countedInRates are known only before a slash, or "Mio" and "Mrd" would be mega-io and mega-rd.
var countedInRates = []string{"", "r", "c", "p", "io", "rd", "wr"}

// parseUnit reads the text after a number, such as "K req/s", " MiB" or "%". Rates keep their period, as Grafana
// does not convert them either.
func parseUnit(suffix string) (unit, bool) {
	if rest, isBillion := strings.CutPrefix(suffix, "B "); isBillion && isCounted(rest) {
		return unit{baseOf(rest), 9, 1}, true
	}
	suffix = strings.TrimSpace(suffix)
	if u, ok := durations[suffix]; ok {
		return u, true
	}
	if isCounted(suffix) {
		if _, isPrefix := prefixes[suffix]; !isPrefix {
			return unit{baseOf(suffix), 0, 1}, true
		}
	}
	for length := min(len(suffix), longestPrefix); length > 0; length-- {
		u, isPrefix := prefixes[suffix[:length]]
		rest := strings.TrimSpace(suffix[length:])
		// A lowercase "mb" is a careless megabyte more often than a millibit.
		isFractionOfBit := u.exponent < 0 && strings.HasPrefix(strings.ToLower(rest), "b")
		if isPrefix && !isFractionOfBit && (rest == "" || isCounted(rest)) {
			u.base = baseOf(rest)
			return u, true
		}
	}
	return unit{}, false
}

// isCounted reports whether text is a known word, a rate of one, or a bare rate such as "/s".
func isCounted(text string) bool {
	word, _, isRate := strings.Cut(strings.ToLower(text), "/")
	return isRate && slices.Contains(countedInRates, word) || slices.Contains(counted, word) || slices.Contains(counted, strings.TrimSuffix(word, "s"))
}

// baseOf makes the singular and the plural of a unit equal.
func baseOf(text string) string {
	if strings.Contains(text, "/") {
		return text
	}
	return strings.TrimSuffix(text, "s")
}
