package days

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	// enoughDays is the size from which a draw is also judged as a whole.
	enoughDays = 100
	// fullDraw is the size of make test-draw. At most worseShare of its days may be worse than under the HPA.
	// The share in a smaller draw varies more.
	fullDraw              = 2000
	worseShare            = 0.025
	worseShareOfSmallDraw = 0.05
)

// lastPodSeeds are the days of the full draw on which only the operator loses the last serving pod.
var lastPodSeeds = []uint64{
	721, // Both pods that the load requires are evicted, while the HPA still has spare ones.
}

// TestDrawnDays compares each day with its row in the record, if it has one, and the whole draw with the HPA.
func TestDrawnDays(t *testing.T) {
	recorded := readRecord(t)
	seeds := recorded.seeds()
	if list := os.Getenv("DAYS"); list != "" {
		seeds = parseSeeds(t, list)
	}
	require.NotEmpty(t, seeds, "%s has no rows; restore it from Git", recordFile)
	if *rewriteRecord {
		recorded.rewrite(t, seeds)
		return
	}

	s := &summary{worseSeeds: map[setback][]uint64{}}
	t.Cleanup(func() {
		t.Logf("\n%s", s)
		if s.healthy.days+s.broken.days >= enoughDays {
			s.check(t)
		}
	})
	for _, seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			c := comparison{drawnDay: drawDay(seed)}
			c.ours, c.hpa = playBoth(t, c.Day, fmt.Sprint("DAYS=", seed))
			s.add(seed, c)
			assert.False(t, c.hasFalseAlarm(), "the operator raised a false alarm")
			if slices.Contains(c.worse(), lastPodLost) && !slices.Contains(lastPodSeeds, seed) {
				t.Error("only the operator lost its last serving pod; if no rule is at fault, add the seed to lastPodSeeds")
			}
			if row, ok := recorded[seed]; ok {
				c.checkRecord(t, row)
			}
		})
	}
}

func (c comparison) checkRecord(t *testing.T, recorded score) {
	t.Helper()
	rerun := func() score {
		t.Log("the day is behind its record, and runs again")
		return c.playAndScore(t)
	}
	if found := c.score(c.ours).staysBehind(recorded, rerun); len(found) > 0 {
		t.Errorf("the day is behind its row in %s, with %s; if your change is worth that, run make record-days",
			recordFile, strings.Join(found, ", and "))
	}
}

func parseSeeds(t *testing.T, list string) (seeds []uint64) {
	t.Helper()
	const usage = "DAYS must be seeds and ranges of them, such as 1-500,731"
	for span := range strings.SplitSeq(list, ",") {
		from, to, _ := strings.Cut(span, "-")
		first, err := strconv.ParseUint(from, 10, 32)
		require.NoError(t, err, usage)
		last, err := strconv.ParseUint(cmp.Or(to, from), 10, 32)
		require.NoError(t, err, usage)
		require.LessOrEqual(t, first, last, usage)
		for seed := first; seed <= last; seed++ {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}

// summary has the figures of docs/reference/performance.md.
type summary struct {
	mu              sync.Mutex
	healthy, broken tally
	worseSeeds      map[setback][]uint64
}

func (s *summary) add(seed uint64, c comparison) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.hasBrokenRelease() {
		s.broken.add(c)
	} else {
		s.healthy.add(c)
	}
	for _, found := range c.worse() {
		s.worseSeeds[found] = append(s.worseSeeds[found], seed)
	}
}

// check bounds the totals by the HPA's, which a new record does not change.
func (s *summary) check(t *testing.T) {
	t.Helper()
	healthy, broken := s.healthy, s.broken
	days := healthy.days + broken.days
	allowed := worseShare
	if days < fullDraw {
		allowed = worseShareOfSmallDraw
	}
	assert.LessOrEqual(t, float64(healthy.worse+broken.worse)/float64(days), allowed, "the share of days that are worse than under the HPA")
	assert.LessOrEqual(t, healthy.unserved+broken.unserved, healthy.hpaUnserved+broken.hpaUnserved, "unserved load, compared with the HPA's")
	assert.LessOrEqual(t, healthy.podTime, 1.05*healthy.hpaPodTime, "pod time on healthy days, compared with the HPA's")
	assert.LessOrEqual(t, broken.podTime, costFactor*broken.hpaPodTime, "pod time on broken days, compared with the HPA's")
}

func (s *summary) String() string {
	var text strings.Builder
	fmt.Fprintln(&text, "| release | days | better | worse | more expensive | unserved load | under the HPA | pod time (HPA: 1) |")
	fmt.Fprintf(&text, "| healthy, or none | %s |\n| broken | %s |\n", &s.healthy, &s.broken)
	for _, found := range slices.Sorted(maps.Keys(s.worseSeeds)) {
		fmt.Fprintf(&text, "Worse than under the HPA, with %s: %v\n", found, slices.Sorted(slices.Values(s.worseSeeds[found])))
	}
	return text.String()
}

// tally adds up days. It divides by each day's load, so that a small service counts as much as a large one.
type tally struct {
	days, better, worse, moreExpensive         int
	unserved, hpaUnserved, podTime, hpaPodTime float64
}

func (t *tally) add(c comparison) {
	t.days++
	switch {
	case len(c.worse()) > 0:
		t.worse++
	case c.isBetter():
		t.better++
	case c.isMoreExpensive():
		t.moreExpensive++
	}
	t.unserved += c.ours.Unserved / c.ours.Load
	t.hpaUnserved += c.hpa.Unserved / c.hpa.Load
	t.podTime += c.ours.PodSeconds / c.ours.Load
	t.hpaPodTime += c.hpa.PodSeconds / c.hpa.Load
}

func (t *tally) String() string {
	if t.days == 0 {
		return "0"
	}
	percent := 100 / float64(t.days)
	return fmt.Sprintf("%d | %d | %d | %d | %.2f %% | %.2f %% | %.2f",
		t.days, t.better, t.worse, t.moreExpensive, percent*t.unserved, percent*t.hpaUnserved, t.podTime/t.hpaPodTime)
}
