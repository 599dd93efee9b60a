package report

import (
	"cmp"
	_ "embed"
	"html/template"
	"image/color"
	"io"
	"math"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/plot"
	"example.com/platform/autoscale-operator/replay/simulate"
)

//go:embed page.html
var pageText string

var pageTemplate = template.Must(template.New("page").Parse(pageText))

// maxChanges bounds the changes that a page lists.
const maxChanges = 500

// htmlWriter is the HTML report: one file that needs no network.
type htmlWriter struct {
	chartWriter
	changes []change
	// omitted counts the changes beyond maxChanges.
	omitted int
}

type change struct {
	Time, Autoscaler, Recommended, Rule, Load string
	From, To, Ready                           int32
}

// NewHTML returns a Writer for a page with the verdict, the chart, the summary and the changes.
func NewHTML(w io.Writer, s *Options) Writer {
	p := &htmlWriter{}
	p.chartWriter = chartWriter{w: w, columns: newColumns(s), write: p.writePage}
	return p
}

// Step implements Writer.
func (p *htmlWriter) Step(s *simulate.Step) error {
	p.columns.addStep(s)
	switch {
	case s.Before == s.Replicas:
	case len(p.changes) == maxChanges:
		p.omitted++
	default:
		p.changes = append(p.changes, change{
			Time: timestamp(s.At), Autoscaler: p.columns.opts.Autoscalers[s.Of], From: s.Before, To: s.Replicas,
			Ready: s.Ready, Recommended: cmp.Or(recommended(s), "-"), Rule: cmp.Or(ruleName(p.columns.opts, s.Rule), "-"), Load: formatLoads(s),
		})
	}
	return nil
}

// pageData is the input of page.html.
type pageData struct {
	Title, Verdict, From, To string
	StyleSheet               template.CSS
	Chart                    template.HTML
	Tooltip                  tooltip
	Names                    []string
	IsComparison             bool
	Summary                  []row
	Changes                  []change
	Omitted                  int
}

func (p *htmlWriter) writePage(w io.Writer, r *results) error {
	timeline := r.timeline()
	svg, err := plot.HTML(timeline)
	if err != nil {
		return err
	}
	return pageTemplate.Execute(w, pageData{
		Title: r.opts.Title, Verdict: headline(r.opts, r.summaries), From: timestamp(r.start), To: timestamp(r.end),
		StyleSheet: plot.StyleSheet(), Chart: svg, Tooltip: r.tooltip(timeline),
		Names: r.opts.Autoscalers, IsComparison: r.opts.isComparison(),
		Summary: summaryRows(r.opts, r.summaries), Changes: p.changes, Omitted: p.omitted,
	})
}

// tooltip has the values that the page shows under the pointer.
type tooltip struct {
	// Left and Right are the ends of the time axis, as fractions of the chart's width.
	Left  float64 `json:"left"`
	Right float64 `json:"right"`
	// Start and End are in Unix seconds, and Width is the seconds per column.
	Start  float64         `json:"start"`
	End    float64         `json:"end"`
	Width  float64         `json:"width"`
	Series []tooltipSeries `json:"series"`
}

type tooltipSeries struct {
	Name  string `json:"name"`
	Color string `json:"color"`
	// Values has the lowest and the highest value of each column, or null if there is none.
	Values [][]float64 `json:"values"`
}

func (r *results) tooltip(timeline *plot.Timeline) tooltip {
	t := tooltip{Start: float64(r.start.UnixMilli()) / 1000, End: float64(r.end.UnixMilli()) / 1000, Width: r.width.Seconds()}
	t.Left, t.Right = timeline.Extent()
	for i, m := range r.opts.Metrics {
		t.add(m.Name, plot.Ink, pick(r.columns, func(at *column) plot.Range { return at.loads[i] }))
	}
	if len(r.opts.Metrics) > 0 {
		t.add("needed replicas", plot.Gray, pick(r.columns, func(at *column) plot.Range { return at.needed }))
	}
	for i, name := range r.opts.Autoscalers {
		add := func(what string, value func(*counts) plot.Range) {
			t.add(name+", "+what, colorOf(i), pickCounts(r.columns, i, value))
		}
		add("recommended", func(c *counts) plot.Range { return c.recommended })
		add("requested", func(c *counts) plot.Range { return c.requested })
		add("ready", func(c *counts) plot.Range { return c.ready })
		if i == 0 {
			add("minimum", func(c *counts) plot.Range { return c.minimum })
			add("maximum", func(c *counts) plot.Range { return c.maximum })
		}
	}
	return t
}

func (t *tooltip) add(name string, c color.RGBA, ranges []plot.Range) {
	values := make([][]float64, len(ranges))
	for i, r := range ranges {
		if r.Known {
			values[i] = []float64{rounded(r.Low), rounded(r.High)}
		}
	}
	t.Series = append(t.Series, tooltipSeries{Name: name, Color: plot.CSS(c), Values: values})
}

// rounded rounds to three decimals.
func rounded(v float64) float64 {
	if math.Abs(v) >= 1e12 {
		return v
	}
	return math.Round(v*1000) / 1000
}
