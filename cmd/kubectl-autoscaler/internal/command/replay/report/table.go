package report

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"example.com/platform/autoscale-operator/replay/simulate"
)

// maxHeldBytes bounds the changes that are held back so that the verdict can come first. It is enough for
// about 40,000. A longer list is streamed, and the verdict follows it.
const maxHeldBytes = 4 << 20

// table prints the verdict, the changes of the count, and the summary.
type table struct {
	w         io.Writer
	opts      *Options
	nameWidth int
	// held has the text that is not written yet.
	held                   bytes.Buffer
	hasChanges, isStreamed bool
}

// NewTable returns a Writer that prints the verdict, and then the changes and the summary as tables.
func NewTable(w io.Writer, s *Options) Writer {
	t := &table{w: w, opts: s, nameWidth: len("AUTOSCALER")}
	for _, name := range s.Autoscalers {
		t.nameWidth = max(t.nameWidth, len(name))
	}
	return t
}

// The columns have fixed widths because the rows may be streamed.
const changeFormat = "%-24s  %5v  %5v  %5v  %11v  %-24s  %s\n"

// Step adds a row if the count changed.
func (t *table) Step(step *simulate.Step) error {
	if step.Before == step.Replicas {
		return nil
	}
	if !t.hasChanges {
		t.hasChanges = true
		t.addName("AUTOSCALER")
		fmt.Fprintf(&t.held, changeFormat, "TIME", "FROM", "TO", "READY", "RECOMMENDED", "LIMITED BY", "LOAD")
	}
	t.addName(t.opts.Autoscalers[step.Of])
	fmt.Fprintf(&t.held, changeFormat, timestamp(step.At), step.Before, step.Replicas, step.Ready,
		cmp.Or(recommended(step), "-"), cmp.Or(ruleName(t.opts, step.Rule), "-"), formatLoads(step))
	if !t.isStreamed && t.held.Len() < maxHeldBytes {
		return nil
	}
	t.isStreamed = true
	_, err := t.held.WriteTo(t.w)
	return err
}

func (t *table) addName(name string) {
	if t.opts.isComparison() {
		fmt.Fprintf(&t.held, "%-*s  ", t.nameWidth, name)
	}
}

// Moment implements Writer.
func (t *table) Moment(*simulate.Moment) {}

// Close writes the verdict, the changes that were held back, and the summary.
func (t *table) Close(summaries []simulate.Summary) error {
	sentence := headline(t.opts, summaries)
	var err error
	switch {
	case t.isStreamed:
		_, err = fmt.Fprintf(t.w, "\n%s\n\n", sentence)
	case t.hasChanges:
		_, err = fmt.Fprintf(t.w, "%s\n\n%s\n", sentence, t.held.Bytes())
	default:
		_, err = fmt.Fprintf(t.w, "%s\n\nThe replica count never changed.\n\n", sentence)
	}
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(t.w, 0, 0, 3, ' ', 0)
	fmt.Fprintf(w, "SUMMARY\t%s\n", strings.Join(t.opts.Autoscalers, "\t"))
	for _, r := range summaryRows(t.opts, summaries) {
		fmt.Fprintf(w, "%s\t%s\n", r.Label, strings.Join(r.Texts, "\t"))
	}
	return w.Flush()
}
