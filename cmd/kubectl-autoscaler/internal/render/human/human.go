// Package human formats numbers and durations for people to read.
package human

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
)

const day = 24 * time.Hour

// Duration returns a duration in at most two units, for example 45s, 1m30s, 24h or 3d12h.
func Duration(d time.Duration) string {
	switch {
	case d > 0 && d < time.Second:
		return "<1s"
	case d.Round(time.Second) < time.Hour:
		return twoUnits(d, time.Minute, "m", time.Second, "s")
	case d.Round(time.Minute) < 2*day:
		return twoUnits(d, time.Hour, "h", time.Minute, "m")
	}
	return twoUnits(d, day, "d", time.Hour, "h")
}

// Seconds is Duration for a number of seconds.
func Seconds[T int32 | int64 | float64](seconds T) string {
	return Duration(time.Duration(float64(seconds) * float64(time.Second)))
}

// Time returns a time to the minute, in UTC.
func Time(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 MST") }

// twoUnits rounds to the small unit, and leaves out a unit whose count is 0.
func twoUnits(d, large time.Duration, largeName string, small time.Duration, smallName string) string {
	d = d.Round(small)
	larges, smalls := int64(d/large), int64(d%large/small)
	switch {
	case larges == 0:
		return fmt.Sprintf("%d%s", smalls, smallName)
	case smalls == 0:
		return fmt.Sprintf("%d%s", larges, largeName)
	}
	return fmt.Sprintf("%d%s%d%s", larges, largeName, smalls, smallName)
}

// Number returns about four significant digits, without an exponent.
func Number(v float64) string {
	const large, small = 1e15, 1e-6
	abs := math.Abs(v)
	switch {
	case math.IsNaN(v) || math.IsInf(v, 0):
		return Exact(v)
	case v >= large:
		return ">1000000000000000"
	case v <= -large:
		return "<-1000000000000000"
	case v == math.Trunc(v):
		return strconv.FormatFloat(v, 'f', 0, 64)
	case abs >= 1000:
		return strconv.FormatFloat(v, 'f', 1, 64)
	case abs < small && v > 0:
		return "<0.000001"
	case abs < small:
		return ">-0.000001"
	}
	digits := 3 - int(math.Floor(math.Log10(abs)))
	return trimmed(v, digits)
}

// Percent returns a positive percentage with two significant digits. It never rounds to 0% or 100%.
func Percent(v float64) string {
	digits := 0
	switch {
	case v < 0.01:
		return "<0.01%"
	case v < 0.1:
		digits = 3
	case v < 1:
		digits = 2
	case v < 9.95 || v >= 99 && v < 99.9:
		digits = 1
	case v >= 99.9 && v < 100:
		return ">99.9%"
	}
	return trimmed(v, digits) + "%"
}

// Exact returns all digits of a number, without an exponent.
func Exact(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }

// Rounded keeps three significant digits.
func Rounded(v float64) string {
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'g', 3, 64), 64) // the text is always a number
	return Exact(rounded)
}

// Cores returns a rounded amount of CPU with its unit.
func Cores(cores float64) string {
	if text := Rounded(cores); text != "1" {
		return text + " cores"
	}
	return "1 core"
}

// Count returns a number with its noun, for example "1 change" or "2 changes".
func Count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}

// trimmed formats v with at most this many decimals and no trailing zeros.
func trimmed(v float64, digits int) string {
	text := strconv.FormatFloat(v, 'f', digits, 64)
	if digits > 0 {
		text = strings.TrimRight(strings.TrimRight(text, "0"), ".")
	}
	return text
}

// List separates items by commas, except for the last one.
func List(items []string, beforeLast string) string {
	last := len(items) - 1
	if last == 0 {
		return items[0]
	}
	return strings.Join(items[:last], ", ") + beforeLast + items[last]
}

// Abbreviate lists the first few names, and counts the others.
func Abbreviate(names []string) string {
	const shown = 5
	if len(names) <= shown {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:shown], ", "), len(names)-shown)
}
