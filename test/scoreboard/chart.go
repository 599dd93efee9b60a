package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

// picture is an SVG of a fixed width that can be read on any background.
type picture struct{ strings.Builder }

const (
	width  = 760
	height = 200
)

var colors = []string{"#8c959f", "#0969da", "#1a7f37"}

func (p *picture) text(x, y float64, anchor, text string) {
	fmt.Fprintf(p, `<text x="%.0f" y="%.0f" text-anchor="%s">%s</text>`+"\n", x, y, anchor, text)
}

func (p *picture) svg() string {
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="12">`+
		"\n"+`<rect width="100%%" height="100%%" fill="#fff"/>`+"\n%s</svg>\n", width, height, p.String())
}

// morning records the moments between from and to.
type morning struct {
	from, to time.Time
	moments  []simulate.Moment
}

// Step implements simulate.Recorder.
func (*morning) Step(*simulate.Step) error { return nil }

// Moment keeps one moment per minute.
func (m *morning) Moment(moment *simulate.Moment) {
	if !moment.At.Before(m.from) && moment.At.Before(m.to) && moment.At.Second() == 0 {
		kept := *moment
		kept.Ready = append([]int32(nil), moment.Ready...)
		m.moments = append(m.moments, kept)
	}
}

// hours draws the ready replicas and the needed ones between from and to.
func (r run) hours(ctx context.Context, load *loads.Load, from, to time.Duration, all []autoscaler) (string, error) {
	m := &morning{from: load.Start.Add(from), to: load.Start.Add(to)}
	if err := r.simulate(ctx, load, all, m); err != nil {
		return "", err
	}
	most := 0.0
	for i := range m.moments {
		most = max(most, m.moments[i].Needed)
		for _, ready := range m.moments[i].Ready {
			most = max(most, float64(ready))
		}
	}
	var p picture
	const top, bottom, begin = 30.0, height - 24.0, 40.0
	line := func(n int, name string, of func(*simulate.Moment) float64) {
		p.text(begin+float64(n)*220, 18, "start", fmt.Sprintf(`<tspan fill=%q>━</tspan> %s`, colors[n], name))
		fmt.Fprintf(&p, `<path fill="none" stroke="%s" stroke-width="1.5" d="M%.0f %.1f`, colors[n], begin, bottom)
		for i := range m.moments {
			x := begin + (width-begin-10)*float64(m.moments[i].At.Sub(m.from))/float64(to-from)
			fmt.Fprintf(&p, "H%.1fV%.1f", x, bottom-(bottom-top)*of(&m.moments[i])/most)
		}
		p.WriteString(`"/>` + "\n")
	}
	line(0, "replicas that the load needs", func(m *simulate.Moment) float64 { return m.Needed })
	for i, a := range all {
		line(i+1, "ready: "+a.name, func(m *simulate.Moment) float64 { return float64(m.Ready[i]) })
	}
	for at := m.from.Truncate(time.Hour); at.Before(m.to); at = at.Add(time.Hour) {
		p.text(begin+(width-begin-10)*float64(at.Sub(m.from))/float64(to-from), height-8, "middle", at.Format("15:04"))
	}
	p.text(begin-6, top+4, "end", fmt.Sprintf("%.0f", most))
	p.text(begin-6, bottom, "end", "0")
	return p.svg(), nil
}
