package report

import (
	"errors"
	"fmt"
	"image/color"
	"io"
	"slices"

	"gonum.org/v1/plot/vg"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/plot"
	"example.com/platform/autoscale-operator/replay/simulate"
)

var errNoData = errors.New("the recording has no value in the requested range")

// results are what the charts of a finished replay are drawn from.
type results struct {
	*columns
	summaries []simulate.Summary
}

// chartWriter collects columns and draws the chart on Close.
type chartWriter struct {
	w       io.Writer
	columns *columns
	write   func(w io.Writer, r *results) error
}

// Moment implements Writer.
func (p *chartWriter) Moment(m *simulate.Moment) { p.columns.addMoment(m) }

// Step implements Writer.
func (p *chartWriter) Step(s *simulate.Step) error {
	p.columns.addStep(s)
	return nil
}

// Close draws the chart.
func (p *chartWriter) Close(summaries []simulate.Summary) error {
	if len(p.columns.all) == 0 {
		return errNoData
	}
	return p.write(p.w, &results{columns: p.columns, summaries: summaries})
}

// NewSVG returns a Writer that draws the chart as SVG.
func NewSVG(w io.Writer, s *Options) Writer { return newImageWriter(w, s, plot.WriteSVG) }

// NewPNG returns a Writer that draws the chart as PNG.
func NewPNG(w io.Writer, s *Options) Writer { return newImageWriter(w, s, plot.WritePNG) }

// newImageWriter adds the title and the verdict to the chart, because an image has no page around it.
func newImageWriter(w io.Writer, s *Options, encode func(io.Writer, plot.Chart) error) Writer {
	return &chartWriter{w: w, columns: newColumns(s), write: func(w io.Writer, r *results) error {
		timeline := r.timeline()
		timeline.Title, timeline.Summary = s.Title, headline(s, r.summaries)
		return encode(w, timeline)
	}}
}

// Sizes in points.
const (
	chartWidth    vg.Length = 900
	loadHeight    vg.Length = 70
	replicaHeight vg.Length = 125
)

var (
	autoscalerColors = []color.RGBA{plot.Blue, plot.Orange, plot.Green, plot.Purple}
	scheduleColor    = color.RGBA{R: 0xe4, G: 0xf3, B: 0xe9, A: 0xff}
)

func colorOf(autoscaler int) color.RGBA { return autoscalerColors[autoscaler%len(autoscalerColors)] }

// timeline has a panel for the load of each metric, and one for the replicas of each autoscaler.
func (r *results) timeline() *plot.Timeline {
	t := &plot.Timeline{Width: chartWidth, Start: r.start, End: r.end, Step: r.width}
	for i := range r.opts.Metrics {
		t.Panels = append(t.Panels, r.loadPanel(i))
	}
	for i := range r.opts.Autoscalers {
		t.Panels = append(t.Panels, r.replicaPanel(i))
	}
	return t
}

func (r *results) loadPanel(i int) plot.Panel {
	metric := &r.opts.Metrics[i]
	title := "Load of " + metric.Name
	if metric.Clearance > 0 {
		title = fmt.Sprintf("Items per second to clear %s in %s", metric.Name, human.Duration(metric.Clearance))
	}
	return plot.Panel{
		Title: fmt.Sprintf("%s (one replica handles %s)", title, human.Number(metric.PerReplica)), Color: plot.Ink, Height: loadHeight,
		Series: []plot.Series{{Color: plot.Ink, Values: pick(r.columns, func(at *column) plot.Range { return at.loads[i] })}},
	}
}

func (r *results) replicaPanel(i int) plot.Panel {
	replicas := plot.Replicas{
		Ready:   pickCounts(r.columns, i, func(c *counts) plot.Range { return c.ready }),
		Short:   pickCounts(r.columns, i, func(c *counts) bool { return c.missing.High > 0 }),
		Idle:    pickCounts(r.columns, i, func(c *counts) bool { return c.requested.Known && c.requested.Low == 0 }),
		Unknown: pick(r.columns, func(at *column) bool { return at.unknown }),
	}
	if len(r.opts.Metrics) > 0 {
		replicas.Needed = pick(r.columns, func(at *column) plot.Range { return at.needed })
	}
	panel := replicas.Panel(summaryLine(r.opts, i, &r.summaries[i]), colorOf(i), replicaHeight)

	// A maximum that was never reached explains nothing, and would only flatten the other series.
	atMaximum := pickCounts(r.columns, i, func(c *counts) bool { return c.maximum.Known && c.requested.High >= c.maximum.Low })
	if slices.Contains(atMaximum, true) {
		maximum := pickCounts(r.columns, i, func(c *counts) plot.Range { return c.maximum })
		panel.Series = append(panel.Series, plot.Series{Name: "maxReplicas", Color: plot.Gray, Style: plot.Dotted, Values: maximum})
	}
	panel.Bands = append(r.scheduleBands(i), panel.Bands...)
	return panel
}

func (r *results) scheduleBands(autoscaler int) []plot.Band {
	var bands []plot.Band
	for bit, name := range r.scheduleNames {
		active := pickCounts(r.columns, autoscaler, func(c *counts) bool { return c.schedules&(1<<bit) != 0 })
		bands = append(bands, plot.Band{Name: "schedule", Label: name, Color: scheduleColor, Columns: active})
	}
	return bands
}
