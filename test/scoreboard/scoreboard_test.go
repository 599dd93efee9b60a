package main

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/replay/loadfile"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

// recorder sums up what happens from a time on.
type recorder struct {
	from      time.Time
	summaries []simulate.Summary
}

func (*recorder) Moment(*simulate.Moment) {}

func (r *recorder) Step(step *simulate.Step) error {
	if !step.At.Before(r.from) {
		r.summaries[step.Of].Add(step)
	}
	return nil
}

// play replays a load with all autoscalers. Only its second half counts, because a forecast needs the days before.
func (r run) play(ctx context.Context, load *loads.Load, all []autoscaler) ([]simulate.Summary, error) {
	to := &recorder{from: load.Start.Add(load.Length() / 2), summaries: make([]simulate.Summary, len(all))}
	return to.summaries, r.simulate(ctx, load, all, to)
}

// total is an autoscaler's result on several loads.
type total struct {
	// hours are replica-hours; the others are replica-seconds.
	hours, excess, missing float64
	short                  time.Duration
}

func (s *total) add(from *simulate.Summary) {
	s.hours += from.ReplicaHours()
	s.excess += from.ExcessSeconds
	s.missing += from.MissingSeconds
	s.short += from.Under
}

// Both decide alike on good data. When a query fails, an HPA holds its count, and the AutoScaler
// goes on with the last answer.
func TestTheDefaultPolicyIsNoWorseThanADefaultHPAAndAheadWhenQueriesFail(t *testing.T) {
	const days = 7
	week := loads.Synthetic(seed, days)
	totals := func(r run) (ours, hpa total) {
		for i := range week {
			results, err := r.play(t.Context(), &week[i], autoscalers[:2])
			require.NoError(t, err)
			hpa.add(&results[0])
			ours.add(&results[1])
		}
		return ours, hpa
	}
	for _, after := range []time.Duration{30 * time.Second, time.Minute, 2 * time.Minute} {
		good, bad := run{readyAfter: after}, run{after, 0.05}
		ours, hpa := totals(good)
		assert.LessOrEqual(t, ours.excess, hpa.excess, "replica-seconds over the need, %+v", good)
		assert.LessOrEqual(t, ours.missing, hpa.missing, "replica-seconds missing, %+v", good)
		assert.LessOrEqual(t, ours.short, hpa.short, "time short of capacity, %+v", good)
		ours, hpa = totals(bad)
		assert.Less(t, ours.missing, hpa.missing, "replica-seconds missing, %+v", bad)
		assert.Less(t, ours.short, hpa.short, "time short of capacity, %+v", bad)
		assert.InEpsilon(t, hpa.excess, ours.excess, 0.001, "replica-seconds over the need, %+v", bad)
	}
}

func TestAForecastIsAheadOfDailyPeaksAndOffWithoutADailyPattern(t *testing.T) {
	var sums [2]map[bool]*total // without and with a forecast, by whether there is a daily pattern
	for i := range sums {
		sums[i] = map[bool]*total{true: {}, false: {}}
	}
	for _, load := range loads.Synthetic(seed, days) {
		results, err := run{readyAfter: readyAfter}.play(t.Context(), &load, autoscalers[1:])
		require.NoError(t, err)
		for i := range sums {
			sums[i][load.Daily()].add(&results[i])
		}
	}
	without, with := sums[0], sums[1]
	assert.Less(t, with[true].short, without[true].short*3/10)
	assert.Less(t, with[true].hours, without[true].hours*1.05)
	assert.InEpsilon(t, without[false].hours, with[false].hours, 0.01)
}

func TestFailingQueriesHardlyCostReplicaHours(t *testing.T) {
	noise := rand.New(rand.NewPCG(seed, 0))
	spikes := &loads.Load{Name: "a day with three spikes", Start: time.Unix(0, 0), Step: 15 * time.Second}
	for since := time.Duration(0); since < 24*time.Hour; since += spikes.Step {
		load := 10 + 30*math.Exp(-(since%(8*time.Hour)).Minutes()/10)
		spikes.Values = append(spikes.Values, load*(1+0.05*noise.NormFloat64()))
	}
	good, err := run{readyAfter: time.Minute}.play(t.Context(), spikes, autoscalers[1:2])
	require.NoError(t, err)
	for _, share := range []float64{0.02, 0.05, 0.1} {
		results, err := run{time.Minute, share}.play(t.Context(), spikes, autoscalers[1:2])
		require.NoError(t, err)
		t.Logf("%.0f %% fail: %.4f times the replica-hours", 100*share, results[0].ReplicaSeconds/good[0].ReplicaSeconds)
		assert.InEpsilon(t, good[0].ReplicaSeconds, results[0].ReplicaSeconds, 0.02, "%.0f %% of the queries fail", 100*share)
	}
}

func TestTenTimesTheReplicasAreAskedForWithinAMinute(t *testing.T) {
	a, err := autoscalers[1].new(0)
	require.NoError(t, err)
	current, load := int32(20), []simulate.Load{{Value: 200}}
	for since := time.Duration(0); since < time.Minute; since += a.Interval() {
		v, err := a.Decide(time.Unix(0, 0).Add(since), current, 20, load)
		require.NoError(t, err)
		current = v.Replicas
	}
	assert.Equal(t, int32(200), current)
}

func TestALoadHasADailyPatternWhereADayResemblesTheLast(t *testing.T) {
	patterns := map[string]bool{}
	for _, l := range loads.Synthetic(seed, 14) {
		patterns[l.Name] = l.Daily()
	}
	assert.Equal(t, map[string]bool{
		"daily curve": true, "weekly curve": true, "noise": true, "growth": true, "daily jobs": true, "flash crowds": false, "steps": false, "idle": false,
	}, patterns)
}

func TestARecordingIsReadWhateverItsUnit(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "shop.csv"), []byte("Load;\nZeit;Wert\n14.03.2026 09:02;300,0\n14.03.2026 09:01;200,0\n14.03.2026 09:00;100,0\n"), 0o600))
	read, err := loads.Read(t.Context(), folder, loadfile.Options{})
	require.NoError(t, err)
	require.Len(t, read, 1)
	assert.Equal(t, "shop", read[0].Name)
	assert.InDeltaSlice(t, []float64{5, 10, 15}, read[0].Values, 1e-9, "it needs 10 replicas on average")
}

func TestABadRecordingIsRefusedWithItsLine(t *testing.T) {
	for rows, want := range map[string]string{
		"60,1\n120,2\n240,3": ":4: it is 2m0s after the time before",
		"60,1\n60,2":         ":3: has the time 1970-01-01T00:01:00Z of line 2 again",
		"60000,1\n120000,2":  ":3: it is 16h40m0s after the time before",
		"60,1\n120,NaN":      ":3: the value is NaN",
		"60,1\n120,":         ":3: the value is missing",
		"60,+Inf\n120,1":     ":2: the value is +Inf",
		"60,1\n120,-1":       ":3: the value is -1",
		"60,0\n120,0":        ": all values are 0",
		"60,1":               ": has one row",
	} {
		folder := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(folder, "shop.csv"), []byte("time,value\n"+rows), 0o600))
		_, err := loads.Read(t.Context(), folder, loadfile.Options{})
		assert.ErrorContains(t, err, "shop.csv"+want)
	}
}

func TestOnlyTheTableOfThePageIsWritten(t *testing.T) {
	page, begin := filepath.Join(t.TempDir(), "page.md"), fmt.Sprintf(begin, "generated")
	require.NoError(t, os.WriteFile(page, []byte("before\n"+begin+"old\n"+end+"after\n"), 0o600))
	require.NoError(t, write(page, "generated", "new\n"))
	text, err := os.ReadFile(page)
	require.NoError(t, err)
	assert.Equal(t, "before\n"+begin+"new\n"+end+"after\n", string(text))
	assert.ErrorContains(t, write(page, "recorded", "new\n"), "has no place for the table")
}
