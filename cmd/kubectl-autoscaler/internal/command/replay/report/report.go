// Package report writes the results of a simulation as tables, data or charts. The memory of each writer is
// bounded, however many steps there are.
package report

import (
	"strings"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/simulate"
)

// Metric is a metric's name and capacity.
type Metric struct {
	Name string
	simulate.Capacity
}

// Options describe the simulation to a Writer.
type Options struct {
	Title string
	// Autoscalers describe the compared autoscalers to people, and Keys identify them in CSV and JSON.
	Autoscalers, Keys []string
	// WithForecast is the index of the autoscaler that is the first one plus a forecast, or 0 if there is none.
	WithForecast int
	// Metrics belong to the first autoscaler.
	Metrics []Metric
	// Interval is the shortest time between two steps, or values of the load.
	Interval time.Duration
	// Missing marks missing replicas in a text chart.
	Missing string
}

func (s *Options) isComparison() bool { return len(s.Autoscalers) > 1 }

// Writer writes one form of a report.
type Writer interface {
	simulate.Recorder // must not retain its arguments
	// Close ends the report with the summaries, one for each autoscaler.
	Close(summaries []simulate.Summary) error
}

func timestamp(t time.Time) string { return t.UTC().Format(time.RFC3339Nano) }

// formatLoad prints a metric's value, and the reason if it is invalid.
func formatLoad(step *simulate.Step, i int) string {
	l := &step.Load[i]
	text := "-"
	if !l.Absent {
		text = human.Number(l.Value)
	}
	if l.Arrivals != 0 {
		text += "+" + human.Number(l.Arrivals) + "/s"
	}
	if i < len(step.Invalid) && step.Invalid[i] != "" {
		text += " (" + step.Invalid[i] + ")"
	}
	return text
}

func formatLoads(step *simulate.Step) string {
	texts := make([]string, len(step.Load))
	for i := range texts {
		texts[i] = formatLoad(step, i)
	}
	return strings.Join(texts, ", ")
}
