package loadfile

import (
	"bufio"
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
)

// records is one pass over the rows of data.
type records struct {
	layout *layout
	limit  *lineReader
	csv    *csv.Reader

	// cells, timeText and stamp belong to the current row.
	cells    []string
	timeText string
	stamp    stamp
	// stray is the error for the first row without a time. If no data follows, the row is a footer such as a total.
	stray *PositionError
	count int
}

func (t *Table) records() (*records, error) {
	text, limit := t.input.open()
	for skipped := 0; skipped < t.layout.skipLines; {
		switch _, err := text.ReadSlice('\n'); {
		case err == nil:
			skipped++
			limit.endRow()
		case !errors.Is(err, bufio.ErrBufferFull):
			return nil, err
		}
	}
	return &records{layout: t.layout, limit: limit, csv: newCSVReader(text, t.layout.separator)}, nil
}

// next advances to the next row of data. It returns false at the end and after an error.
func (r *records) next(ctx context.Context) (bool, error) {
	for {
		r.count++
		if r.count%4096 == 0 && ctx.Err() != nil {
			return false, ctx.Err()
		}
		var err error
		if r.cells, err = r.csv.Read(); err != nil {
			return false, r.readError(err)
		}
		r.limit.endRow()
		if isData, err := r.parse(); isData || err != nil {
			return err == nil, err
		}
	}
}

func (r *records) readError(err error) error {
	var parse *csv.ParseError
	switch {
	case errors.Is(err, io.EOF):
		return nil
	case errors.As(err, &parse):
		return &PositionError{Line: parse.Line + r.layout.skipLines, Column: parse.Column, Err: parse.Err}
	}
	return err
}

// parse reads the time of the current row.
func (r *records) parse() (isData bool, err error) {
	filled := cleanCells(r.cells)
	if filled == 0 {
		return false, nil
	}
	r.timeText = r.layout.time.text(r.cells)
	if r.stamp, isData = r.layout.time.scale.parse(r.timeText); !isData {
		return false, r.skip(filled)
	}
	switch width := usedWidth(r.cells); {
	case r.stray != nil:
		return false, r.stray
	case width > r.layout.width:
		return false, r.errorAt(r.layout.width, fmt.Errorf("has %d fields where the table has %d; put a value that contains %q in quotes", width, r.layout.width, r.layout.separator))
	}
	return true, nil
}

// skip handles a row without a time.
func (r *records) skip(filled int) error {
	isText := !slices.ContainsFunc(r.cells, hasDigit)
	if isText && filled == 1 || slices.Equal(r.cells, r.layout.header) {
		return nil // a caption, or the header of the next page
	}
	err := r.errorAt(r.layout.time.index, invalidTimeError(r.timeText))
	if isMistyped := filled > 1 && r.timeText != "" && isDigit(r.timeText[0]); isMistyped && r.stray == nil {
		return err
	}
	if r.stray == nil {
		r.stray = err
	}
	return nil
}

func (r *records) line() int {
	line, _ := r.csv.FieldPos(0)
	return line + r.layout.skipLines
}

// errorAt adds the position of a cell of the current row.
func (r *records) errorAt(cell int, err error) *PositionError {
	line, column := r.csv.FieldPos(min(cell, len(r.cells)-1))
	return &PositionError{Line: line + r.layout.skipLines, Column: column, Err: err}
}
