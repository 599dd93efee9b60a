package result

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
)

// NotableShortMinutes is the shortage per day from which today's settings are not simply to be kept.
const NotableShortMinutes = 5

// Action is the most urgent thing to do about a workload.
type Action struct {
	// Workload is an index of Fleet.Workloads.
	Workload int
	// Topic is the kind of a finding, an outcome or "Short".
	Topic string
	Text  string
	// More is the number of the workload's other topics.
	More int
	// SavedCores is 0 if the action saves nothing, or if the request is not known.
	SavedCores float64
}

const topicShort = "Short"

// topics puts what endangers a service before what only costs money.
var topics = []string{
	string(Saturated), string(TargetOutOfReach), string(Throttled), string(AtMaximum), string(OverBudget), topicShort,
	string(AboveRequest), string(Failed), string(HeldByMemory), string(Change),
	string(Mismatch), string(Skipped), string(TooLittleHistory), string(AtMinimum),
}

// isInconclusive reports whether an autoscaler could not be judged, although nothing failed.
func (o Outcome) isInconclusive() bool { return o == Mismatch || o == Skipped || o == TooLittleHistory }

func byUrgency(a, b Action) int {
	return cmp.Or(slices.Index(topics, a.Topic)-slices.Index(topics, b.Topic), cmp.Compare(b.SavedCores, a.SavedCores))
}

// Actions has an entry for each workload with a finding, a shortage, a change or no verdict, the worst first.
func (f *Fleet) Actions() []Action {
	var all []Action
	for i := range f.Workloads {
		if own := f.Workloads[i].actions(); len(own) > 0 {
			first := slices.MinFunc(own, byUrgency)
			first.Workload, first.More = i, len(own)-1
			all = append(all, first)
		}
	}
	slices.SortStableFunc(all, byUrgency)
	return all
}

func (w *Workload) actions() (all []Action) {
	for _, f := range w.Findings {
		a := Action{Topic: string(f.Kind), Text: f.Summary}
		if l := w.LowerMinimum; l != nil && len(l.Bets) == 0 && f.Kind == AtMinimum {
			a.Text, a.SavedCores = fmt.Sprintf("minimum %d -> %d", l.From, l.To), l.SavedCores
			if !l.IsAllowed {
				a.Text += ", with --lowest-minimum"
			}
		}
		all = append(all, a)
	}
	hasProblem := slices.ContainsFunc(w.Findings, func(f Finding) bool { return f.Kind != AtMinimum })
	switch {
	case w.Outcome == Failed:
		all = append(all, Action{Topic: string(Failed), Text: w.Reason})
	case w.Outcome.isInconclusive() && !hasProblem:
		cause, _, _ := strings.Cut(w.Reason, ". ")
		cause, _, _ = strings.Cut(cause, "; ")
		all = append(all, Action{Topic: string(w.Outcome), Text: "cannot tell: " + strings.TrimSuffix(cause, ".")})
	case w.Replay != nil:
		all = append(all, w.replayActions()...)
	}
	return all
}

func (w *Workload) replayActions() (all []Action) {
	r := w.Replay
	change := func(prefix string, o *Option) Action {
		return Action{Topic: string(Change), Text: prefix + strings.Join(o.Changes, ", "), SavedCores: r.Current.Test.Cores - o.Test.Cores}
	}
	switch {
	case w.Outcome == Change:
		all = append(all, change("", r.Recommended))
	case w.Outcome == OverBudget:
		all = append(all, Action{Topic: string(OverBudget), Text: "raise --max-shortage, the maximum or the CPU limit"})
	case r.Current.Test.ShortMinutesPerDay >= NotableShortMinutes:
		all = append(all, Action{Topic: topicShort, Text: r.DescribeShortage()})
	}
	if o := r.AutoScaler; o != nil && o.Outcome == Change && w.Outcome != Change {
		all = append(all, change("as an AutoScaler: ", o))
	}
	return all
}

// Summary returns three lines: a count of all autoscalers, what is safe to apply, and what needs a load test.
func (f *Fleet) Summary() []string {
	return []string{f.describeCounts(), "Safe to apply: " + f.describeChanges() + f.describeWrittenMinimums() + ".", "Proposals: " + f.describeProposals() + "."}
}

// describeCounts counts each autoscaler once, by the topic of its row.
func (f *Fleet) describeCounts() string {
	var urgent, inconclusive, atMinimum int
	actions := f.Actions()
	for _, a := range actions {
		switch {
		case Outcome(a.Topic).isInconclusive():
			inconclusive++
		case a.Topic == string(AtMinimum):
			atMinimum++
		default:
			urgent++
		}
	}
	return fmt.Sprintf("Needs attention: %d of %s. Cannot tell: %d. At the minimum: %d. No problem found: %d.",
		urgent, human.Count(len(f.Workloads), "autoscaler"), inconclusive, atMinimum, len(f.Workloads)-len(actions))
}

func (f *Fleet) describeChanges() string {
	t := f.Confirmed().Total
	if t.Changed == 0 {
		return "nothing"
	}
	before, after, unit := Sizes(t.Current, t.Recommended)
	verb, part := "saving", before-after
	if part < 0 {
		verb, part = "adding", -part
	}
	return fmt.Sprintf("%s, %s %.1f %s (%.0f%%)", human.Count(t.Changed, "change"), verb, part, unit, 100*part/cmp.Or(before, 1))
}

func (f *Fleet) describeWrittenMinimums() string {
	var count int
	for i := range f.Workloads {
		if l := f.Workloads[i].LowerMinimum; l != nil && l.Manifest != "" {
			count++
		}
	}
	if count == 0 {
		return ""
	}
	return ", apart from " + human.Count(count, "lower minimum") + " that --lowest-minimum allows"
}

func (f *Fleet) describeProposals() string {
	var count int
	for i := range f.Workloads {
		if f.Workloads[i].NeedsLoadTest() {
			count++
		}
	}
	if count == 0 {
		return "none"
	}
	return human.Count(count, "autoscaler") + " might run with fewer replicas, but that needs a load test first"
}

// NeedsLoadTest reports whether cheaper settings are proposed that ask more of the pods than they have shown.
func (w *Workload) NeedsLoadTest() bool {
	return w.Proposal != nil || w.LowerMinimum != nil && len(w.LowerMinimum.Bets) > 0
}
