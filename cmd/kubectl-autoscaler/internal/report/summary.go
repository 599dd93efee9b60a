package report

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/scaling/simulate"
)

// row has one statistic for each autoscaler.
type row struct {
	label string
	texts []string
	help  string
}

var statistics = []struct {
	label, help string
	text        func(s *simulate.Summary) string
}{
	{"played", "the recorded time", func(s *simulate.Summary) string { return s.Played.String() }},
	{"replica-hours", "requested replicas over time", func(s *simulate.Summary) string { return fmt.Sprintf("%.1f", s.ReplicaHours()) }},
	{"replicas", "on average, and from the lowest to the highest", func(s *simulate.Summary) string {
		return fmt.Sprintf("%.1f (%d to %d)", s.Mean(), s.Lowest, s.Highest)
	}},
	{"over the need", "replica-hours requested beyond what the load needed", func(s *simulate.Summary) string {
		return replicaHours(s.ExcessSeconds, s.NeededSeconds)
	}},
	{"under-provisioned", "the time with fewer ready replicas than the load needed", func(s *simulate.Summary) string { return share(s.Under, s.Played) }},
	{"missing capacity", "replica-hours that the load needed and that were not ready", func(s *simulate.Summary) string {
		return replicaHours(s.MissingSeconds, s.NeededSeconds)
	}},
	{"worst shortfall", "when most were missing", worst},
	{"load unknown", "the time without a valid value of the load", func(s *simulate.Summary) string { return share(s.Unknown, s.Played) }},
	{"changes", "of the count", func(s *simulate.Summary) string {
		return fmt.Sprintf("%d (%d up, %d down)", s.Ups+s.Downs, s.Ups, s.Downs)
	}},
	{"flaps", "changes reversed within " + simulate.FlapsWithin.String(), func(s *simulate.Summary) string { return fmt.Sprint(s.Flaps) }},
}

// loadStatistics mean nothing for an AutoScaler without metrics.
var loadStatistics = []string{"over the need", "under-provisioned", "missing capacity", "worst shortfall", "load unknown"}

func worst(s *simulate.Summary) string {
	if s.Worst.Missing() <= 0 {
		return "none"
	}
	return fmt.Sprintf("%d (%d of %d ready at %s)", s.Worst.Missing(), s.Worst.Ready, s.Worst.Needed, timestamp(s.Worst.At))
}

func share(part, of time.Duration) string {
	if part == 0 {
		return "0s"
	}
	return fmt.Sprintf("%s (%s)", part, percent(100*part.Seconds()/of.Seconds()))
}

// replicaHours formats replica-seconds as hours and as a share of the needed ones.
func replicaHours(seconds, needed float64) string {
	text := fmt.Sprintf("%.1f", seconds/time.Hour.Seconds())
	if seconds > 0 && needed > 0 {
		text += " (" + percent(100*seconds/needed) + ")"
	}
	return text
}

// percent prints two significant digits and never rounds to 0% or 100%.
func percent(v float64) string {
	digits := 0
	switch {
	case v < 0.01:
		return "<0.01%"
	case v < 0.1:
		digits = 3
	case v < 1:
		digits = 2
	case v < 9.95 || v >= 99 && v < 99.9:
		digits = 1
	case v >= 99.9 && v < 100:
		return ">99.9%"
	}
	return trimmed(v, digits) + "%"
}

// summaryRows returns the header, the statistics, and the time for which each rule limited the count.
func summaryRows(s *Options, summaries []simulate.Summary) []row {
	rows := []row{{label: "SUMMARY", texts: s.Autoscalers}}
	for _, f := range statistics {
		if len(s.Metrics) == 0 && slices.Contains(loadStatistics, f.label) {
			continue
		}
		r := row{label: f.label, help: f.help}
		for i := range summaries {
			r.texts = append(r.texts, f.text(&summaries[i]))
		}
		rows = append(rows, r)
	}
	rules := map[string]bool{}
	for i := range summaries {
		for rule := range summaries[i].Limited {
			rules[rule] = true
		}
	}
	for _, rule := range slices.Sorted(maps.Keys(rules)) {
		r := row{label: "limited by " + rule}
		for i := range summaries {
			r.texts = append(r.texts, share(summaries[i].Limited[rule], summaries[i].Played))
		}
		rows = append(rows, r)
	}
	return rows
}

func summaryLine(name string, s *simulate.Summary) string {
	parts := []string{
		fmt.Sprintf("%.1f replica-hours", s.ReplicaHours()),
		pluralize(s.Ups+s.Downs, "change"),
		"short of replicas for " + share(s.Under, s.Played),
	}
	if s.MissingSeconds > 0 {
		parts = append(parts, percent(100*s.MissingSeconds/s.NeededSeconds)+" of the capacity missing")
	}
	if s.Flaps > 0 {
		parts = append(parts, pluralize(s.Flaps, "flap"))
	}
	return name + ": " + strings.Join(parts, ", ")
}

func pluralize(n int, of string) string {
	if n != 1 {
		of += "s"
	}
	return fmt.Sprintf("%d %s", n, of)
}
