package days

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The flag is not called update, because make generate must not accept a regression.
var rewriteRecord = flag.Bool("record", false, "rewrite the rows of the drawn days in "+recordFile+" instead of judging them")

const (
	recordFile   = "testdata/record.txt"
	recordHeader = `# How the operator did on CI's drawn days: each column's worst of %d runs. make record-days rewrites this table.
# "released" is the second at which the rollout ended: the day's last if it did not, and 0 if nobody waits for one.
#
# seed  unserved %%  pod-seconds  released  last pod lost
`
)

// record has the accepted score of each seed that CI runs.
type record map[uint64]score

func (r record) seeds() []uint64 { return slices.Sorted(maps.Keys(r)) }

func readRecord(t *testing.T) record {
	t.Helper()
	text, err := os.ReadFile(recordFile)
	require.NoError(t, err)
	r := record{}
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		var seed uint64
		var seconds int
		var s score
		_, err := fmt.Sscanln(line, &seed, &s.unservedPercent, &s.podSeconds, &seconds, &s.lostLastPod)
		require.NoError(t, err, "%s has the invalid row %q; restore the file from Git", recordFile, line)
		s.released = time.Duration(seconds) * time.Second
		r[seed] = s
	}
	return r
}

func (r record) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, recordHeader, recordedRuns)
	for _, seed := range r.seeds() {
		s := r[seed]
		fmt.Fprintf(&text, "%6d  %10.2f  %11.0f  %8.0f  %13t\n", seed, s.unservedPercent, s.podSeconds, s.released.Seconds(), s.lostLastPod)
	}
	return text.String()
}

// rewrite adds or replaces the rows of some seeds, and keeps the others.
func (r record) rewrite(t *testing.T, seeds []uint64) {
	t.Helper()
	t.Cleanup(func() {
		if !t.Failed() {
			require.NoError(t, os.WriteFile(recordFile, []byte(r.String()), 0o644))
		}
	})
	var mu sync.Mutex
	for _, seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			var worst score
			for range recordedRuns {
				worst = worstOf(worst, drawDay(seed).playAndScore(t))
			}
			mu.Lock()
			defer mu.Unlock()
			r[seed] = worst
		})
	}
}
