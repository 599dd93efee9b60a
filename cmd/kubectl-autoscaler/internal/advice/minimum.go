package advice

import (
	"cmp"
	"context"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/replay/tune"
)

// fewestReplicas lets a service survive the loss of a pod.
const fewestReplicas = 2

// lowestMinimum returns the lowest minimum that may be proposed. Today's can be for what the history does not show,
// such as a failover or a monthly peak, so it is at most halved.
func (an *analysis) lowestMinimum() int32 {
	today := an.autoscaler.effective.Spec.MinReplicas
	lowest := max(fewestReplicas, (today+1)/2, an.LowestMinimum)
	for lowest < today && !an.pods.allowsEviction(lowest) {
		lowest++
	}
	return lowest
}

// postponeMinimum says why an autoscaler with a short history gets no lower minimum.
func (an *analysis) postponeMinimum() {
	if finding := an.finding(result.AtMinimum); finding != nil && an.lowestMinimum() < an.autoscaler.effective.Spec.MinReplicas {
		finding.Message += " A lower minimum is proposed only with a whole week of history, because other days may be busier."
	}
}

// proposeMinimum adds a lower minimum to the advised settings of an autoscaler that sits at its minimum.
func (an *analysis) proposeMinimum(ctx context.Context, tuner *tune.Tuner, found *tune.Result, advised *tune.Outcome) error {
	finding, today := an.finding(result.AtMinimum), &found.Today
	if finding == nil || advised.Settings.MinReplicas > today.Settings.MinReplicas || an.lowestMinimum() >= today.Settings.MinReplicas {
		return nil
	}
	if problem := cmp.Or(an.pods.problem, an.pods.budgetProblem); problem != "" {
		finding.Message += " No lower minimum is proposed, because a PodDisruptionBudget may need the current one: " + asSentence(problem)
		return nil
	}
	lower, err := tuner.LowerMinimum(ctx, advised.Settings, an.lowestMinimum())
	if err != nil {
		return err
	}
	if lower == nil {
		finding.Message += " A lower minimum would save nothing, or leave too few spare pods for a rollout at the peak of the load."
		return nil
	}
	saved := advised.Week.MeanReplicas() - lower.Week.MeanReplicas()
	proposal := &result.LowerMinimum{
		From: today.Settings.MinReplicas, To: lower.Settings.MinReplicas, SavedReplicas: saved, SavedCores: saved * an.pods.cores(),
		Changes:   changes(an.settings(today.Settings, today.Settings), an.settings(today.Settings, lower.Settings)),
		Bets:      an.betsOf(found, lower),
		IsAllowed: an.LowestMinimum != 0,
	}
	if an.result.LowerMinimum = proposal; !proposal.IsAllowed || len(proposal.Bets) > 0 {
		return nil
	}
	if proposal.Manifest, err = an.ownManifest(today.Settings, lower.Settings); err != nil {
		return err
	}
	proposal.Excerpt, err = an.excerpt(today.Settings, lower.Settings)
	return err
}
