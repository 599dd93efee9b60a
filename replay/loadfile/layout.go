package loadfile

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// layout says where a file has its table, and which column has the time.
type layout struct {
	separator rune
	// skipLines is the number of lines above the first row of data.
	skipLines int
	// header is nil if no line names the columns.
	header []string
	width  int
	time   timeColumn
}

var (
	errEmpty      = errors.New("is empty: lines of a time and a value are expected, or the JSON of a range query")
	errNoRows     = errors.New("has no rows with a time and a value, such as 2026-11-27T08:00:00Z,900")
	errTransposed = errors.New("has the times side by side; transpose the table, so that each time has a row")
	errOneColumn  = errors.New("has one column; a time and a value are expected, separated by a comma, a semicolon or a tab")
)

// detectLayout finds the table in the first lines of a file.
func detectLayout(lines []string) (*layout, error) {
	if strings.TrimSpace(strings.Join(lines, "")) == "" {
		return nil, errEmpty
	}
	var best *sample
	for _, separator := range "\t;,|" {
		if s := newSample(lines, separator); best == nil || s.score() > best.score() {
			best = s
		}
	}
	l, err := best.layout()
	if !errors.Is(err, errOneColumn) && !errors.Is(err, errNoRows) {
		return l, err
	}
	// Spaces are the last resort, because dates and units contain them.
	if l, spaceErr := newSample(lines, ' ').layout(); spaceErr == nil {
		return l, nil
	}
	return nil, err
}

// sample has the first lines of a file, split at one separator.
type sample struct {
	separator rune
	// rows has an entry for each line. It is nil for an empty line or a comment.
	rows [][]string
}

func newSample(lines []string, separator rune) *sample {
	s := &sample{separator: separator, rows: make([][]string, len(lines))}
	for i, line := range lines {
		// Titles and headers are split one by one and leniently, because they may have stray quotes.
		r := newCSVReader(strings.NewReader(line), separator)
		r.LazyQuotes = true
		if isRowNumberHeader := separator != ' ' && strings.HasPrefix(line, "#"+string(separator)); isRowNumberHeader {
			r.Comment = 0
		}
		if cells, err := r.Read(); err == nil && cleanCells(cells) > 0 {
			s.rows[i] = cells
		}
	}
	return s
}

func newCSVReader(r io.Reader, separator rune) *csv.Reader {
	c := csv.NewReader(r)
	c.Comma, c.Comment, c.FieldsPerRecord, c.ReuseRecord = separator, '#', -1, true
	c.TrimLeadingSpace = separator != '\t' // it would swallow empty cells
	return c
}

// cleanCells cleans each cell and returns how many are not empty.
func cleanCells(cells []string) (filled int) {
	for i := range cells {
		if cells[i] = cleanCell(cells[i]); cells[i] != "" {
			filled++
		}
	}
	return filled
}

func cellAt(cells []string, i int) string {
	if i < 0 || i >= len(cells) {
		return ""
	}
	return cells[i]
}

// usedWidth returns the number of cells up to the last one that is not empty.
func usedWidth(cells []string) int {
	width := len(cells)
	for width > 0 && cells[width-1] == "" {
		width--
	}
	return width
}

// score is highest for the separator that yields a time and a number in the most lines. Splitting a line at all
// counts too, so that a file without any gets the right error.
func (s *sample) score() int {
	score := 0
	for _, row := range s.rows {
		if len(row) < 2 {
			continue
		}
		readable := 0
		for i := 0; i < len(row) && readable < 2; i++ {
			if kindOf(row[i]) != kindText {
				readable++
			}
		}
		score += 1 + 2*readable
	}
	return score
}

func (s *sample) layout() (*layout, error) {
	width := 0
	for line, row := range s.rows {
		if width = max(width, usedWidth(row)); width > maxColumns {
			return nil, &PositionError{Line: line + 1, Err: fmt.Errorf("has %d columns; a time and up to %d values are expected, with one row for each time", width, maxColumns-1)}
		}
	}
	if s.score() == 0 {
		return nil, errOneColumn
	}
	if line := s.findRowOfTimes(); line > 0 {
		return nil, &PositionError{Line: line, Err: errTransposed}
	}
	l := &layout{separator: s.separator, time: s.findTimeColumn(width)}
	var err error
	if l.skipLines, err = s.firstDataRow(&l.time); err != nil {
		return nil, err
	}
	l.header = s.findHeader(l)
	l.time.applyUnit(cellAt(l.header, l.time.index))
	// With a header, a longer row is an error: it has a separator inside a value.
	if l.width = min(len(l.header), maxColumns); l.header == nil {
		for _, row := range s.rows[l.skipLines:] {
			l.width = max(l.width, min(len(row), maxColumns))
		}
	}
	return l, nil
}

// findRowOfTimes returns the line that has three or more times with a number below each, or 0.
func (s *sample) findRowOfTimes() int {
	for line := 1; line < len(s.rows); line++ {
		times := 0
		for i, cell := range s.rows[line-1] {
			if kindOf(cellAt(s.rows[line], i)) == kindNumber && kindOf(cell) == kindDateTime {
				times++
			}
		}
		if times >= 3 {
			return line
		}
	}
	return 0
}

// firstDataRow returns the first row with a time and a number. The rows right above it are data too if they have a
// time, or what is meant to be one, so that a typo is reported instead of being skipped as a title.
func (s *sample) firstDataRow(t *timeColumn) (int, error) {
	first := slices.IndexFunc(s.rows, func(row []string) bool { return t.isIn(row) && t.hasValueBeside(row) })
	if first < 0 {
		first = slices.IndexFunc(s.rows, func(row []string) bool { return t.isIn(row) && len(row) > t.cells() })
	}
	if first < 0 {
		return 0, s.noDataError(t)
	}
	for i := first - 1; i >= 0; i-- {
		row := s.rows[i]
		if row == nil || len(row) <= t.cells() && t.isIn(row) {
			continue
		}
		isMistyped := hasDigit(t.text(row)) && !strings.HasSuffix(t.text(row), ":") && t.hasValueBeside(row) && len(wordsOf(t.text(row))) <= 2
		if !isMistyped && !t.isIn(row) {
			break
		}
		first = i
	}
	return first, nil
}

func (s *sample) noDataError(t *timeColumn) error {
	for line, row := range s.rows {
		if hasDigit(t.text(row)) && t.hasValueBeside(row) {
			return &PositionError{Line: line + 1, Err: invalidTimeError(t.text(row))}
		}
	}
	return errNoRows
}

// findHeader returns the row above the data that names the most columns. Of several such rows, as with group names
// or units, it prefers the one that names the time, and then the last.
func (s *sample) findHeader(l *layout) []string {
	var header []string
	best := 0
	for _, row := range s.rows[:l.skipLines] {
		score := 0
		for i, cell := range row {
			if cell != "" && !l.time.has(i) && strings.Trim(cell, "-:") != "" {
				score += 2
			}
		}
		if isTimeName(cellAt(row, l.time.index)) && len(row) > 1 {
			score++
		}
		if score > 0 && score >= best && len(row) > max(1, l.time.index) {
			header, best = row, score
		}
	}
	return header
}
