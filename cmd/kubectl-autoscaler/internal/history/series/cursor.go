package series

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"time"
)

const (
	// lookAhead is how many rows are read to learn the recording's step.
	lookAhead = 64
	// defaultStep applies to a recording with a single row, in microseconds.
	defaultStep = int64(15 * time.Second / time.Microsecond)
	// maxDetectedStep is the largest step that is accepted without --step.
	maxDetectedStep = int64(time.Hour / time.Microsecond)
)

// Cursor returns the current row for increasing times.
type Cursor struct {
	next func() (Row, error, bool)
	stop func()
	// buffered buffers rows that are read but not yet current.
	buffered []Row
	current  Row
	started  bool
	// step is how long a row stays valid, in microseconds.
	step int64
	// interval is the most frequent time between two rows, or 0 if there is only one.
	interval int64
	ended    bool
	err      error
}

// NewCursor starts before the first row. A row is valid until the next one, but for at most step. If step is 0,
// it is detected from the first rows. The caller must close the cursor.
func NewCursor(rows Rows, step time.Duration) (*Cursor, error) {
	c := &Cursor{step: step.Microseconds()}
	c.next, c.stop = iter.Pull2(rows)
	for len(c.buffered) < lookAhead && c.read(nil) {
		continue
	}
	c.interval = usualInterval(c.buffered)
	switch {
	case c.err != nil:
		c.stop()
		return nil, c.err
	case len(c.buffered) == 0:
		c.stop()
		return nil, errors.New("no value is recorded")
	case c.step == 0:
		c.step = cmp.Or(detectStep(c.buffered), defaultStep)
		if c.step > maxDetectedStep {
			c.stop()
			return nil, fmt.Errorf("its values are %s apart; set --step to how long a value stays valid, as in --step 1h", c.Step())
		}
	}
	return c, nil
}

// usualInterval returns the most frequent interval between rows, or 0 for a single row.
func usualInterval(rows []Row) int64 {
	count := map[int64]int{}
	for i := 1; i < len(rows); i++ {
		count[rows[i].At-rows[i-1].At]++
	}
	var usual int64
	for step, n := range count {
		if best := count[usual]; n > best || n == best && step < usual {
			usual = step
		}
	}
	return usual
}

// detectStep returns the usual interval, times 1.5 if the intervals are irregular.
func detectStep(rows []Row) int64 {
	usual := usualInterval(rows)
	for i := 1; i < len(rows); i++ {
		if (rows[i].At-rows[i-1].At)%usual != 0 {
			return usual + usual/2
		}
	}
	return usual
}

// read buffers the next row, with its cells in spare, which may be nil.
func (c *Cursor) read(spare []Cell) bool {
	if c.ended {
		return false
	}
	row, err, ok := c.next()
	if !ok || err != nil {
		c.ended, c.err = true, err
		return false
	}
	row.Cells = append(spare[:0], row.Cells...)
	c.buffered = append(c.buffered, row)
	return true
}

// Start returns the time of the first row. Call it before At.
func (c *Cursor) Start() int64 { return c.buffered[0].At }

// At advances to a time, which must not decrease, and returns the row valid then. ok is false in a gap, and over
// is true after the last row.
func (c *Cursor) At(at int64) (cells []Cell, ok, over bool, err error) {
	for (len(c.buffered) > 0 || c.read(nil)) && c.buffered[0].At <= at {
		spare := c.current.Cells
		c.current, c.started = c.buffered[0], true
		c.shift(spare)
	}
	if c.err != nil {
		return nil, false, true, c.err
	}
	valid := c.started && at < c.current.At+c.step
	return c.current.Cells, valid, c.ended && len(c.buffered) == 0 && !valid, nil
}

// Next returns the next time at which the result of At changes, if any.
func (c *Cursor) Next(at int64) (next int64, ok bool) {
	if next = c.current.At + c.step; c.started && next > at {
		ok = true
	}
	if len(c.buffered) > 0 && (!ok || c.buffered[0].At < next) {
		return c.buffered[0].At, true
	}
	return next, ok
}

// Step returns how long a row stays valid.
func (c *Cursor) Step() time.Duration { return time.Duration(c.step) * time.Microsecond }

// Interval returns the usual time between two rows, but at most Step.
func (c *Cursor) Interval() time.Duration {
	return time.Duration(min(cmp.Or(c.interval, c.step), c.step)) * time.Microsecond
}

// shift drops the first buffered row. If that empties the buffer, it reads the next row into spare.
func (c *Cursor) shift(spare []Cell) {
	if len(c.buffered) > 1 {
		c.buffered = c.buffered[1:]
		return
	}
	c.buffered = c.buffered[:0]
	c.read(spare)
}

// Close stops the underlying iterator.
func (c *Cursor) Close() { c.stop() }
