package report

import (
	"bytes"
	"io"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/simulate/hpa"
)

var start = time.Date(2026, 11, 27, 8, 0, 0, 0, time.UTC)

func about() *Options {
	return &Options{Title: "web", Autoscalers: []string{"web"}, Metrics: []Metric{{Name: "load", Capacity: simulate.Capacity{PerReplica: 100}}}, Interval: 15 * time.Second}
}

// step n of a load that is 900 but for one step with 9,000.
func step(n int) *simulate.Step {
	load, replicas := 900.0, int32(9)
	if n == 100_003 {
		load, replicas = 9000, 20
	}
	return &simulate.Step{
		Decision: simulate.Decision{Recommended: int32(load / 100), Desired: replicas, Replicas: replicas, Min: 2, Max: 20},
		At:       start.Add(time.Duration(n) * 15 * time.Second), For: 15 * time.Second, Before: 9, Ready: 9,
		Load: []simulate.Load{{Value: load}}, Needed: int32(load / 100), Known: true,
	}
}

// moment is that of a step.
func moment(s *simulate.Step) *simulate.Moment {
	return &simulate.Moment{At: s.At, For: s.For, Load: s.Load, Ready: []int32{s.Ready}, Needed: float64(s.Needed), Known: s.Known}
}

// take gives a writer a step with its moment.
func take(t *testing.T, w Writer, s *simulate.Step) {
	t.Helper()
	w.Moment(moment(s))
	require.NoError(t, w.Step(s))
}

func TestAChartOfAnyLengthHasAsManyColumnsAndLosesNoPeak(t *testing.T) {
	c := newColumns(about())
	const steps = 500_000
	for n := range steps {
		s := step(n)
		c.addMoment(moment(s))
		c.addStep(s)
	}
	assert.LessOrEqual(t, len(c.all), maxColumns)
	assert.Greater(t, len(c.all), maxColumns/3)
	var peaks int
	for i := range c.all {
		column := &c.all[i]
		require.True(t, column.loads[0].Known)
		assert.InDelta(t, 900, column.loads[0].Low, 0)
		if column.loads[0].High == 9000 {
			peaks++
			from := c.start.Add(time.Duration(i) * c.width)
			to := from.Add(c.width)
			at := step(100_003).At
			assert.True(t, !at.Before(from) && at.Before(to), "the peak is where it was")
			assert.Positive(t, column.autoscalers[0].missing.High, "and marked")
		}
	}
	assert.Equal(t, 1, peaks)
	assert.Equal(t, start.Add(steps*15*time.Second), c.end)
}

func TestANameOfAManifestIsNoMarkup(t *testing.T) {
	s := about()
	s.Title, s.Autoscalers[0], s.Metrics[0].Name = "<script>alert(1)</script>", "</script><b>", "<i>"
	for name, form := range map[string]func(io.Writer, *Options) Writer{"html": NewHTML, "svg": NewSVG} {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			w := form(&out, s)
			take(t, w, step(0))
			require.NoError(t, w.Close(make([]simulate.Summary, 1)))
			assert.NotContains(t, out.String(), "<script>alert")
			assert.NotContains(t, out.String(), "</script><b>")
			assert.NotContains(t, out.String(), "<i>")
		})
	}
}

func TestAPageListsSoManyChangesAndCountsTheRest(t *testing.T) {
	var out bytes.Buffer
	w := NewHTML(&out, about())
	for n := range maxChanges + 7 {
		s := step(n)
		s.Before = 8
		take(t, w, s)
	}
	require.NoError(t, w.Close(make([]simulate.Summary, 1)))
	assert.Contains(t, out.String(), "And 7 more.")
	assert.Equal(t, 3, strings.Count(out.String(), `<div class="wide"><`), "chart and tables scroll in themselves, for a phone")
	assert.Equal(t, maxChanges, strings.Count(out.String(), "<tr><td>"), "the changes")
}

func TestAnEmptyRecordingIsNoPicture(t *testing.T) {
	for _, form := range []func(io.Writer, *Options) Writer{NewHTML, NewSVG, NewPNG} {
		assert.ErrorIs(t, form(io.Discard, about()).Close(make([]simulate.Summary, 1)), errNoData)
	}
}

// svg is the drawing of some steps with their moments.
func svg(t *testing.T, s *Options, steps ...*simulate.Step) string {
	t.Helper()
	var out bytes.Buffer
	w := NewSVG(&out, s)
	for _, step := range steps {
		m := moment(step)
		m.Ready = slices.Repeat(m.Ready, len(s.Autoscalers))
		w.Moment(m)
		require.NoError(t, w.Step(step))
	}
	require.NoError(t, w.Close(make([]simulate.Summary, len(s.Autoscalers))))
	return out.String()
}

func TestLabelsOfSchedulesDoNotStandOverEachOther(t *testing.T) {
	year, day := make([]*simulate.Step, 0, 2*365), make([]*simulate.Step, 0, 2)
	for n := range 2 * 365 {
		s := step(n)
		s.At, s.For = start.Add(time.Duration(n)*12*time.Hour), 12*time.Hour
		if n%2 == 0 {
			s.Schedules = []string{"rush", "office-hours"}
		}
		year = append(year, s)
	}
	day = append(day, year[:2]...)
	s := about()
	s.Interval = 12 * time.Hour
	for name, steps := range map[string][]*simulate.Step{"a year": year, "a day": day} {
		drawn := svg(t, s, steps...)
		assert.Equal(t, 1, strings.Count(drawn, ">rush<"), name)
		assert.Equal(t, 1, strings.Count(drawn, ">office-hours<"), name)
	}
}

func TestATextChartMarksWhatIsMissing(t *testing.T) {
	s := about()
	s.Autoscalers, s.Missing = []string{"web", "hpa"}, "×"
	var out bytes.Buffer
	w := NewText(&out, s)
	for n, ready := range [][]int32{{9, 9}, {16, 6}, {9, 9}} {
		at := step(n)
		m := moment(at)
		if m.Ready = ready; n == 2 {
			m.Known, at.NoUsableMetric = false, true
		}
		w.Moment(m)
		require.NoError(t, w.Step(at))
	}
	require.NoError(t, w.Close(make([]simulate.Summary, 2)))
	before, _, _ := strings.Cut(out.String(), "      Nov 27")
	assert.Equal(t, `web did about as well as hpa (the same replica-hours, neither short of capacity).

web: 0.0 replica-hours, never short of capacity, 0 changes
  16 │ ░
     │ ░
     │ ░
     │██?
     │██?
     │██?
     │██?
     │██?
   0 └───
hpa: 0.0 replica-hours, never short of capacity, 0 changes
  16 │
     │
     │
     │█×?
     │█×?
     │██?
     │██?
     │██?
   0 └───
`, before)
}

func TestNewSVG(t *testing.T) {
	legend := []string{"needed replicas", "ready replicas", "maxReplicas", "scaled to zero", "load unknown", "short of capacity"}
	for name, tc := range map[string]struct {
		change func(s *simulate.Step)
		want   []string
	}{
		"explains only what it draws":   {func(*simulate.Step) {}, nil},
		"marks a shortage":              {func(s *simulate.Step) { s.Ready = 3 }, []string{"short of capacity"}},
		"marks an unknown load":         {func(s *simulate.Step) { s.Load[0].Value, s.Known = math.NaN(), false }, []string{"load unknown"}},
		"marks the time at zero":        {func(s *simulate.Step) { s.Replicas, s.Ready, s.Needed = 0, 0, 0 }, []string{"scaled to zero"}},
		"shows a maximum that was used": {func(s *simulate.Step) { s.Replicas = s.Max }, []string{"maxReplicas"}},
	} {
		t.Run(name, func(t *testing.T) {
			opts, changed := about(), step(1)
			opts.Autoscalers = []string{"web", "hpa", "other"}
			tc.change(changed)
			drawn := svg(t, opts, step(0), changed, step(2))
			var entries []string
			for _, entry := range legend {
				entries = append(entries, slices.Repeat([]string{entry}, strings.Count(drawn, ">"+entry+"<"))...)
			}
			assert.Equal(t, slices.Concat(legend[:2], tc.want), entries)
		})
	}
}

func TestNewTable(t *testing.T) {
	table := func(t *testing.T, changes int) (beforeClose int, lines []string) {
		t.Helper()
		var out bytes.Buffer
		w := NewTable(&out, about())
		s := step(0)
		s.Before = 8
		for range changes {
			require.NoError(t, w.Step(s))
		}
		beforeClose = out.Len()
		require.NoError(t, w.Close([]simulate.Summary{{Played: 24 * time.Hour, ReplicaSeconds: 7200}}))
		return beforeClose, strings.Split(out.String(), "\n")
	}
	const sentence = "web used 2.0 replica-hours in 24h and was never short of capacity."
	t.Run("starts with the verdict", func(t *testing.T) {
		for _, changes := range []int{0, 1000} {
			_, lines := table(t, changes)
			assert.Equal(t, sentence, lines[0])
		}
	})
	t.Run("streams more changes than it may hold, and then gives the verdict", func(t *testing.T) {
		const changes = 50_000
		beforeClose, lines := table(t, changes)
		assert.Greater(t, beforeClose, maxHeldBytes)
		assert.Equal(t, sentence, lines[1+changes+1])
	})
}

func TestSummaryRows(t *testing.T) {
	t.Run("has one name for a cause that limits an HPA and an AutoScaler", func(t *testing.T) {
		limitedBy := func(rules ...string) simulate.Summary {
			s := simulate.Summary{Played: time.Hour, Limited: map[string]time.Duration{}}
			for _, rule := range rules {
				s.Limited[rule] = 6 * time.Minute
			}
			return s
		}
		rows := ruleRows(about(), []simulate.Summary{
			limitedBy("AtMaxReplicas", "AtMinReplicas", "ScaleUpStepLimited", "ScaleDownStepLimited", "AllMetricsInvalid", "ScaleDownStabilized", "ScaleUpStabilized"),
			limitedBy(hpa.ReasonTooMany, hpa.ReasonTooFew, hpa.ReasonUpLimit, hpa.ReasonDownLimit, hpa.ReasonNoMetric, hpa.ReasonDown, hpa.ReasonUp),
		})
		require.Len(t, rows, 7)
		for _, r := range rows {
			assert.Equal(t, []string{"6m (10%)", "6m (10%)"}, r.Texts, r.Label)
		}
	})
}

func TestFormatFloat(t *testing.T) {
	for v, want := range map[float64]string{1e6: "1000000", 31536000: "31536000", 0.00001: "0.00001", 1e300: "1e+300", 900.5: "900.5"} {
		assert.Equal(t, want, formatFloat(v))
	}
}
