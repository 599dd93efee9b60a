package advice

import (
	"context"
	"math"
	"slices"
	"strconv"
	"strings"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/history"
	"example.com/platform/autoscale-operator/replay/tune"
)

// minProposedSaving is the share of the replica-hours that is worth a load test.
const minProposedSaving = 0.02

// propose adds the settings that would be advised if the pods had proven their presumed capacity. It runs the very
// search that the proposal's flags would, so passing them gives the same settings.
func (an *analysis) propose(ctx context.Context, found *tune.Result, advised *tune.Outcome) error {
	tested, proposal := an.workload, &result.Proposal{}
	tested.Metrics = slices.Clone(tested.Metrics)
	for i, m := range an.metrics {
		a := &found.Assumptions[i]
		if a.Untested == 0 {
			continue
		}
		m.given = m.asCapacity(a.Untested, len(an.metrics) > 1)
		m.capacity, m.isTested = m.given.Value, true
		tested.Metrics[i] = an.describeMetric(&m)
		proposal.Bets = append(proposal.Bets, m.bet(m.capacity, a.Seen))
		proposal.Capacities = append(proposal.Capacities, m.given.Text)
	}
	if len(proposal.Bets) == 0 {
		return nil
	}
	options := an.Search
	options.OwnKindOnly = true
	better, err := tune.Search(ctx, &tested, options)
	if err != nil {
		return err
	}
	choice, today := ownChoice(better), found.Today.Settings
	if choice.Verdict != tune.Change || choice.Later.Saving(advised.Later) < minProposedSaving {
		return nil
	}
	proposal.Changes = changes(an.settings(today, today), an.settings(today, choice.Settings))
	proposal.SavedReplicas = advised.Later.MeanReplicas() - choice.Later.MeanReplicas()
	proposal.SavedCores = proposal.SavedReplicas * an.pods.cores()
	an.result.Proposal = proposal
	return nil
}

// asCapacity returns a level of CPU as a value of --capacity.
func (m *metric) asCapacity(level float64, withName bool) *history.Capacity {
	text := m.format(level)
	if withName {
		text = m.spec.Name + "=" + text
	}
	value, _ := strconv.ParseFloat(strings.TrimSuffix(m.format(level), "%"), 64) // the text is always a number
	return &history.Capacity{Text: text, Value: value, IsPercent: m.usage.IsRelative}
}

func (m *metric) bet(needed, seen float64) result.Bet {
	return result.Bet{Metric: m.spec.Name, Needed: m.formatCPU(needed), Seen: m.formatCPU(seen)}
}

// betsOf returns what the pods must handle at the peak of a replay while the reserve is gone, if they have shown less.
func (an *analysis) betsOf(found *tune.Result, o *tune.Outcome) (bets []result.Bet) {
	for i := range an.metrics {
		m, a := &an.metrics[i], &found.Assumptions[i]
		needed := max(o.Earlier.Peak, o.Later.Peak) * a.ShortAbove / (1 - found.Reserve)
		if m.isCPU() && !m.isTested && needed > a.Seen {
			if m.usage.IsRelative {
				needed = math.Ceil(needed) // Passed as --capacity, the printed figure has to be enough.
			}
			bets = append(bets, m.bet(needed, a.Seen))
		}
	}
	return bets
}
