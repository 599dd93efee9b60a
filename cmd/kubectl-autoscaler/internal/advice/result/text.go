package result

import (
	"fmt"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/verdict"
)

// Compare completes the sentence "These settings need ...".
func Compare(chosen, today *Figures) string {
	return verdict.CostThan(chosen.ReplicaHours, today.ReplicaHours) + " today's, " + verdict.DailyShortages(chosen.ShortMinutesPerDay, today.ShortMinutesPerDay)
}

// DescribeShortage completes the sentence "Today's settings are ...".
func (r *Replay) DescribeShortage() string {
	return fmt.Sprintf("short of capacity for %.0f minutes a day in a replay that assumes a pod can handle %s", r.Current.Test.ShortMinutesPerDay, r.Capacity)
}

// Proposal describes the lower minimum that goes with a finding, or returns "".
func (f WorkloadFinding) Proposal() string {
	if f.Kind != AtMinimum || f.Workload.LowerMinimum == nil {
		return ""
	}
	return f.Workload.LowerMinimum.Describe()
}

// Describe explains a proposal, and how to get its manifest.
func (l *LowerMinimum) Describe() string {
	text := fmt.Sprintf("A minimum of %d instead of %d would save %s.", l.To, l.From, describeSaving(l.SavedReplicas, l.SavedCores))
	if len(l.Bets) > 0 {
		text = "Proposal: " + text + describeBets(l.Bets) + " With -o yaml, this minimum is written only if you pass the result of a load test as --capacity, for this autoscaler alone."
	}
	if !l.IsAllowed {
		text += fmt.Sprintf(" The current minimum may be meant for an event that the history does not show, such as a failover. A lower one therefore needs --lowest-minimum %d.", l.To)
	} else if l.Manifest != "" {
		text += " As --lowest-minimum allows, -o yaml writes it."
	}
	return text
}

// Describe explains a proposal, and how to confirm it.
func (p *Proposal) Describe() string {
	return fmt.Sprintf("Proposal: %s would save %s.%s If a load test confirms that they can, run recommend for this autoscaler alone with --capacity %s.",
		strings.Join(p.Changes, ", "), describeSaving(p.SavedReplicas, p.SavedCores), describeBets(p.Bets), strings.Join(p.Capacities, " --capacity "))
}

func describeSaving(replicas, cores float64) string {
	text := fmt.Sprintf("%.1f replicas", replicas)
	if cores > 0 {
		text += " (" + human.Cores(cores) + ")"
	}
	return text
}

// describeBets returns a sentence for each bet, with a space before it.
func describeBets(bets []Bet) string {
	var text strings.Builder
	for _, b := range bets {
		fmt.Fprintf(&text, " The pods must be able to work at %s (metric %s), and the most that they have shown is %s.", b.Needed, b.Metric, b.Seen)
	}
	return text.String()
}

// DescribeWeek sums up the saving over a whole week, or returns "" if the later days are that week.
func (t *Total) DescribeWeek() string {
	today, suggested := t.Week.Current, t.Week.Recommended
	if today == suggested || today == t.Current && suggested == t.Recommended {
		return ""
	}
	return "Over the last seven days, which include some that they were chosen on, the suggested settings change the " + describeChange(today, suggested) + "."
}

// DescribeUnconfirmed sums up the settings that Confirmed leaves out for the existing autoscalers, or returns "" if
// there are none.
func (f *Fleet) DescribeUnconfirmed() string {
	var count int
	for _, w := range f.Workloads {
		if w.Replay != nil && isUnconfirmed(w.Replay.Recommended) {
			count++
		}
	}
	if count == 0 {
		return ""
	}
	t := TotalOf(f.Workloads)
	return fmt.Sprintf("Not included: unconfirmed settings for %s, which did not hold up on the later days and are not advised. Counting them too, as -o json does, would change the %s.",
		human.Count(count, "autoscaler"), describeChange(t.Current, t.Recommended))
}

func describeChange(today, suggested Sum) string {
	before, after, unit := Sizes(today, suggested)
	return strings.Replace(unit, "cores", "requested cores", 1) + " by " + verdict.Change(before, after)
}
