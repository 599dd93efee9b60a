package advice

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/advice/result"
	"example.com/platform/autoscale-operator/replay/tune"
)

func TestOutcomeOf(t *testing.T) {
	t.Parallel()
	short := func(minutes float64) result.Figures {
		return result.Figures{ReplicaHours: 100, ShortMinutes: minutes, ShortMinutesPerDay: minutes}
	}
	unconfirmed := func(minutes float64) *result.Option {
		return &result.Option{Outcome: result.Unconfirmed, Test: short(minutes)}
	}
	for name, tc := range map[string]struct {
		today  float64
		others *result.Option
		want   string
	}{
		"says that neither settings meet the budget":  {163, unconfirmed(139), "^Neither .* within --max-shortage on the later days"},
		"says that only today's settings miss it":     {163, unconfirmed(1), "^Your settings exceed --max-shortage"},
		"says that unbeaten settings miss it":         {163, nil, "^No other .* yours exceed --max-shortage, with 163.0 minutes"},
		"advises keeping settings that are within it": {1, unconfirmed(139), "^Keep your settings"},
	} {
		t.Run(name, func(t *testing.T) {
			r := &result.Replay{Current: result.Option{Test: short(tc.today)}, Recommended: tc.others}
			_, reason := outcomeOf(&result.Workload{Replay: r}, tune.Keep, new(2*time.Minute))
			assert.Regexp(t, tc.want, reason)
		})
	}
	t.Run("does not praise settings that are often short", func(t *testing.T) {
		_, reason := outcomeOf(&result.Workload{Replay: &result.Replay{Current: result.Option{Test: short(69)}}}, tune.Keep, nil)
		assert.Contains(t, reason, "short of capacity for 69 minutes a day")
	})
}

func TestCompare(t *testing.T) {
	t.Parallel()
	short := func(minutes float64) *result.Figures {
		return &result.Figures{ReplicaHours: 100, ShortMinutes: minutes, ShortMinutesPerDay: minutes}
	}
	for want, minutes := range map[string][2]float64{
		"still without any shortage":                        {0, 0},
		"with 2s of shortage a day instead of 0s":           {0.03, 0},
		"still with 1m30s of shortage a day":                {1.5, 1.5},
		"with 1.5 minutes of shortage a day instead of 2.0": {1.5, 2},
	} {
		assert.Contains(t, result.Compare(short(minutes[0]), short(minutes[1])), want)
	}
}

func TestActions(t *testing.T) {
	t.Parallel()
	atMinimum := []result.Finding{{Kind: result.AtMinimum, Summary: "test it"}}
	fleet := result.Fleet{Workloads: []result.Workload{
		{Findings: atMinimum, LowerMinimum: &result.LowerMinimum{From: 8, To: 4, SavedCores: 4, Bets: []result.Bet{{}}}},
		{Findings: atMinimum, Outcome: result.Mismatch, Reason: "8.0 replicas ran. Pass --from."},
		{Replay: &result.Replay{Capacity: "cpu=100%", Current: result.Option{Test: result.Figures{ShortMinutesPerDay: 9}}}},
		{Findings: []result.Finding{{Kind: result.Saturated, Summary: "check it"}}, Outcome: result.Skipped},
		{Proposal: &result.Proposal{SavedCores: 9}},
	}}
	t.Run("put problems first, and claim no saving that needs a load test", func(t *testing.T) {
		assert.Equal(t, []result.Action{
			{Workload: 3, Topic: "Saturated", Text: "check it"},
			{Workload: 2, Topic: "Short", Text: "short of capacity for 9 minutes a day in a replay that assumes a pod can handle cpu=100%"},
			{Workload: 1, Topic: "Mismatch", Text: "cannot tell: 8.0 replicas ran", More: 1},
			{Workload: 0, Topic: "AtMinimum", Text: "test it"},
		}, fleet.Actions())
	})
	t.Run("are summed up with every autoscaler counted once", func(t *testing.T) {
		assert.Equal(t, "Needs attention: 2 of 5 autoscalers. Cannot tell: 1. At the minimum: 1. No problem found: 1.", fleet.Summary()[0])
		assert.Contains(t, fleet.Summary()[2], "Proposals: 2 autoscalers")
	})
}
