package main

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"example.com/platform/autoscale-operator/replay/tune"
	"example.com/platform/autoscale-operator/test/scoreboard/loads"
)

// table has a row for each load, below a row that summarizes its group. R is the result of one load.
type table[R any] struct {
	measure func(context.Context, *loads.Load) (R, error)
	columns []column[R]
}

// column writes the cell for the results of one load, or of a group.
type column[R any] struct {
	title string
	cell  func(results []R) string
}

var settingsTable = table[settingsResult]{recommend, []column[settingsResult]{
	cost("replica-hours by default, HPA", func(r settingsResult) tune.Figures { return r.byDefault.HPA.Later }),
	cost("by default, AutoScaler", func(r settingsResult) tune.Figures { return r.byDefault.AutoScaler.Later }),
	cost("with capacity, HPA", func(r settingsResult) tune.Figures { return r.tested.HPA.Later }),
	cost("with capacity, AutoScaler", func(r settingsResult) tune.Figures { return r.tested.AutoScaler.Later }),
	shortage("minutes short a day, hand-set HPA", func(r settingsResult) tune.Figures { return r.tested.Today.Later }),
	shortage("with capacity, HPA", func(r settingsResult) tune.Figures { return r.tested.HPA.Later }),
	shortage("with capacity, AutoScaler", func(r settingsResult) tune.Figures { return r.tested.AutoScaler.Later }),
}}

// cost compares replica-hours with those of the hand-set HPA.
func cost(title string, of func(settingsResult) tune.Figures) column[settingsResult] {
	return change(title, func(r settingsResult) (a, b float64) { return of(r).ReplicaHours, r.tested.Today.Later.ReplicaHours })
}

var forecastTable = table[forecastResult]{compareForecast, []column[forecastResult]{
	change("time short, forecast", func(r forecastResult) (a, b float64) { return r.forecast.Shortage.Hours(), r.plain.Shortage.Hours() }),
	change("replica-hours, forecast", func(r forecastResult) (a, b float64) { return r.forecast.ReplicaHours, r.plain.ReplicaHours }),
	change("replica-hours, tuned HPA", func(r forecastResult) (a, b float64) { return r.tuned.ReplicaHours, r.plain.ReplicaHours }),
	shortage("minutes short a day, default HPA", func(r forecastResult) tune.Figures { return r.plain }),
	shortage("forecast", func(r forecastResult) tune.Figures { return r.forecast }),
	shortage("tuned HPA", func(r forecastResult) tune.Figures { return r.tuned }),
}}

// render measures the loads and returns the table in Markdown.
func (t *table[R]) render(ctx context.Context, groups []group) (string, error) {
	var text strings.Builder
	row := func(first string, cell func(c *column[R]) string) {
		fmt.Fprintf(&text, "| %s |", first)
		for i := range t.columns {
			fmt.Fprintf(&text, " %s |", cell(&t.columns[i]))
		}
		text.WriteString("\n")
	}
	row("load", func(c *column[R]) string { return c.title })
	row("---", func(*column[R]) string { return "---" })
	for _, g := range groups {
		if len(g.loads) == 0 {
			continue
		}
		results, err := measureAll(ctx, g.loads, t.measure)
		if err != nil {
			return "", err
		}
		row("**"+g.name+"**", func(c *column[R]) string { return "**" + c.cell(results) + "**" })
		for i := range results {
			row(strings.ReplaceAll(g.loads[i].Name, "|", `\|`), func(c *column[R]) string { return c.cell(results[i : i+1]) })
		}
	}
	return text.String(), nil
}

// change shows by how much a differs from b: for a group, the median and the range. It leaves out loads whose b is 0.
func change[R any](title string, of func(R) (a, b float64)) column[R] {
	return column[R]{title, func(results []R) string {
		var changes []float64
		for _, r := range results {
			if a, b := of(r); b > 0 {
				changes = append(changes, a/b-1)
			}
		}
		slices.Sort(changes)
		n := len(changes)
		switch n {
		case 0:
			return "n/a"
		case 1:
			return percent(changes[0]) + " %"
		}
		median := (changes[(n-1)/2] + changes[n/2]) / 2
		return fmt.Sprintf("%s %% (%s to %s)", percent(median), percent(changes[0]), percent(changes[n-1]))
	}}
}

func percent(share float64) string {
	rounded := math.Round(100 * share)
	if rounded == 0 {
		return "0"
	}
	return strings.Replace(fmt.Sprintf("%+.0f", rounded), "-", "−", 1)
}

// shortage shows the minutes short of capacity a day: for a group, the average over all of its days.
func shortage[R any](title string, of func(R) tune.Figures) column[R] {
	return column[R]{title, func(results []R) string {
		var sum tune.Figures
		for _, r := range results {
			sum.Duration += of(r).Duration
			sum.Shortage += of(r).Shortage
		}
		return fmt.Sprintf("%.1f", sum.ShortagePerDay().Minutes())
	}}
}
