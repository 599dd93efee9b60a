// Package loadfile reads recorded load from CSV files as Grafana, spreadsheets and scripts write them.
//
// A file is read in three steps:
//
//  1. Its first lines show the separator, the header and the column with the time (layout.go).
//  2. A pass over all rows shows how dates and numbers are written, and whether the rows are sorted (survey.go).
//  3. A second pass returns the rows (rows.go). Only a file that is not sorted is held in memory.
//
// If no row tells the day from the month, or a decimal separator from a thousands separator, the error names the
// flag that does.
package loadfile

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"strconv"
	"strings"
)

// Limits on the input. docs/reference/kubectl-autoscaler.md states them.
const (
	maxFileBytes = 1 << 30
	maxRowBytes  = 1 << 20
	maxColumns   = 1000
	// maxUnsortedValues limits the memory that sorting takes to about 250 MB.
	maxUnsortedValues = 10_000_000
)

// Row has the values at one time.
type Row struct {
	// At is the time in Unix microseconds.
	At int64
	// Line is the row's line in the file, or 0 if it is unknown.
	Line int
	// Cells has a value for each requested column. The next row overwrites it.
	Cells []Cell
}

// Cell is one value. It may be NaN, infinite or negative; the policy validates it.
type Cell struct {
	Value float64
	// Absent is true if no value was recorded.
	Absent bool
}

// Rows iterates in ascending time order and stops after an error.
type Rows = iter.Seq2[Row, error]

// Table is an open file whose format is known.
type Table struct {
	name    string
	input   *input
	options Options
	layout  *layout
	survey  *survey
	// returned counts the rows that Rows has returned.
	returned int
}

// Open detects the format of r, which it calls name in messages. A regular file is read from its beginning, and
// must stay open until the table is closed.
func Open(ctx context.Context, name string, r io.Reader, o Options) (*Table, error) {
	in, err := newInput(r)
	if err != nil {
		return nil, &PositionError{Name: name, Err: err}
	}
	t := &Table{name: name, input: in, options: o}
	if err := t.detectFormat(ctx); err != nil {
		return nil, errors.Join(t.withName(err), t.Close())
	}
	return t, nil
}

func (t *Table) detectFormat(ctx context.Context) error {
	lines, err := t.input.firstLines()
	if err != nil {
		return err
	}
	if t.layout, err = detectLayout(lines); err != nil {
		return err
	}
	t.warnOfRelativeTimes()
	t.survey, err = t.surveyRows(ctx)
	return err
}

// warnOfRelativeTimes warns if the time column is doubtful, because any small numbers can pass for relative times.
func (t *Table) warnOfRelativeTimes() {
	column := &t.layout.time
	name := cellAt(t.layout.header, column.index)
	switch {
	case column.ignoresDates:
		t.warnf(`"%s" is read as the time from the start, and the dates are ignored; if it is the time of day, write it as 09:30`, Excerpt(name))
	case column.isRelative && name != "" && !isTimeName(name) && secondsOf(name) == 0:
		t.warnf(`no column has dates or is named like a time, so "%s" is read as the time from the start; if it is not, add a column "time"`, Excerpt(name))
	}
}

// Close removes the temporary copy of a pipe, if there is one.
func (t *Table) Close() error { return t.input.close() }

// HasHeader reports whether the file names its columns.
func (t *Table) HasHeader() bool { return t.layout.header != nil }

// AssumesUTC reports whether the file has times without a zone, and Options name none.
func (t *Table) AssumesUTC() bool { return t.survey.times.local > 0 && t.options.Location == nil }

// Progress returns the share of the rows that Rows has returned.
func (t *Table) Progress() float64 { return float64(t.returned) / float64(max(1, t.survey.rows)) }

func (t *Table) warnf(format string, args ...any) {
	if t.options.Warn != nil {
		t.options.Warn(t.name + ": " + fmt.Sprintf(format, args...))
	}
}

// withName adds the file's name to an error.
func (t *Table) withName(err error) error {
	var placed *PositionError
	if errors.As(err, &placed) {
		placed.Name = t.name
		return placed
	}
	return &PositionError{Name: t.name, Err: err}
}

// PositionError is an error at a position in a recording.
type PositionError struct {
	Name string
	// Line and Column start at 1. They are 0 if unknown.
	Line, Column int
	Err          error
}

func (e *PositionError) Error() string {
	name := escape(e.Name)
	cause := e.Err.Error()
	if strings.Contains(cause, "\ufffd") {
		cause += ". Each \ufffd is a character in another encoding, so first save the file as CSV UTF-8"
	}
	switch {
	case e.Line == 0:
		return fmt.Sprintf("%s: %s", name, cause)
	case e.Column == 0:
		return fmt.Sprintf("%s:%d: %s", name, e.Line, cause)
	}
	return fmt.Sprintf("%s:%d:%d: %s", name, e.Line, e.Column, cause)
}

// Unwrap returns the error without its position.
func (e *PositionError) Unwrap() error { return e.Err }

// Excerpt truncates and escapes untrusted text for an error message.
func Excerpt(text string) string {
	const limit = 120
	if len(text) > limit {
		text = strings.ToValidUTF8(text[:limit], "") + "…"
	}
	return escape(text)
}

var unescapePrintable = strings.NewReplacer(`\"`, `"`, `\\`, `\`)

func escape(text string) string {
	quoted := strconv.QuoteToGraphic(text)
	return unescapePrintable.Replace(quoted[1 : len(quoted)-1])
}
