package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/scaling/simulate"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

// The pods are ready after these times, and these shares of the queries fail.
var (
	readyAfter = []time.Duration{30 * time.Second, time.Minute, 2 * time.Minute}
	failing    = []float64{0, 0.05}
	// compared is how the single loads are compared.
	compared = run{readyAfter: 2 * time.Minute}
)

// asGoodHPA has a target so low that it is short for no longer than the AutoScaler with forecast.
const asGoodHPA = "HPA with headroom"

// score is an autoscaler's result on one or more loads.
type score struct {
	played time.Duration
	// hours are replica-hours; the others are replica-seconds.
	hours, needed, excess, missing float64
	// short is the time in which replicas were missing.
	short   time.Duration
	changes int
}

func (s *score) add(from *simulate.Summary) {
	s.played += from.Played
	s.hours += from.ReplicaHours()
	s.needed += from.NeededSeconds
	s.excess += from.ExcessSeconds
	s.missing += from.MissingSeconds
	s.short += from.Under
	s.changes += from.Ups + from.Downs
}

// perDay is the daily average of a sum, and 0 if nothing was played.
func (s *score) perDay(sum float64) float64 { return sum / cmp.Or(s.played.Hours()/24, 1) }

// Rows for several loads.
const (
	allLoads = "**all**"
	daily    = "**daily pattern**"
	noDaily  = "**no daily pattern**"
)

// key is a cell of the scoreboard.
type key struct {
	load string
	run
	autoscaler string
}

// board has all scores.
type board struct {
	// loads are the rows: those for several loads, then one for each.
	loads  []string
	names  []string
	scores map[key]*score
}

// play plays each load in each way.
func play(ctx context.Context, played []loads.Load, all []autoscaler) (*board, error) {
	b := &board{scores: map[key]*score{}, loads: []string{allLoads, daily, noDaily}}
	for _, a := range all {
		b.names = append(b.names, a.name)
	}
	for i := range played {
		load := &played[i]
		b.loads = append(b.loads, load.Name)
		pattern := noDaily
		if load.Daily() {
			pattern = daily
		}
		for _, after := range readyAfter {
			for _, share := range failing {
				r := run{after, share}
				results, err := r.play(ctx, load, all)
				if err != nil {
					return nil, fmt.Errorf("%s: %w", load.Name, err)
				}
				for n := range all {
					b.add(load.Name, pattern, r, all[n].name, &results[n])
				}
				if all[len(all)-1].name != withForecast {
					continue
				}
				equal, err := r.equal(ctx, load, results[len(all)-1].Under)
				if err != nil {
					return nil, err
				}
				b.add(load.Name, pattern, r, asGoodHPA, equal)
			}
		}
	}
	return b, nil
}

func (b *board) add(load, pattern string, r run, autoscaler string, s *simulate.Summary) {
	for _, row := range []string{allLoads, pattern, load} {
		b.of(row, r, autoscaler).add(s)
	}
}

func (b *board) of(load string, r run, autoscaler string) *score {
	k := key{load, r, autoscaler}
	if b.scores[k] == nil {
		b.scores[k] = &score{}
	}
	return b.scores[k]
}

// table is in Markdown: the loads, and then all of them with other pods and failing queries.
func (b *board) table() string {
	var t strings.Builder
	columns := append(slices.Clone(b.names), asGoodHPA)
	fmt.Fprintf(&t, "| minutes short of capacity, and replica-hours, a day | %s |\n|---%s|\n", strings.Join(columns, " | "), strings.Repeat("|---", len(columns)))
	row := func(name, load string, r run) {
		fmt.Fprintf(&t, "| %s |", name)
		for _, autoscaler := range columns {
			s := b.of(load, r, autoscaler)
			fmt.Fprintf(&t, " %.1f min, %.1f h |", s.perDay(s.short.Minutes()), s.perDay(s.hours))
		}
		t.WriteString("\n")
	}
	for _, load := range b.loads {
		if b.of(load, compared, b.names[0]).played > 0 {
			row(load, load, compared)
		}
	}
	for _, m := range []struct {
		name, format string
		of           func(*score) float64
	}{
		{"all, replica-hours above the need", "%.1f h", func(s *score) float64 { return s.perDay(s.excess / 3600) }},
		{"all, missing capacity", "%.2f %%", func(s *score) float64 { return 100 * s.missing / s.needed }},
		{"all, changes of the replica count", "%.0f", func(s *score) float64 { return s.perDay(float64(s.changes)) }},
	} {
		fmt.Fprintf(&t, "| %s |", m.name)
		for _, autoscaler := range columns {
			fmt.Fprintf(&t, " "+m.format+" |", m.of(b.of(allLoads, compared, autoscaler)))
		}
		t.WriteString("\n")
	}
	for _, after := range readyAfter {
		for _, share := range failing {
			if r := (run{after, share}); r != compared {
				row(fmt.Sprintf("all, pods ready after %.0f s, %.0f %% of the queries fail", after.Seconds(), 100*share), allLoads, r)
			}
		}
	}
	return t.String()
}

// summary is the result on the loads with a daily pattern in one sentence.
func (b *board) summary() string {
	without, with, hpa := b.of(daily, compared, "AutoScaler"), b.of(daily, compared, withForecast), b.of(daily, compared, asGoodHPA)
	if without.short == 0 {
		return "> No load has both a daily pattern and a shortage, so a forecast has nothing to improve.\n"
	}
	more := func(s *score) float64 { return 100 * (s.hours/without.hours - 1) }
	return fmt.Sprintf("> With a forecast, services with a daily pattern are short of capacity for **%.0f %% less time**: %.0f minutes a day instead of %.0f. "+
		"That costs %.0f %% more replica-hours. An HPA needs %.0f %% more to be as good.\n",
		100-100*with.short.Minutes()/without.short.Minutes(), with.perDay(with.short.Minutes()), without.perDay(without.short.Minutes()), more(with), more(hpa))
}

// Markers around the generated parts of the page.
const (
	begin = "<!-- written by make scoreboard: %s -->\n"
	end   = "<!-- end -->\n"
)

// write replaces one generated part of a page.
func write(page, place, text string) error {
	old, err := os.ReadFile(page)
	if err != nil {
		return err
	}
	begin := fmt.Sprintf(begin, place)
	before, rest, begins := strings.Cut(string(old), begin)
	_, after, ends := strings.Cut(rest, end)
	if !begins || !ends {
		return errors.New(page + " has no place for the table")
	}
	return os.WriteFile(page, []byte(before+begin+text+end+after), 0o644)
}
