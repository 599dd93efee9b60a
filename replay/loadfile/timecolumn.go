package loadfile

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"
)

// timeColumn locates the time in a row.
type timeColumn struct {
	index int
	// clock is empty unless the date has its own column. It then has the column with the time of day, or those with
	// the hour, the minute and the second.
	clock     []int
	isNumeric bool
	// isRelative is true if the times count from the start, and ignoresDates if the file has dates nevertheless.
	isRelative, ignoresDates bool
	scale                    timeScale
}

func (t *timeColumn) has(column int) bool {
	return column == t.index || slices.Contains(t.clock, column)
}

// cells returns the number of columns that the time takes.
func (t *timeColumn) cells() int { return 1 + len(t.clock) }

func (t *timeColumn) text(row []string) string {
	if len(t.clock) == 0 {
		return cellAt(row, t.index)
	}
	text := cellAt(row, t.index) + " " + cellAt(row, t.clock[0])
	for _, column := range t.clock[1:] {
		switch cell := cellAt(row, column); len(cell) {
		case 0:
		case 1:
			text += ":0" + cell
		default:
			text += ":" + cell
		}
	}
	return strings.TrimSpace(text)
}

// isIn reports whether a row has a time. Among dates, a bare number is not one.
func (t *timeColumn) isIn(row []string) bool {
	text := t.text(row)
	_, isTime := t.scale.parse(text)
	_, isNumber := parseTimeNumber(text)
	return isTime && (t.isNumeric || !isNumber)
}

func (t *timeColumn) hasValueBeside(row []string) bool {
	for i, cell := range row {
		if !t.has(i) && kindOf(cell) == kindNumber {
			return true
		}
	}
	return false
}

// applyUnit takes the unit of relative times from a header such as "minute" or "time_ms".
func (t *timeColumn) applyUnit(name string) {
	t.scale.unit = cmp.Or(secondsOf(name), t.scale.unit)
}

// secondsOf returns the length of the unit that a header names, or 0.
func secondsOf(name string) float64 {
	for _, word := range slices.Backward(wordsOf(name)) {
		if u, ok := durations[word]; ok {
			return u.factor * math.Pow10(u.exponent)
		}
	}
	return 0
}

// cellKind is what a cell looks like.
type cellKind int

const (
	kindDateTime cellKind = iota
	kindDate
	kindClock
	kindNumber
	kindText
)

var (
	clockPattern    = regexp.MustCompile(`^\d\d?:\d\d`)
	likeTimePattern = regexp.MustCompile(`(^|[ T])\d\d?:\d\d|^\d+[-/]\d+[-/]\d+`)
)

func kindOf(cell string) cellKind {
	if isNumberLike(cell) {
		return kindNumber
	}
	s, isDate := parseDate(cell)
	switch {
	case isDate && s.hasClock:
		return kindDateTime
	case isDate:
		return kindDate
	case clockPattern.MatchString(cell):
		if _, isClock := parseDate("2000-01-01 " + cell); isClock {
			return kindClock
		}
	}
	return kindText
}

// isNumberLike is true for a number with any unit, known or not.
func isNumberLike(cell string) bool {
	point, comma := decimalsOf(cell)
	return point || comma
}

// columnSample describes one column of the sample.
type columnSample struct {
	counts  [kindText + 1]int
	numbers []float64
	filled  int
	// isNamed is true if a cell names the time, and isLikeTime if one resembles a time that cannot be read.
	isNamed, isLikeTime bool
	// unit is the length in seconds of the unit in that name, or 0.
	unit float64
}

func (s *sample) column(index int) *columnSample {
	c := &columnSample{}
	for _, row := range s.rows {
		cell := cellAt(row, index)
		if cell == "" || len(row) < 2 {
			continue
		}
		kind := kindOf(cell)
		c.counts[kind]++
		c.filled++
		if value, ok := parseTimeNumber(cell); ok {
			c.numbers = append(c.numbers, value)
		}
		if kind == kindText || kind == kindClock {
			if isTimeName(cell) {
				c.isNamed, c.unit = true, secondsOf(cell)
			}
			c.isLikeTime = c.isLikeTime || likeTimePattern.MatchString(cell)
		}
	}
	slices.Sort(c.numbers)
	return c
}

// kind returns the most frequent kind other than text, unless it is in half of the rows at most.
func (c *columnSample) kind(rows int) cellKind {
	// Spreadsheets leave out the time of day at midnight.
	if c.counts[kindDateTime] > 0 && 2*(c.counts[kindDateTime]+c.counts[kindDate]) > rows && c.counts[kindDateTime] >= min(c.counts[kindDate], 2) {
		return kindDateTime
	}
	for _, kind := range []cellKind{kindDate, kindClock, kindNumber} {
		if 2*c.counts[kind] > rows {
			return kind
		}
	}
	return kindText
}

// middle returns the median of the numbers and of the steps between them, which a stray total does not change.
func (c *columnSample) middle() (value, step float64) {
	if len(c.numbers) == 0 {
		return 0, 0
	}
	var steps []float64
	for i := 1; i < len(c.numbers); i++ {
		steps = append(steps, c.numbers[i]-c.numbers[i-1])
	}
	slices.Sort(steps)
	if len(steps) > 0 {
		step = steps[len(steps)/2]
	}
	return c.numbers[len(c.numbers)/2], step
}

// isSerial recognizes the day numbers of spreadsheets. As seconds they would be a fraction of a second apart.
func (c *columnSample) isSerial() bool {
	value, step := c.middle()
	return value > serialOf1970 && value < serialOf2100 && step > 0 && step < 1
}

// isUnixTime tells Unix times from values of the same magnitude, such as bytes, by their steps.
func (c *columnSample) isUnixTime() bool {
	const year2001, year2100 = 1e9, 4.1e9
	value, step := c.middle()
	seconds := unixSeconds(value)
	if seconds < year2001 || seconds > year2100 {
		return false
	}
	return len(c.numbers) == 1 || step > 0 && step*seconds/value <= float64(day/second)
}

// The ranks of a column as a candidate for the time, from the worst to the best.
const (
	rankNone = iota
	rankAny
	rankLikeTime
	rankDate
	rankAbsoluteNumber
	rankNamedNumber
	rankNamedAbsoluteNumber
	rankDateTime
)

func (c *columnSample) rank(rows int, hasClockColumn bool) int {
	switch kind := c.kind(rows); {
	case kind == kindDateTime, kind == kindDate && hasClockColumn:
		return rankDateTime
	case kind == kindDate:
		return rankDate
	case kind == kindNumber:
		return c.rankOfNumbers()
	case c.isNamed || c.isLikeTime:
		return rankLikeTime
	case c.filled > 0:
		return rankAny
	}
	return rankNone
}

func (c *columnSample) rankOfNumbers() int {
	isAbsolute := c.isUnixTime() || c.isSerial()
	switch {
	case c.isNamed && isAbsolute:
		return rankNamedAbsoluteNumber
	case c.isNamed:
		return rankNamedNumber
	case isAbsolute:
		return rankAbsoluteNumber
	}
	return rankAny
}

// findTimeColumn returns the first column of the best rank.
func (s *sample) findTimeColumn(width int) timeColumn {
	columns := make([]*columnSample, max(1, width))
	rows := 0 // of data, roughly
	for i := range columns {
		columns[i] = s.column(i)
		rows = max(rows, columns[i].filled-columns[i].counts[kindText])
	}
	clock := findClock(columns, rows)
	index := 0
	for i, c := range columns {
		if c.rank(rows, clock != nil) > columns[index].rank(rows, clock != nil) {
			index = i
		}
	}
	best := columns[index]
	t := timeColumn{index: index, isNumeric: len(best.numbers) > 0 && best.kind(rows) >= kindNumber, scale: timeScale{unit: 1}}
	t.scale.isSerial = t.isNumeric && best.isSerial()
	if best.kind(rows) == kindDate {
		t.clock = clock
	}
	middle, _ := best.middle()
	t.isRelative = t.isNumeric && !t.scale.isSerial && middle < minUnixSeconds
	t.ignoresDates = t.isRelative && slices.ContainsFunc(columns, func(c *columnSample) bool { return c.kind(rows) == kindDate })
	return t
}

// findClock returns the columns that may complete a date. See timeColumn.clock.
func findClock(columns []*columnSample, rows int) []int {
	if i := slices.IndexFunc(columns, func(c *columnSample) bool { return c.kind(rows) == kindClock }); i >= 0 {
		return []int{i}
	}
	var clock []int
	for _, field := range []struct{ unit, limit float64 }{{3600, 24}, {60, 59}, {1, 59}} {
		isOutside := func(n float64) bool { return n < 0 || n > field.limit || n != math.Trunc(n) }
		i := slices.IndexFunc(columns, func(c *columnSample) bool {
			// A name without a unit, such as "Stunde" or "time", stands for the hour.
			return c.isNamed && cmp.Or(c.unit, 3600) == field.unit && c.kind(rows) == kindNumber && !slices.ContainsFunc(c.numbers, isOutside)
		})
		if i < 0 {
			break
		}
		clock = append(clock, i)
	}
	return clock
}
