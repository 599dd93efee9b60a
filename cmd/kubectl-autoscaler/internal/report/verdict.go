package report

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/human"
	"example.com/platform/autoscale-operator/scaling/simulate"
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
	_, err := fmt.Fprintln(v.w, verdict(v.opts, summaries))
	return err
}

// verdict sums up a replay in one sentence. Its subject is the first autoscaler, with its forecast if that
// was replayed too.
func verdict(opts *Options, summaries []simulate.Summary) string {
	subject, ours := opts.Autoscalers[0], &summaries[opts.WithForecast]
	if opts.WithForecast > 0 {
		subject += " with a forecast"
	}
	var clauses []string
	for i, name := range opts.Autoscalers {
		if i == opts.WithForecast {
			continue
		}
		if i == 0 {
			name = "without one"
		}
		clauses = append(clauses, compare(ours, &summaries[i], name, len(opts.Metrics) > 0))
	}
	if len(clauses) == 0 {
		clauses = []string{describeAlone(ours, len(opts.Metrics) > 0)}
	}
	sentence := subject + " " + strings.Join(clauses, " and ")
	if ours.Unknown > 0 {
		sentence += "; the load was unknown for " + share(ours.Unknown, ours.Played)
	}
	return sentence + "."
}

func describeAlone(s *simulate.Summary, hasLoad bool) string {
	text := fmt.Sprintf("used %.1f replica-hours in %s", s.ReplicaHours(), human.Duration(s.Played))
	if hasLoad && s.Unknown < s.Played {
		text += " and was " + shortage(s.Under)
	}
	return text
}

// negligibleCost is the relative difference in replica-hours that makes neither autoscaler the better one.
const negligibleCost = 0.005

// compare rates one autoscaler against another by cost and shortage, and gives both figures.
func compare(ours, theirs *simulate.Summary, name string, hasLoad bool) string {
	cost := cmp.Compare(ours.ReplicaSeconds, theirs.ReplicaSeconds)
	if math.Abs(ours.ReplicaSeconds-theirs.ReplicaSeconds) <= negligibleCost*theirs.ReplicaSeconds {
		cost = 0
	}
	risk := cmp.Compare(ours.Under, theirs.Under)
	if human.Duration(ours.Under) == human.Duration(theirs.Under) {
		risk = 0
	}
	if !hasLoad {
		// Without a load, fewer replicas are not known to be better.
		return fmt.Sprintf("used %s compared with %s", compareCost(ours, theirs), name)
	}
	return fmt.Sprintf("%s %s (%s, %s)", rating(cost, risk), name, compareCost(ours, theirs), compareShortage(ours, theirs, risk))
}

// rating takes -1, 0 or 1 for a cost and a risk that are lower, the same or higher.
func rating(cost, risk int) string {
	switch {
	case cost == 0 && risk == 0:
		return "did about as well as"
	case cost <= 0 && risk <= 0:
		return "did better than"
	case cost >= 0 && risk >= 0:
		return "did worse than"
	case cost > 0:
		return "was safer but more expensive than"
	}
	return "was cheaper but riskier than"
}

func compareCost(ours, theirs *simulate.Summary) string {
	switch difference := ours.ReplicaSeconds - theirs.ReplicaSeconds; {
	case difference == 0:
		return "the same replica-hours"
	case theirs.ReplicaSeconds == 0:
		return fmt.Sprintf("%.1f replica-hours instead of none", ours.ReplicaHours())
	case difference > 0:
		return human.Percent(100*difference/theirs.ReplicaSeconds) + " more replica-hours"
	default:
		return human.Percent(-100*difference/theirs.ReplicaSeconds) + " fewer replica-hours"
	}
}

func compareShortage(ours, theirs *simulate.Summary, risk int) string {
	switch {
	case risk == 0 && ours.Under == 0:
		return "neither short of capacity"
	case risk == 0:
		return "both " + shortage(ours.Under)
	}
	return fmt.Sprintf("short of capacity for %s instead of %s", human.Duration(ours.Under), human.Duration(theirs.Under))
}
