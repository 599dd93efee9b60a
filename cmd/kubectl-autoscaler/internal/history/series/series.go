// Package series streams recorded load from CSV, saved range queries, or a Prometheus server. Memory use is
// bounded for any input.
package series

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/replay/loadfile"
)

// All sources return the types of the CSV reader.
type (
	// Row has the values at one timestamp.
	Row = loadfile.Row
	// Cell is one value.
	Cell = loadfile.Cell
	// Rows iterates in ascending time order and stops after an error.
	Rows = loadfile.Rows
	// PositionError is an error at a position in a recording.
	PositionError = loadfile.PositionError
)

const (
	// maxValueBytes limits the input for one row, or before the first row.
	maxValueBytes = 1 << 20
	// maxFileBytes is the limit of a CSV file too.
	maxFileBytes = 1 << 30
	// maxResponseBytes and maxSeries allow for a day of 5,000 pods that are replaced three times. The callers keep what
	// they read in memory.
	maxResponseBytes = 256 << 20
	maxSeries        = 20_000
	day              = 24 * int64(time.Hour/time.Microsecond)
	// maxGap catches timestamps in the wrong unit.
	maxGap = 366 * day
	// maxTime is the end of the year 9999, the last that RFC 3339 can write.
	maxTime = 253402300799 * int64(time.Second/time.Microsecond)
)

var errTooLong = errors.New("is longer than 1 MiB for one value; is this a recording of a metric?")

var errTooManySeries = fmt.Errorf("has more than %d series; narrow or aggregate the query, or pass the total load with --load", maxSeries)

// limitedReader fails if the decoder reads more than limit, or more than maxValueBytes without producing a row.
type limitedReader struct {
	r     io.Reader
	limit int64
	// read is the current offset, and mark is the offset of the last row.
	read, mark int64
	err        error
}

func (b *limitedReader) Read(p []byte) (int, error) {
	if b.read-b.mark > maxValueBytes {
		b.err = errTooLong
	} else if b.read > b.limit {
		b.err = fmt.Errorf("is larger than %d MiB; use a longer step", b.limit>>20)
	}
	if b.err != nil {
		return 0, b.err
	}
	n, err := b.r.Read(p[:min(len(p), 64<<10)])
	b.read += int64(n)
	return n, err
}

// offsetError is an error at a byte of the input, from 0.
type offsetError struct {
	offset int64
	err    error
}

func (e *offsetError) Error() string { return fmt.Sprintf("byte %d: %v", e.offset, e.err) }
func (e *offsetError) Unwrap() error { return e.err }

// orderChecker requires strictly increasing timestamps.
type orderChecker struct {
	last    int64
	started bool
}

func (o *orderChecker) check(at int64) error {
	if o.started && at <= o.last {
		return fmt.Errorf("the time %s is not after the one before, %s; sort the recording by time", FormatTime(at), FormatTime(o.last))
	}
	if gap := at - o.last; o.started && gap > maxGap {
		return fmt.Errorf("the time %s is %d days after the one before; is it in another unit?", FormatTime(at), gap/day)
	}
	o.last, o.started = at, true
	return nil
}

// FormatTime formats Unix microseconds as RFC 3339 in UTC.
func FormatTime(at int64) string { return time.UnixMicro(at).UTC().Format(time.RFC3339Nano) }

// Between keeps the rows in [from, to). A zero time is unbounded. It fails if all rows are outside the range.
func Between(rows Rows, from, to time.Time) Rows {
	return func(yield func(Row, error) bool) {
		kept := false
		var early span // what lies before the range
		for row, err := range rows {
			late := err == nil && !to.IsZero() && row.At >= to.UnixMicro()
			switch {
			case late && !kept:
				yield(Row{}, emptyRangeError(from, to, append(early.recorded(), "from "+FormatTime(row.At)+" on")))
				return
			case late:
				return
			case err == nil && !from.IsZero() && row.At < from.UnixMicro():
				early.add(row.At)
				continue
			}
			kept = true
			if !yield(row, err) {
				return
			}
		}
		if !kept && early.started {
			yield(Row{}, emptyRangeError(from, to, early.recorded()))
		}
	}
}

type span struct {
	first, last int64
	started     bool
}

func (s *span) add(at int64) {
	if !s.started {
		s.first, s.started = at, true
	}
	s.last = at
}

func (s *span) recorded() []string {
	if !s.started {
		return nil
	}
	return []string{"from " + FormatTime(s.first) + " to " + FormatTime(s.last)}
}

// ErrEmptyRange means that a recording has no row between --from and --to.
var ErrEmptyRange = errors.New("no value is in the requested range")

// emptyRangeError names the requested range and, if known, the recorded one.
func emptyRangeError(from, to time.Time, recorded []string) error {
	requested := ""
	if !from.IsZero() {
		requested += " from " + FormatTime(from.UnixMicro())
	}
	if !to.IsZero() {
		requested += " to " + FormatTime(to.UnixMicro())
	}
	text := requested
	if len(recorded) > 0 {
		text += "; the recording is " + strings.Join(recorded, " and ")
	}
	return fmt.Errorf("%w,%s", ErrEmptyRange, text)
}
