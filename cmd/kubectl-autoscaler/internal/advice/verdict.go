package advice

import (
	"fmt"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/verdict"
	"example.com/platform/autoscale-operator/replay/tune"
)

// outcomeOf returns the outcome for the existing autoscaler, and the sentences that explain it.
func outcomeOf(w *result.Workload, found tune.Verdict, maxShortage *time.Duration) (outcome result.Outcome, reason string) {
	r := w.Replay
	today := &r.Current.Test
	switch o := r.Recommended; {
	case o != nil && o.Outcome == result.Change:
		outcome, reason = result.Change, "The suggested settings need "+result.Compare(&o.Test, today)+"."
		if o.Week.ReplicaHours != o.Test.ReplicaHours {
			reason += " Over a whole week, they need " + verdict.CostThan(o.Week.ReplicaHours, r.Current.Week.ReplicaHours) + " today's."
		}
	case o != nil:
		outcome, reason = result.Unconfirmed, explainUnconfirmed(&o.Test, today, maxShortage)
	case found == tune.OverBudget:
		outcome, reason = result.OverBudget, "No settings are known to stay within --max-shortage. Raise it, the maximum number of replicas, or the CPU limit. If the pods cannot reach the target, lower that or raise the minimum."
	case exceeds(today, maxShortage):
		outcome, reason = result.Keep, fmt.Sprintf("No other settings were clearly better on the earlier days, but on the later days yours exceed --max-shortage, with %.1f minutes of shortage a day.", today.ShortMinutesPerDay)
	case maxShortage == nil && today.ShortMinutesPerDay >= result.NotableShortMinutes:
		outcome, reason = result.Keep, fmt.Sprintf("No cheaper settings are safe, and yours are %s. If a pod can handle more, pass --capacity. Otherwise, pass --max-shortage to find settings with less shortage.", r.DescribeShortage())
	case w.Proposal != nil:
		outcome, reason = result.Keep, "Keep your settings for now. Cheaper ones need more capacity than the pods have shown."
	case len(w.Findings) > 0:
		outcome, reason = result.Keep, "Tuning this autoscaler brings no clear gain, but see its findings."
	default:
		outcome, reason = result.Keep, "Keep your settings. Tuning this autoscaler brings no clear gain."
	}
	if o := r.AutoScaler; o != nil && o.Outcome == result.Change {
		reason += " An AutoScaler in its place would need " + result.Compare(&o.Test, today) + "."
	}
	return outcome, reason
}

// explainUnconfirmed does not advise keeping settings that miss the requested budget.
func explainUnconfirmed(chosen, today *result.Figures, maxShortage *time.Duration) string {
	comparison := "were better on the earlier days, but on the later days they needed " + result.Compare(chosen, today) + "."
	if chosen.ReplicaHours < today.ReplicaHours && chosen.ShortMinutes <= today.ShortMinutes && !exceeds(chosen, maxShortage) {
		comparison = "were better on the earlier days, but on the later days they came too close to a shortage."
	}
	switch {
	case !exceeds(today, maxShortage):
		return "Keep your settings. Others " + comparison
	case exceeds(chosen, maxShortage):
		return "Neither your settings nor the best others stay within --max-shortage on the later days. The others " + comparison
	}
	return "Your settings exceed --max-shortage on the later days. Others " + comparison
}

// exceeds reports whether figures are over --max-shortage, which may be nil.
func exceeds(f *result.Figures, maxShortage *time.Duration) bool {
	return maxShortage != nil && f.ShortMinutesPerDay > maxShortage.Minutes()
}
