package convert

import (
	"regexp"
	"strings"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
)

// emptyMeaning is what it means that a trigger's query has no result.
type emptyMeaning int

const (
	// emptyUnknown is for the query of an exporter, where KEDA asks the broker itself.
	emptyUnknown emptyMeaning = iota
	// emptyZeroByDefault is KEDA's default, which a draft does not follow: a mistyped label would scale it down.
	emptyZeroByDefault
	// emptyZero and emptyFails are ignoreNullValues "true" and "false". They also apply to NaN and infinity.
	emptyZero
	emptyFails
)

// onlyPositive is a filter that drops the values that KEDA reads as 0.
const onlyPositive = " > 0 < +Inf"

// followValues makes the query of a prometheus trigger read its values as KEDA does. An AutoScaler would treat a
// negative value or NaN as a failure, and so never scale down on, for example, the latency of no requests.
func (d *Draft) followValues(q *triggerQuery) {
	original, id := q.profile.Query, q.trigger.id
	switch {
	case q.empty == emptyUnknown:
		return
	case q.empty == emptyZero:
		q.profile.OnEmpty = v1alpha1.EmptyZero
	case q.empty == emptyFails, neverEmpty.MatchString(original):
	case d.scalesToZero():
		d.failsWhenEmpty = true
		d.note(NeedsReview, "By default KEDA treats an empty result of trigger %s as 0, while an AutoScaler keeps the workload awake. If the query is empty whenever there is no work, set onEmpty: Zero in its MetricProfile, or it never scales to zero.", id)
	default:
		d.failsWhenEmpty = true
		d.note(NeedsReview, "By default KEDA treats an empty result of trigger %s as 0, while an AutoScaler does not scale down on it. If the query is empty whenever the service is idle, set onEmpty: Zero in its MetricProfile.", id)
	}
	if isPlainRate(original) {
		return
	}
	value := enclose(original)
	// No value is above +Inf, so the last comparison turns every series into 0.
	query := "# As under KEDA, a negative value, NaN and infinity count as 0.\n" + value + onlyPositive + "\nor " + value + " > bool +Inf"
	if q.empty == emptyFails {
		query = "# As under KEDA, a negative value counts as 0.\nclamp_min(" + value + ", 0)"
	}
	// A query can be too long to repeat, or return a scalar.
	if len(query) > prometheus.MaxTemplateBytes || len(prometheus.CheckQuery(query, prometheus.QueryLimits{})) > 0 {
		d.note(NeedsReview, "If the query of trigger %s returns a negative value or NaN, the draft keeps the count, whereas KEDA may scale down.", id)
		return
	}
	q.profile.Query = query
}

// enclose puts a query in parentheses. A line break ends a trailing comment.
func enclose(query string) string {
	if query = strings.TrimSpace(query); strings.Contains(query, "#") {
		query += "\n"
	}
	return "(" + query + ")"
}

var (
	neverEmpty = regexp.MustCompile(`^[^#]*\s(?i:or)\s+(on\s*\(\s*\)\s*)?vector\(\s*\d+\s*\)\s*$`)

	startsWithAggregation = regexp.MustCompile(`^[\s(]*(?:sum|avg|max|min|count)\s*\(`)
	keepsLabels           = regexp.MustCompile(`\b(?i:by|without|group_right|or)\b`)
	orConstant            = regexp.MustCompile(`\b(?i:or)\s+(on\s*\(\s*\)\s*)?vector\(`)

	labelsAndStrings = regexp.MustCompile(`\{(?:` + promQLString + `|[^{}"'` + "`" + `])*\}|\b(?:by|without)\s*\([\w\s,]*\)`)
	rateOfCounter    = regexp.MustCompile(`\b(?:rate|irate|increase)\(\s*[\w:]*\s*\[\w+\]\s*\)`)
	sumsAndProducts  = regexp.MustCompile(`^(?:sum|avg|max|min|or|vector|[\d.+*()\s])*$`)
)

// isOneSeries reports whether a query evidently has at most one series, because it aggregates over all labels.
func isOneSeries(query string) bool {
	return startsWithAggregation.MatchString(query) && !keepsLabels.MatchString(orConstant.ReplaceAllString(query, ""))
}

// isPlainRate reports whether a query only adds up or multiplies the rates of counters, as most do. It is then
// never negative or NaN, and can stay as its author wrote it.
func isPlainRate(query string) bool {
	return sumsAndProducts.MatchString(rateOfCounter.ReplaceAllString(labelsAndStrings.ReplaceAllString(query, ""), "1"))
}
