package report

import (
	"fmt"
	"io"
	"math"
	"strings"
)

// The size of a text chart, in characters.
const (
	textWidth  = 72
	textHeight = 8
)

// NewText returns a Writer that draws ready and needed replicas as a text chart.
func NewText(w io.Writer, s *Options) Writer {
	return &chartWriter{w: w, columns: newColumns(s), write: func(w io.Writer, r *results) error {
		_, err := io.WriteString(w, r.text())
		return err
	}}
}

func (r *results) text() string {
	cells := r.cells(textWidth)
	top := 1.0
	for i := range cells {
		top = max(top, cells[i].needed.High)
		for _, counts := range cells[i].autoscalers {
			top = max(top, counts.ready.High)
		}
	}
	level := func(replicas float64) int { return int(math.Ceil(replicas * textHeight / top)) }
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n\n", headline(r.opts, r.summaries))
	for of := range r.summaries {
		fmt.Fprintf(&b, "%s\n", summaryLine(r.opts, of, &r.summaries[of]))
		for row := textHeight; row > 0; row-- {
			label := ""
			if row == textHeight {
				label = fmt.Sprint(top)
			}
			var line strings.Builder
			for i := range cells {
				line.WriteString(r.mark(&cells[i], of, row, level))
			}
			fmt.Fprintf(&b, "%4s │%s\n", label, strings.TrimRight(line.String(), " "))
		}
		fmt.Fprintf(&b, "   0 └%s\n", strings.Repeat("─", len(cells)))
	}
	const format = "Jan 2 15:04"
	fmt.Fprintf(&b, "      %s%*s\n", r.start.UTC().Format(format), len(cells)-len(format), r.end.UTC().Format(format))
	if len(r.opts.Metrics) > 0 {
		fmt.Fprintf(&b, "      replicas: █ needed  ░ spare  %s short of capacity  ? load unknown\n", r.opts.Missing)
	}
	return b.String()
}

// cells merges the columns into at most limit cells.
func (r *results) cells(limit int) []column {
	n := min(limit, len(r.all))
	cells := make([]column, n)
	for i := range cells {
		cells[i] = newColumn(r.opts)
	}
	for i := range r.all {
		cells[i*n/len(r.all)].merge(&r.all[i])
	}
	return cells
}

// mark is the character of a cell in a row, counted from below.
func (r *results) mark(cell *column, of, row int, level func(float64) int) string {
	ready, needed := level(cell.autoscalers[of].ready.High), level(cell.needed.High)
	served := needed
	if missing := cell.autoscalers[of].missing.High; missing > 0 {
		served = min(needed-1, level(cell.needed.High-missing))
	}
	switch {
	case !cell.needed.Known && row <= ready:
		return "?"
	case row <= served:
		return "█"
	case row <= needed:
		return r.opts.Missing
	case row <= ready:
		return "░"
	}
	return " "
}
