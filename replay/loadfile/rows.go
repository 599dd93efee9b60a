package loadfile

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// maxGap catches a time with a wrong year or unit.
const maxGap = 366 * day

// Rows returns the values of the given columns, sorted by time. Rows that repeat a time are merged if they agree.
func (t *Table) Rows(ctx context.Context, columns ...int) Rows {
	return func(yield func(Row, error) bool) {
		rows := t.rowsInFileOrder(ctx, columns)
		if !t.isSorted() {
			rows = t.sorted(rows, len(columns))
		}
		var previous Row
		for row, err := range rows {
			if err == nil && previous.Line > 0 && row.At-previous.At > maxGap {
				err = &PositionError{Line: row.Line, Err: fmt.Errorf("the time %s is %d days after that of line %d; is one of them mistyped, or in another unit?",
					formatTime(row.At), (row.At-previous.At)/day, previous.Line)}
			}
			if err != nil {
				yield(Row{}, t.withName(err))
				return
			}
			previous = row
			t.returned++
			if !yield(row, nil) {
				return
			}
		}
	}
}

func formatTime(at int64) string { return time.UnixMicro(at).UTC().Format(time.RFC3339Nano) }

// isSorted reports whether the times ascend. The survey cannot tell if only some of them are in a local time zone.
func (t *Table) isSorted() bool {
	times := &t.survey.times
	return times.orders[t.survey.order].backward == 0 && (times.local == 0 || times.zoned == 0)
}

func (t *Table) rowsInFileOrder(ctx context.Context, columns []int) Rows {
	return func(yield func(Row, error) bool) {
		r, err := t.records()
		reader := t.newRowReader(columns)
		defer t.warnOfDurations(reader)
		for more := err == nil; more; {
			if more, err = r.next(ctx); !more {
				break
			}
			if err = reader.read(r); err != nil {
				break
			}
			if !yield(reader.row, nil) {
				return
			}
		}
		if err != nil {
			yield(Row{}, err)
		}
	}
}

func (t *Table) warnOfDurations(reader *rowReader) {
	for i := range reader.values {
		if v := &reader.values[i]; v.firstUnit.base == baseSeconds {
			t.warnf(`durations such as "%s" were converted to seconds, so the target must be in seconds too`, Excerpt(v.first))
		}
	}
}

// rowReader converts records to rows.
type rowReader struct {
	columns []int
	times   timeReader
	values  []valueReader
	// prefersPoint is true if the file has the format in which programs write 1.234 for a fraction. A comma between
	// the columns is not enough, because Google Sheets and LibreOffice use one in every locale.
	prefersPoint bool
	surveys      []columnSurvey
	row          Row
}

func (t *Table) newRowReader(columns []int) *rowReader {
	order := &t.survey.times.orders[t.survey.order]
	isDayFirst := t.survey.times.dependsOnOrder && t.survey.order == indexOfDayFirst
	reader := &rowReader{
		columns:      columns,
		times:        timeReader{order: t.survey.order, location: t.options.Location, isDescending: order.backward > order.forward},
		prefersPoint: t.layout.separator == ',' && !isDayFirst,
		surveys:      t.survey.columns,
		row:          Row{Cells: make([]Cell, len(columns))},
	}
	for _, column := range columns {
		given := t.options.Decimal
		reader.values = append(reader.values, valueReader{decimal: cmp.Or(given, t.survey.columns[column].decimal()), isRequired: given != ""})
	}
	return reader
}

func (reader *rowReader) read(r *records) (err error) {
	reader.row.Line = r.line()
	if reader.row.At, err = reader.times.read(&r.stamp, r.timeText); err != nil {
		return r.errorAt(r.layout.time.index, err)
	}
	for i, column := range reader.columns {
		text, values := cellAt(r.cells, column), &reader.values[i]
		if values.decimal == "" && reader.prefersPoint && reader.surveys[column].isFraction(text) {
			values.decimal = Point
		}
		if reader.row.Cells[i], err = values.read(text); err != nil {
			return r.errorAt(column, err)
		}
	}
	return nil
}

// isFraction reports whether a program would have meant a cell such as 1.200 as a fraction. Next to 950 it may be
// 1200, unless it has a prefix, as in 1.200K.
func (c *columnSurvey) isFraction(cell string) bool {
	if !strings.Contains(cell, ".") || strings.Contains(cell, ",") {
		return false
	}
	n, _ := splitNumber(cell)
	return !c.hasWholeNumber || n.suffix != ""
}

// storedRows keeps rows in memory, in less space than a slice of Row takes.
type storedRows struct {
	width   int
	entries []entry
	values  []float64
	absent  []bool
}

type entry struct {
	at int64
	// line fits because of maxFileBytes. index is the row's position in the file's order.
	line, index int32
}

func (s *storedRows) add(row Row) {
	s.entries = append(s.entries, entry{row.At, int32(row.Line), int32(len(s.entries))}) //nolint:gosec // see entry
	for _, cell := range row.Cells {
		s.values, s.absent = append(s.values, cell.Value), append(s.absent, cell.Absent)
	}
}

func (s *storedRows) cell(e entry, column int) Cell {
	i := int(e.index)*s.width + column
	return Cell{Value: s.values[i], Absent: s.absent[i]}
}

// merge fills cells from entries of the same time. It returns the first entry that contradicts those before it.
func (s *storedRows) merge(entries []entry, cells []Cell) (conflict entry, ok bool) {
	for column := range cells {
		merged := s.cell(entries[0], column)
		for _, e := range entries[1:] {
			switch cell := s.cell(e, column); {
			case merged.Absent:
				merged = cell
			case !cell.Absent && math.Float64bits(cell.Value) != math.Float64bits(merged.Value):
				return e, false
			}
		}
		cells[column] = merged
	}
	return entry{}, true
}

func (t *Table) sorted(rows Rows, width int) Rows {
	return func(yield func(Row, error) bool) {
		stored, err := t.store(rows, width)
		if err != nil {
			yield(Row{}, err)
			return
		}
		cells := make([]Cell, width)
		for rest := stored.entries; len(rest) > 0; {
			first, count := rest[0], 1
			for count < len(rest) && rest[count].at == first.at {
				count++
			}
			if conflict, ok := stored.merge(rest[:count], cells); !ok {
				yield(Row{}, t.repeatedTimeError(first, conflict))
				return
			}
			if !yield(Row{At: first.at, Line: int(first.line), Cells: cells}, nil) {
				return
			}
			rest = rest[count:]
		}
	}
}

func (t *Table) store(rows Rows, width int) (*storedRows, error) {
	size := t.survey.rows * width
	if size > maxUnsortedValues {
		return nil, fmt.Errorf("has more than %d values and is not sorted by time; sort it, oldest row first", maxUnsortedValues)
	}
	stored := &storedRows{width: width, entries: make([]entry, 0, t.survey.rows), values: make([]float64, 0, size), absent: make([]bool, 0, size)}
	for row, err := range rows {
		if err != nil {
			return nil, err
		}
		stored.add(row)
	}
	slices.SortFunc(stored.entries, func(a, b entry) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.index, b.index)) })
	return stored, nil
}

func (t *Table) repeatedTimeError(first, conflict entry) error {
	fix := "if the rows belong to several series, export their sum; if the times were rounded, export them in full"
	if t.AssumesUTC() {
		fix += "; if the clocks were turned back, pass --timezone"
	}
	return &PositionError{Line: int(conflict.line), Err: fmt.Errorf("has the time %s of line %d again, with another value; %s", formatTime(first.at), first.line, fix)}
}
