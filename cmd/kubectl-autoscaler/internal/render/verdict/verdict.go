// Package verdict compares one autoscaler, or one choice of settings, with another by cost and by shortage, and puts the
// result into words. The sentences of replay, of recommend and of its page are all made from these parts.
package verdict

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/replay/simulate"
)

const sameCost = "the same replica-hours"

// Cost compares two amounts of replica-hours, as in "12% fewer replica-hours".
func Cost(ours, theirs float64) string {
	const tooSmall = 0.0001
	switch difference := ours - theirs; {
	case math.Abs(difference) <= tooSmall*theirs:
		return sameCost
	case theirs == 0:
		return fmt.Sprintf("%.1f replica-hours instead of none", ours)
	case difference > 0:
		return human.Percent(100*difference/theirs) + " more replica-hours"
	default:
		return human.Percent(-100*difference/theirs) + " fewer replica-hours"
	}
}

// CostThan is Cost for a sentence that goes on with the name of the other side.
func CostThan(ours, theirs float64) string {
	if cost := Cost(ours, theirs); cost != sameCost {
		return cost + " than"
	}
	return "as many replica-hours as"
}

// Shortage describes the time with fewer ready replicas than the load needed.
func Shortage(d time.Duration) string {
	if d == 0 {
		return "never short of capacity"
	}
	return "short of capacity for " + human.Duration(d)
}

// Shortages compares the shortages of two replays of the same load.
func Shortages(ours, theirs time.Duration) string {
	switch {
	case compareShortage(ours, theirs) != 0:
		return fmt.Sprintf("short of capacity for %s instead of %s", human.Duration(ours), human.Duration(theirs))
	case ours == 0:
		return "neither short of capacity"
	}
	return "both " + Shortage(ours)
}

// DailyShortages compares two shortages in minutes a day. It resorts to seconds if they would look the same.
func DailyShortages(ours, theirs float64) string {
	exact := func(minutes float64) string { return human.Duration(time.Duration(minutes * float64(time.Minute))) }
	switch after, before := fmt.Sprintf("%.1f", ours), fmt.Sprintf("%.1f", theirs); {
	case ours+theirs == 0:
		return "still without any shortage"
	case after != before:
		return fmt.Sprintf("with %s minutes of shortage a day instead of %s", after, before)
	case exact(ours) != exact(theirs):
		return fmt.Sprintf("with %s of shortage a day instead of %s", exact(ours), exact(theirs))
	}
	return "still with " + exact(theirs) + " of shortage a day"
}

// Rating weighs the cost against the shortage, as in "was cheaper but riskier than".
func Rating(ours, theirs *simulate.Summary) string {
	switch cost, risk := compareCost(ours.ReplicaSeconds, theirs.ReplicaSeconds), compareShortage(ours.Under, theirs.Under); {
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

// compareCost ignores a difference that makes neither side the better one.
func compareCost(ours, theirs float64) int {
	const negligible = 0.005
	if math.Abs(ours-theirs) <= negligible*theirs {
		return 0
	}
	return cmp.Compare(ours, theirs)
}

// compareShortage ignores a difference that would not show in the text.
func compareShortage(ours, theirs time.Duration) int {
	if human.Duration(ours) == human.Duration(theirs) {
		return 0
	}
	return cmp.Compare(ours, theirs)
}

// Change returns the relative change from one amount to another, as in "+12%".
func Change(from, to float64) string { return fmt.Sprintf("%+.0f%%", 100*(to/from-1)) }
