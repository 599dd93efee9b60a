package report

import (
	"fmt"
	"io"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/verdict"
	"example.com/platform/autoscale-operator/replay/simulate"
)

// verdictWriter ignores everything but the summaries.
type verdictWriter struct {
	w    io.Writer
	opts *Options
}

// NewVerdict returns a Writer that prints only the verdict.
func NewVerdict(w io.Writer, s *Options) Writer { return &verdictWriter{w: w, opts: s} }

// Moment implements Writer.
func (*verdictWriter) Moment(*simulate.Moment) {}

// Step implements Writer.
func (*verdictWriter) Step(*simulate.Step) error { return nil }

// Close prints the verdict.
func (v *verdictWriter) Close(summaries []simulate.Summary) error {
	_, err := fmt.Fprintln(v.w, headline(v.opts, summaries))
	return err
}

// headline sums up a replay in one sentence. Its subject is the first autoscaler, with its forecast if that
// was replayed too.
func headline(opts *Options, summaries []simulate.Summary) string {
	ours, hasLoad := &summaries[opts.WithForecast], len(opts.Metrics) > 0
	sentence := opts.Autoscalers[opts.WithForecast] + " "
	switch {
	case len(summaries) == 2:
		other := 1 - opts.WithForecast
		sentence += compare(ours, &summaries[other], opts.Autoscalers[other], hasLoad)
	case len(summaries) > 2 && hasLoad:
		// The figures of several alternatives do not fit in a sentence. The summary has them.
		sentence += describeAlone(ours, hasLoad) + ", so it " + rateAll(opts, summaries)
	default:
		sentence += describeAlone(ours, hasLoad)
	}
	if ours.Unknown > 0 {
		sentence += "; the load was unknown for " + share(ours.Unknown, ours.Played)
	}
	return sentence + "."
}

// compare rates one autoscaler against another, and gives the figures of both.
func compare(ours, theirs *simulate.Summary, theirName string, hasLoad bool) string {
	cost := verdict.Cost(ours.ReplicaHours(), theirs.ReplicaHours())
	if !hasLoad {
		// Without a load, fewer replicas are not known to be better.
		return fmt.Sprintf("used %s compared with %s", cost, theirName)
	}
	return fmt.Sprintf("%s %s (%s, %s)", verdict.Rating(ours, theirs), theirName, cost, verdict.Shortages(ours.Under, theirs.Under))
}

// rateAll names the alternatives with the same rating together.
func rateAll(opts *Options, summaries []simulate.Summary) string {
	var ratings human.Groups
	for i, name := range opts.Autoscalers {
		if i != opts.WithForecast {
			ratings.Add(verdict.Rating(&summaries[opts.WithForecast], &summaries[i]), name)
		}
	}
	var clauses []string
	for _, rating := range ratings.Texts {
		clauses = append(clauses, rating+" "+human.List(ratings.Names[rating], " and "))
	}
	return human.List(clauses, ", and ")
}

func describeAlone(s *simulate.Summary, hasLoad bool) string {
	text := fmt.Sprintf("used %.1f replica-hours in %s", s.ReplicaHours(), human.Duration(s.Played))
	if hasLoad && s.Unknown < s.Played {
		text += " and was " + verdict.Shortage(s.Under)
	}
	return text
}
