package report

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/human"
	"example.com/platform/autoscale-operator/cmd/kubectl-autoscaler/internal/render/verdict"
	"example.com/platform/autoscale-operator/replay/simulate"
	"example.com/platform/autoscale-operator/replay/simulate/hpa"
	"example.com/platform/autoscale-operator/scaling"
)

// row has one statistic for each autoscaler.
type row struct {
	Label, Help string
	Texts       []string
}

var statistics = []struct {
	label, help string
	// needsLoad leaves the statistic out for an AutoScaler without metrics.
	needsLoad bool
	text      func(s *simulate.Summary) string
}{
	{"replayed", "length of the recording", false, func(s *simulate.Summary) string { return human.Duration(s.Played) }},
	{"replica-hours", "requested replicas, added up over time", false, func(s *simulate.Summary) string { return fmt.Sprintf("%.1f", s.ReplicaHours()) }},
	{"replicas", "average (lowest to highest)", false, func(s *simulate.Summary) string {
		return fmt.Sprintf("%.1f (%d to %d)", s.Mean(), s.Lowest, s.Highest)
	}},
	{"spare replica-hours", "requested beyond what the load needed", true, func(s *simulate.Summary) string {
		return replicaHours(s.ExcessSeconds, s.NeededSeconds)
	}},
	{"short of capacity", "time with fewer ready replicas than the load needed", true, func(s *simulate.Summary) string { return share(s.Under, s.Played) }},
	{"missing replica-hours", "needed by the load, but not ready", true, func(s *simulate.Summary) string {
		return replicaHours(s.MissingSeconds, s.NeededSeconds)
	}},
	{"worst shortage", "when the most replicas were missing", true, worstShortage},
	{"load unknown", "time without a valid value", true, func(s *simulate.Summary) string { return share(s.Unknown, s.Played) }},
	{"changes", "to the replica count", false, func(s *simulate.Summary) string {
		return fmt.Sprintf("%d (%d up, %d down)", s.Ups+s.Downs, s.Ups, s.Downs)
	}},
	{"flaps", "changes reversed within " + human.Duration(simulate.FlapsWithin), false, func(s *simulate.Summary) string { return strconv.Itoa(s.Flaps) }},
}

func worstShortage(s *simulate.Summary) string {
	if s.Worst.Missing() <= 0 {
		return "none"
	}
	return fmt.Sprintf("%d of %d ready, %s", s.Worst.Ready, s.Worst.Needed, s.Worst.At.UTC().Format("Jan 2 15:04:05"))
}

// share formats a duration with its percentage of another.
func share(part, of time.Duration) string {
	if part == 0 {
		return "0s"
	}
	return fmt.Sprintf("%s (%s)", human.Duration(part), human.Percent(100*part.Seconds()/of.Seconds()))
}

// replicaHours formats replica-seconds as hours and as a share of the needed ones.
func replicaHours(seconds, needed float64) string {
	text := fmt.Sprintf("%.1f", seconds/time.Hour.Seconds())
	if seconds > 0 && needed > 0 {
		text += " (" + human.Percent(100*seconds/needed) + ")"
	}
	return text
}

// summaryRows returns the statistics, and then the time for which each rule limited the count.
func summaryRows(opts *Options, summaries []simulate.Summary) []row {
	var rows []row
	for _, statistic := range statistics {
		if statistic.needsLoad && len(opts.Metrics) == 0 {
			continue
		}
		r := row{Label: statistic.label, Help: statistic.help}
		for i := range summaries {
			r.Texts = append(r.Texts, statistic.text(&summaries[i]))
		}
		rows = append(rows, r)
	}
	return append(rows, ruleRows(opts, summaries)...)
}

func ruleRows(opts *Options, summaries []simulate.Summary) []row {
	// limited has, for each rule, the time of each autoscaler.
	limited := map[string][]time.Duration{}
	for i := range summaries {
		for rule, duration := range summaries[i].Limited {
			name := ruleName(opts, rule)
			if limited[name] == nil {
				limited[name] = make([]time.Duration, len(summaries))
			}
			limited[name][i] += duration
		}
	}
	var rows []row
	for _, name := range slices.Sorted(maps.Keys(limited)) {
		r := row{Label: "limited by " + name}
		if name == scaling.RuleIdle {
			r.Label = "scaled to zero"
		}
		for i, duration := range limited[name] {
			text := "-"
			if duration > 0 {
				text = share(duration, summaries[i].Played)
			}
			r.Texts = append(r.Texts, text)
		}
		rows = append(rows, r)
	}
	return rows
}

// ruleName returns an AutoScaler's name for one of an HPA's reasons, so that a cause has one name in a
// comparison. CSV and JSON keep the HPA's own.
func ruleName(opts *Options, rule string) string {
	switch rule {
	case hpa.ReasonTooMany:
		return scaling.RuleAtMaxReplicas
	case hpa.ReasonTooFew:
		return scaling.RuleAtMinReplicas
	case hpa.ReasonUpLimit:
		return scaling.RuleScaleUpStepLimited
	case hpa.ReasonDownLimit:
		return scaling.RuleScaleDownStepLimited
	case hpa.ReasonNoMetric:
		if len(opts.Metrics) > 1 {
			return scaling.RuleSomeMetricsInvalid
		}
		return scaling.RuleAllMetricsInvalid
	}
	return rule
}

// summaryLine is the heading of an autoscaler's chart.
func summaryLine(opts *Options, autoscaler int, s *simulate.Summary) string {
	parts := []string{fmt.Sprintf("%.1f replica-hours", s.ReplicaHours())}
	if len(opts.Metrics) > 0 {
		parts = append(parts, verdict.Shortage(s.Under))
	}
	parts = append(parts, human.Count(s.Ups+s.Downs, "change"))
	if s.Flaps > 0 {
		parts = append(parts, human.Count(s.Flaps, "flap"))
	}
	return opts.Autoscalers[autoscaler] + ": " + strings.Join(parts, ", ")
}
