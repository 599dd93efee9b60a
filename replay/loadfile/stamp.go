package loadfile

import (
	"fmt"
	"math"
	"strings"
	"time"
)

// Times and durations are in microseconds.
const (
	second = int64(time.Second / time.Microsecond)
	day    = 24 * 3600 * second
	// maxTime is the end of the year 9999, the last that RFC 3339 can write.
	maxTime = 253402300799 * second
)

// days has a date, as days since 1970, under each of dateOrders.
type days [len(dateOrders)]int64

const (
	noDay            = -1
	indexOfDayFirst  = 0
	indexOfYearFirst = 2
)

var noDays = sameDays(noDay)

func sameDays(n int64) days { return days{n, n, n} }

// zone is the time zone as it is written.
type zone struct {
	offset int64
	// isKnown is true if offset is valid, and isNumeric if it was written as a number.
	isKnown, isNumeric bool
	name               string
}

// stamp is a time as it is written, before the order of its date and its time zone are settled.
type stamp struct {
	days     days
	clock    int64
	hasClock bool
	zone     zone
}

// at returns the time under one of dateOrders. It treats an unknown zone as UTC.
func (s *stamp) at(order int) int64 { return s.days[order]*day + s.clock - s.zone.offset }

// timeScale says what a number in the time column counts.
type timeScale struct {
	// isSerial is true for the day numbers of spreadsheets.
	isSerial bool
	// unit is the length of a step of a relative time, in seconds.
	unit float64
}

const (
	// serialOf1970 and serialOf2100 are spreadsheet day numbers.
	serialOf1970, serialOf2100 = 25569, 73051
	// minUnixSeconds is in 1973. A smaller number counts from the start of the recording.
	minUnixSeconds = 1e8
	// maxUnixSeconds is in the year 5138. A larger number is in milliseconds or a smaller unit.
	maxUnixSeconds = 1e11
)

// parse reads a cell of the time column.
func (scale timeScale) parse(text string) (stamp, bool) {
	if isCompact := (len(text) == 12 || len(text) == 14) && strings.HasPrefix(text, "20") && isDigits(text); isCompact {
		// As milliseconds, 202603140900 would be in 1976 and 20260314090000 in 2612.
		return parseDate(text[:8] + "T" + text[8:])
	}
	value, ok := parseTimeNumber(text)
	if !ok {
		return parseDate(text)
	}
	s := stamp{hasClock: true, zone: zone{isKnown: true}}
	var at float64
	switch {
	case scale.isSerial:
		at, s.zone = math.Round((value-serialOf1970)*float64(day/second))*float64(second), zone{}
	case value < minUnixSeconds:
		at = math.Round(value * scale.unit * float64(second))
	default:
		at = math.Round(unixSeconds(value) * float64(second))
	}
	if at < 0 || at > float64(maxTime) {
		return stamp{}, false
	}
	s.days, s.clock = sameDays(int64(at)/day), int64(at)%day
	return s, true
}

// unixSeconds converts seconds, milliseconds, microseconds or nanoseconds since 1970, which differ in magnitude.
func unixSeconds(value float64) float64 {
	for _, perSecond := range []float64{1, 1e3, 1e6} {
		if value < maxUnixSeconds*perSecond {
			return value / perSecond
		}
	}
	return value / 1e9
}

func parseTimeNumber(text string) (float64, bool) {
	if value, _, ok := parseSimple(text); ok {
		return value, true
	}
	n, ok := splitNumber(text)
	if !ok || n.suffix != "" {
		return 0, false
	}
	value, err := n.value(Point, noUnit)
	return value, err == nil
}

func invalidTimeError(text string) error {
	return fmt.Errorf(`has the time "%s"; write a date with its year and the time of day, such as 2026-11-27 08:00:00, or seconds since 1970`, Excerpt(text))
}

// timeReader converts the stamps of a file, in the order of its rows.
type timeReader struct {
	// order is an index of dateOrders.
	order    int
	location *time.Location
	// isDescending and previous tell the two passes of the hour that repeats when daylight saving time ends.
	isDescending bool
	previous     int64
	started      bool
}

func (r *timeReader) read(s *stamp, text string) (int64, error) {
	if s.days[r.order] == noDay {
		return 0, fmt.Errorf(`has the time "%s", which is not a date in the order %s; write all dates in one order, and pass it with --date-order`, Excerpt(text), dateOrders[r.order])
	}
	at := s.at(r.order)
	switch {
	case s.zone.isKnown:
	case r.location != nil:
		var exists bool
		if at, exists = r.fromLocal(at); !exists {
			return 0, fmt.Errorf(`has the time "%s", which the clocks of %s skip; check --timezone`, Excerpt(text), r.location)
		}
	case s.zone.name != "":
		return 0, fmt.Errorf(`has the time "%s", but %s does not identify a time zone; pass one with --timezone, such as America/Chicago`, Excerpt(text), s.zone.name)
	}
	if at < 0 || at > maxTime {
		return 0, fmt.Errorf(`has the time "%s", which is not after 1970`, Excerpt(text))
	}
	r.previous, r.started = at, true
	return at, nil
}

// fromLocal converts a wall clock time. If it occurs twice, it returns the one that continues the rows before.
func (r *timeReader) fromLocal(wall int64) (at int64, exists bool) {
	offsetAt := func(at int64) int64 {
		_, seconds := time.UnixMicro(at).In(r.location).Zone()
		return int64(seconds) * second
	}
	direction := int64(1)
	if r.isDescending {
		direction = -1
	}
	for _, offset := range []int64{offsetAt(wall - direction*day), offsetAt(wall + direction*day)} {
		if offsetAt(wall-offset) != offset {
			continue
		}
		at, exists = wall-offset, true
		if !r.started || (at-r.previous)*direction > 0 {
			break
		}
	}
	return at, exists
}
