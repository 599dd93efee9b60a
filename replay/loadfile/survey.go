package loadfile

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// survey is what a pass over all rows shows about a file.
type survey struct {
	rows    int
	times   timeSurvey
	columns []columnSurvey
	// order is the index of the file's order in dateOrders.
	order int
}

func (t *Table) surveyRows(ctx context.Context) (*survey, error) {
	r, err := t.records()
	if err != nil {
		return nil, err
	}
	s := &survey{columns: make([]columnSurvey, t.layout.width)}
	for {
		more, err := r.next(ctx)
		if err != nil {
			return nil, err
		}
		if !more {
			break
		}
		s.rows++
		s.times.add(r)
		for i := range min(len(r.cells), len(s.columns)) {
			if !t.layout.time.has(i) {
				s.columns[i].add(r.cells[i])
			}
		}
	}
	switch {
	case s.rows == 0 && r.stray != nil:
		return nil, r.stray
	case r.stray != nil:
		t.warnf("the rows from line %d on have no time and were skipped", r.stray.Line)
	}
	for i := range s.columns {
		if name := cellAt(t.layout.header, i); s.columns[i].hasSeveralTexts && isSeriesName(name) {
			t.warnf(`the column "%s" names several series, but all rows are read as one; export their sum instead`, Excerpt(name))
		}
	}
	s.order, err = s.times.settleOrder(t.options.DateOrder)
	return s, err
}

// timeSurvey follows the times under each of dateOrders.
type timeSurvey struct {
	orders [len(dateOrders)]orderSurvey
	// local and zoned count the times without and with a zone.
	local, zoned int
	// conflicts[a][b] is the error for the first date that differs between two orders.
	conflicts [len(dateOrders)][len(dateOrders)]*PositionError
	// isDashed is true if a date has dashes. With other separators, a year of two digits comes last by convention.
	isDashed bool
	// dependsOnOrder is true if a date is not the same in all orders, as only ISO dates and names of months are.
	dependsOnOrder bool
}

type orderSurvey struct {
	// invalid counts the dates that do not exist in this order.
	invalid int
	// forward and backward count the rows that are later than the row before, and those that are not.
	forward, backward int
	previous          int64
}

func (s *timeSurvey) add(r *records) {
	isFirst := s.local+s.zoned == 0
	if r.stamp.zone.isKnown {
		s.zoned++
	} else {
		s.local++
	}
	for i := range s.orders {
		o, at := &s.orders[i], r.stamp.at(i)
		switch {
		case r.stamp.days[i] == noDay:
			o.invalid++
		case isFirst:
		case at > o.previous:
			o.forward++
		default:
			o.backward++
		}
		o.previous = at
	}
	if d := r.stamp.days; d != sameDays(d[0]) {
		s.dependsOnOrder = true
		s.addConflicts(r)
	}
}

func (s *timeSurvey) addConflicts(r *records) {
	date, _, _ := strings.Cut(r.timeText, " ")
	s.isDashed = s.isDashed || strings.Contains(date, "-")
	d := r.stamp.days
	for a := range d {
		for b := a + 1; b < len(d); b++ {
			if s.conflicts[a][b] != nil || d[a] == d[b] || d[a] == noDay || d[b] == noDay {
				continue
			}
			s.conflicts[a][b] = r.errorAt(r.layout.time.index, fmt.Errorf(
				`has the time "%s", and no row shows the order of day and month; pass --date-order %s to read it as %s, or --date-order %s to read it as %s`,
				Excerpt(r.timeText), dateOrders[a], formatDay(d[a]), dateOrders[b], formatDay(d[b])))
		}
	}
}

func formatDay(n int64) string { return time.UnixMicro(n * day).UTC().Format("January 2, 2006") }

// settleOrder returns the order in which most dates exist. It fails if another one fits as well and gives other dates.
func (s *timeSurvey) settleOrder(given DateOrder) (int, error) {
	if given != "" {
		return slices.Index(dateOrders[:], given), nil
	}
	best := 0
	for i := range s.orders {
		if s.orders[i].invalid < s.orders[best].invalid {
			best = i
		}
	}
	for other := best + 1; other < len(s.orders); other++ {
		fits := s.orders[other].invalid == s.orders[best].invalid && (other != indexOfYearFirst || s.isDashed)
		if conflict := s.conflicts[best][other]; fits && conflict != nil {
			return 0, conflict
		}
	}
	return best, nil
}

// columnSurvey describes a column other than the time.
type columnSurvey struct {
	numbers, texts int
	// provesPoint and provesComma are true if a number is valid only with that decimal separator.
	provesPoint, provesComma bool
	// hasWholeNumber is true if a number other than 0 has nothing but digits.
	hasWholeNumber bool
	// rowNumbers counts the leading numbers that go up by one, from firstNumber.
	rowNumbers, firstNumber int
	firstText               string
	hasSeveralTexts         bool
}

func (c *columnSurvey) add(cell string) {
	if word, isWord := parseWord(cell); isWord {
		if !word.Absent {
			c.numbers++
		}
		return
	}
	point, comma := decimalsOf(cell)
	if !point && !comma {
		c.addText(cell)
		return
	}
	c.provesPoint, c.provesComma = c.provesPoint || !comma, c.provesComma || !point
	c.hasWholeNumber = c.hasWholeNumber || cell != "0" && isDigits(cell)
	if c.rowNumbers == c.numbers {
		c.addRowNumber(cell)
	}
	c.numbers++
}

func (c *columnSurvey) addText(cell string) {
	c.texts++
	if c.texts == 1 {
		c.firstText = cell
	}
	c.hasSeveralTexts = c.hasSeveralTexts || cell != c.firstText
}

func (c *columnSurvey) addRowNumber(cell string) {
	n, err := strconv.Atoi(cell)
	if c.numbers == 0 {
		c.firstNumber = n
	}
	if err == nil && n == c.firstNumber+c.numbers && (c.firstNumber == 0 || c.firstNumber == 1) {
		c.rowNumbers++
	}
}

// decimal returns the decimal separator that the column proves, or "".
func (c *columnSurvey) decimal() Decimal {
	switch {
	case c.provesPoint && !c.provesComma:
		return Point
	case c.provesComma && !c.provesPoint:
		return Comma
	}
	return ""
}
