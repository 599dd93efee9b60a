package days

import (
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/test/env/day"
	"example.com/platform/autoscale-operator/test/env/podmodel"
)

// knownSetbacks are the kinds of worse or dearer days that are not worth a rule, in the words of the manual. The first
// match counts. None covers a false alarm.
var knownSetbacks = []struct {
	name    string
	covers  []setback
	applies func(comparison) bool
}{
	{"Caution costs pods", []setback{dearerDay, highPeak}, comparison.paysOnlyWhileBroken},
	{"New pods fail after they were Ready", []setback{moreUnserved, lateRelease}, comparison.losesOldPodsToBrokenOnes},
	{"Overload hides the demand", []setback{moreUnserved}, comparison.isSaturatedUnderBoth},
	{"The need fills the room", []setback{lateRelease}, comparison.needFillsRoom},
	{"The counts differ by chance", []setback{lateRelease, dearerDay, dearerRollout}, comparison.isOneReplicaApart},
	{"Caution costs pods", []setback{lateRelease, dearerDay, dearerRollout}, comparison.scalesDownLater},
	{"The counts differ by chance", []setback{moreUnserved, lastPodLost}, comparison.hpaHadSparePods},
}

func TestKnownSetbacks(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/concepts/policy.md")
	require.NoError(t, err)
	for _, kind := range knownSetbacks {
		assert.Contains(t, string(page), kind.name, "the manual has to name each kind")
	}
}

// kindOf is empty for a setback of no known kind.
func (c comparison) kindOf(found setback) string {
	for _, kind := range knownSetbacks {
		if slices.Contains(kind.covers, found) && kind.applies(c) {
			return kind.name
		}
	}
	return ""
}

// timeWhen returns for how long the two sides matched.
func (c comparison) timeWhen(matches func(at time.Duration, ours, hpa day.Moment) bool) (total time.Duration) {
	for at := time.Duration(0); at < c.Length; at += time.Second {
		if matches(at, c.ours.At(at), c.hpa.At(at)) {
			total += time.Second
		}
	}
	return total
}

// recovery is the time for new pods to warm up, and for a scale-down window after that.
const recovery = hpaCPUInitialization + hpaScaleDownWindow

// isLeanAfter reports whether the count is at most one replica too high, once it has had time to recover.
func (c comparison) isLeanAfter(trouble time.Duration) bool {
	return !c.hasExcess(trouble+recovery, c.Length, 1)
}

func (c comparison) paysOnlyWhileBroken() bool {
	return c.hasBrokenRelease() && (c.repairAt == 0 || c.isLeanAfter(c.ours.Released))
}

// losesOldPodsToBrokenOnes is about a rollout that takes a broken pod for available. A higher count can then
// cost old pods, or keep failed ones in the place of new ones.
func (c comparison) losesOldPodsToBrokenOnes() bool {
	minReady := time.Duration(c.Strategy.MinReadySeconds) * time.Second
	looksAvailable := c.release.Stagger > 0 || c.release.After > minReady || c.release.Fault == podmodel.CrashWithoutProbe && minReady == 0
	return looksAvailable && c.timeWhen(func(_ time.Duration, ours, hpa day.Moment) bool { return ours.Count > hpa.Count }) > 0
}

// isSaturatedUnderBoth is about metrics that cannot rise above the pods' limits, so both climb in rounds.
func (c comparison) isSaturatedUnderBoth() bool {
	isCapped := slices.Contains([]string{day.CPU(0).Name, day.Served.Name}, c.Metrics[0].Name)
	return isCapped && c.ours.Unserved < 2*c.hpa.Unserved
}

func (c comparison) needFillsRoom() bool {
	return slices.ContainsFunc(c.ours.Timeline, func(m day.Moment) bool {
		return m.Old > 0 && c.lacksRoom(m) && c.need(m) >= c.room && c.need(m) > c.Replicas
	})
}

// isOneReplicaApart allows for two minutes in which one side has taken a step and the other has not.
func (c comparison) isOneReplicaApart() bool {
	return c.timeWhen(func(at time.Duration, ours, hpa day.Moment) bool {
		return ours.Count != hpa.Count && (ours.Count > min(hpa.Count, c.recentNeed(at))+1 || ours.Count < hpa.Count-1)
	}) <= 2*time.Minute
}

// scalesDownLater is about a count that is kept, but not raised, through a rollout or a mishap.
func (c comparison) scalesDownLater() bool {
	kept := c.timeWhen(func(_ time.Duration, ours, hpa day.Moment) bool { return ours.Count > max(hpa.Count, c.need(ours)) })
	lastStep := max(c.ours.StepsDone, c.hpa.Released)
	return kept > time.Minute && c.ours.Peak() <= max(c.hpa.Peak(), c.peakNeed(c.ours.Timeline)) && c.isLeanAfter(lastStep)
}

// hpaHadSparePods reports whether a step met our service at its need, and the HPA's above it.
func (c comparison) hpaHadSparePods() bool {
	return slices.ContainsFunc(c.agenda, func(a appointment) bool {
		ours, hpa := c.ours.At(a.at), c.hpa.At(a.at)
		isEnough := float64(ours.Count)*c.perPod*(1+hpaTolerance) >= ours.Load
		return isEnough && hpa.Count > ours.Count && slices.ContainsFunc(c.ours.Between(a.at, a.at+time.Minute), c.isNearLimit)
	})
}
