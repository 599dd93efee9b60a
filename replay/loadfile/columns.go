package loadfile

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A column is identified by its index in the file, from 0.

// ValueColumns returns the columns that are neither the time nor text. An empty column is included only between
// others, where it keeps them in their positions.
func (t *Table) ValueColumns() []int {
	var columns []int
	for i := range t.survey.columns {
		c := &t.survey.columns[i]
		if !t.layout.time.has(i) && c.numbers >= c.texts && (c.numbers > 0 || i > t.layout.time.index) {
			columns = append(columns, i)
		}
	}
	for len(columns) > 0 && t.survey.columns[columns[len(columns)-1]].numbers == 0 {
		columns = columns[:len(columns)-1]
	}
	return columns
}

// ErrSeveralColumns means that the caller has to choose a column.
var ErrSeveralColumns = errors.New("has several columns of values")

// OnlyColumn returns the column with the load, if there is just one. It ignores row numbers and further times.
func (t *Table) OnlyColumn() (int, error) {
	columns := slices.DeleteFunc(t.ValueColumns(), func(i int) bool { return t.survey.columns[i].numbers == 0 })
	if loads := slices.DeleteFunc(slices.Clone(columns), t.isAuxiliary); len(loads) > 0 {
		columns = loads
	}
	switch len(columns) {
	case 0:
		// Reading a column of text reports its first cell, which is more helpful than saying that there is none.
		for i := range slices.Backward(t.survey.columns) {
			if t.survey.columns[i].texts > 0 {
				return i, nil
			}
		}
		return 0, t.withName(errors.New("has times but no values"))
	case 1:
		return columns[0], nil
	}
	return 0, t.withName(fmt.Errorf("%w: %s", ErrSeveralColumns, t.Describe(columns)))
}

func (t *Table) isAuxiliary(column int) bool {
	name, c := cellAt(t.layout.header, column), &t.survey.columns[column]
	isIndex := c.rowNumbers == t.survey.rows && (t.survey.rows > 2 || column < t.layout.time.index)
	isUnnamedIndex := column == 0 && t.HasHeader() && (name == "" || name == "#")
	return isIndex || isUnnamedIndex || isTimeName(name)
}

// ColumnNamed returns the only column of that name, regardless of case.
func (t *Table) ColumnNamed(name string) (column int, found bool) {
	name = cleanCell(name)
	for i := range t.survey.columns {
		if t.layout.time.has(i) || !strings.EqualFold(cellAt(t.layout.header, i), name) {
			continue
		}
		if found {
			return 0, false
		}
		column, found = i, true
	}
	return column, found
}

// FindColumn takes a column's name, or its position from 1.
func (t *Table) FindColumn(nameOrPosition string) (column int, found bool) {
	if column, found = t.ColumnNamed(nameOrPosition); found {
		return column, true
	}
	position, err := strconv.Atoi(nameOrPosition)
	return position - 1, err == nil && position >= 1 && position <= t.layout.width && !t.layout.time.has(position-1)
}

// Describe lists the positions and names of columns for a message.
func (t *Table) Describe(columns []int) string {
	const limit = 10
	var names []string
	for _, i := range columns[:min(len(columns), limit)] {
		name := strconv.Itoa(i + 1)
		if header := cellAt(t.layout.header, i); header != "" {
			name += " (" + Excerpt(header) + ")"
		}
		names = append(names, name)
	}
	if len(columns) > limit {
		names = append(names, fmt.Sprintf("and %d more", len(columns)-limit))
	}
	return strings.Join(names, ", ")
}
