package cli

import (
	"fmt"
	"io"
	"strings"
)

// Progress is a bar on the current line of a terminal.
type Progress struct {
	w     io.Writer
	label string
}

// NewProgress returns nil unless w is a terminal. A nil Progress has nothing to clear.
func NewProgress(w io.Writer) *Progress {
	if !IsTerminal(w) {
		return nil
	}
	return &Progress{w: w}
}

// Show draws the bar again if its label has changed.
func (p *Progress) Show(fraction float64, label string) {
	const width = 40
	if label != p.label {
		p.label = label
		fmt.Fprintf(p.w, "\r[%-*s] %s", width, strings.Repeat("=", int(width*fraction)), label)
	}
}

// Clear removes the bar, if it was drawn.
func (p *Progress) Clear() {
	if p != nil && p.label != "" {
		fmt.Fprint(p.w, "\r\x1b[K")
	}
}
