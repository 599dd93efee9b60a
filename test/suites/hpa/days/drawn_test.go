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

// enoughDays is the size from which a draw is also judged as a whole.
const enoughDays = 100

// TestDrawnDays fails on each day that is clearly worse or dearer than under the HPA, unless it is of a kind that the
// manual names.
func TestDrawnDays(t *testing.T) {
	s := &summary{kinds: map[string][]uint64{}}
	t.Cleanup(func() {
		t.Logf("\n%s", s)
		if s.healthy.days+s.broken.days >= enoughDays {
			s.check(t)
		}
	})
	for _, seed := range selectedSeeds(t) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			c := comparison{drawnDay: drawDay(seed)}
			c.ours, c.hpa = playBoth(t, c.Day, fmt.Sprint("DAYS=", seed))
			for _, found := range s.add(seed, c) {
				t.Errorf("compared with the HPA, the operator had %s", found)
			}
		})
	}
}

func selectedSeeds(t *testing.T) (seeds []uint64) {
	t.Helper()
	const usage = "DAYS must be seeds and ranges of them, such as 1-500,731"
	for span := range strings.SplitSeq(cmp.Or(os.Getenv("DAYS"), "1-100"), ",") {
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
	// kinds has the seeds of each known kind of day.
	kinds map[string][]uint64
}

// add returns the setbacks that are of no known kind.
func (s *summary) add(seed uint64, c comparison) (unexplained []setback) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.hasBrokenRelease() {
		s.broken.add(c)
	} else {
		s.healthy.add(c)
	}
	for _, found := range slices.Concat(c.worse(), c.dearer()) {
		if name := c.kindOf(found); name == "" {
			unexplained = append(unexplained, found)
		} else if !slices.Contains(s.kinds[name], seed) {
			s.kinds[name] = append(s.kinds[name], seed)
		}
	}
	return unexplained
}

// check keeps the known kinds from hiding a setback that has become common.
func (s *summary) check(t *testing.T) {
	t.Helper()
	healthy, broken := s.healthy, s.broken
	assert.LessOrEqual(t, healthy.worse+broken.worse, (healthy.days+broken.days)/20, "worse days")
	assert.LessOrEqual(t, healthy.unserved+broken.unserved, healthy.hpaUnserved+broken.hpaUnserved, "unserved load, compared with the HPA's")
	assert.LessOrEqual(t, healthy.podTime, 1.05*healthy.hpaPodTime, "pod time on healthy days, compared with the HPA's")
	assert.LessOrEqual(t, broken.podTime, costFactor*broken.hpaPodTime, "pod time on broken days, compared with the HPA's")
}

func (s *summary) String() string {
	var text strings.Builder
	fmt.Fprintln(&text, "| release | days | better | worse | dearer | unserved load | under the HPA | pod time (HPA: 1) |")
	fmt.Fprintf(&text, "| healthy, or none | %s |\n| broken | %s |\n", &s.healthy, &s.broken)
	for _, name := range slices.Sorted(maps.Keys(s.kinds)) {
		fmt.Fprintf(&text, "%s: %d days, %v\n", name, len(s.kinds[name]), slices.Sorted(slices.Values(s.kinds[name])))
	}
	return text.String()
}

// tally adds up days. It divides by each day's load, so that a small service counts as much as a large one.
type tally struct {
	days, better, worse, dearer                int
	unserved, hpaUnserved, podTime, hpaPodTime float64
}

func (t *tally) add(c comparison) {
	t.days++
	switch {
	case len(c.worse()) > 0:
		t.worse++
	case c.isBetter():
		t.better++
	case len(c.dearer()) > 0:
		t.dearer++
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
		t.days, t.better, t.worse, t.dearer, percent*t.unserved, percent*t.hpaUnserved, t.podTime/t.hpaPodTime)
}
