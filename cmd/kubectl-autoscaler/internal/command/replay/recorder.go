package replay

import (
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/cli"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/command/replay/report"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/replay/simulate"
)

// recorder accumulates summaries, shows the progress, and forwards steps to the report.
type recorder struct {
	report.Writer
	summaries []simulate.Summary
	load      *history.Load
	// progress is nil if there is no terminal for it.
	progress *cli.Progress
	steps    int
}

func (o *options) newRecorder(to report.Writer, autoscalers int, load *history.Load) *recorder {
	r := &recorder{Writer: to, summaries: make([]simulate.Summary, autoscalers), load: load}
	if isStreamed := o.output == "csv" || o.output == "json"; !isStreamed || !cli.IsTerminal(o.streams.Out) {
		r.progress = cli.NewProgress(o.streams.Err)
	}
	return r
}

// Step implements simulate.Recorder.
func (r *recorder) Step(s *simulate.Step) error {
	const stepsPerUpdate = 4096
	r.steps++
	if r.progress != nil && r.steps%stepsPerUpdate == 0 {
		percent := int(100 * max(0, min(r.load.FractionRead(s.At), 1)))
		r.progress.Show(float64(percent)/100, fmt.Sprintf("%3d%%  %s", percent, s.At.UTC().Format(time.DateOnly)))
	}
	r.summaries[s.Of].Add(s)
	return r.Writer.Step(s)
}
