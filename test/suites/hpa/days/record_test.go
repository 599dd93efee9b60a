package days

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"example.com/platform/autoscale-operator/test/env/day"
)

// A day is behind its record if it exceeds one of these margins, or newly loses its last serving pod.
const (
	unservedMargin = 0.2 // in percent of the day's load
	podTimeFactor  = 1.1
	releaseMargin  = 2 * time.Minute
)

// Goroutines interleave freely, so two runs of a day can differ.
const (
	// recordedRuns is the number of runs of which the record has each column's worst.
	recordedRuns = 5
	// reruns is how often a day that is behind is run again.
	reruns = 2
)

// score is how a drawn day went under the operator.
type score struct {
	unservedPercent, podSeconds float64
	// released is 0 if nobody waits for a release, and the day's length if it did not finish.
	released    time.Duration
	lostLastPod bool
}

func (d *drawnDay) score(r *day.Result) score {
	s := score{unservedPercent: 100 * r.Unserved / r.Load, podSeconds: r.PodSeconds, lostLastPod: r.FewestServing() == 0}
	if d.isReleaseWanted() {
		s.released = min(r.Released, d.Length)
	}
	return s
}

func (d *drawnDay) playAndScore(t *testing.T) score {
	t.Helper()
	return d.score(play(t, d.Day, day.MetricsAPI))
}

func worstOf(a, b score) score {
	return score{
		unservedPercent: max(a.unservedPercent, b.unservedPercent),
		podSeconds:      max(a.podSeconds, b.podSeconds),
		released:        max(a.released, b.released),
		lostLastPod:     a.lostLastPod || b.lostLastPod,
	}
}

// behind describes each column in which the score is clearly worse than the recorded one.
func (s score) behind(recorded score) (found []string) {
	if s.unservedPercent > recorded.unservedPercent+unservedMargin {
		found = append(found, fmt.Sprintf("%.2f %% of the load unserved instead of %.2f %%", s.unservedPercent, recorded.unservedPercent))
	}
	if s.podSeconds > podTimeFactor*recorded.podSeconds {
		found = append(found, fmt.Sprintf("%.0f pod-seconds instead of %.0f", s.podSeconds, recorded.podSeconds))
	}
	if s.released > recorded.released+releaseMargin {
		found = append(found, fmt.Sprintf("a rollout until %s instead of %s", s.released.Round(time.Second), recorded.released))
	}
	if s.lostLastPod && !recorded.lostLastPod {
		found = append(found, string(lastPodLost))
	}
	return found
}

// staysBehind is like behind, but finds nothing unless every rerun is behind too.
func (s score) staysBehind(recorded score, rerun func() score) []string {
	found := s.behind(recorded)
	if len(found) == 0 {
		return nil
	}
	for range reruns {
		if len(rerun().behind(recorded)) == 0 {
			return nil
		}
	}
	return found
}

func TestStaysBehind(t *testing.T) {
	recorded := score{1, 1000, 10 * time.Minute, false}
	behind := score{1.21, 1101, 12*time.Minute + time.Second, true}
	for name, c := range map[string]struct {
		runs []score
		want []string
	}{
		"runs a day within the margins once": {runs: []score{{1.19, 1099, 12 * time.Minute, false}}},
		"accepts a better day":               {runs: []score{{0, 500, time.Minute, false}}},
		"accepts a good third run":           {runs: []score{behind, behind, recorded}},
		"names each column after three bad runs": {runs: []score{behind, behind, behind}, want: []string{
			"1.21 % of the load unserved instead of 1.00 %", "1101 pod-seconds instead of 1000",
			"a rollout until 12m1s instead of 10m0s", "no serving pod",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			played := 0
			next := func() score {
				played++
				return c.runs[played-1]
			}
			assert.Equal(t, c.want, next().staysBehind(recorded, next))
			assert.Len(t, c.runs, played)
		})
	}
}
