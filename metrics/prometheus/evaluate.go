package prometheus

import (
	"fmt"
	"math"

	"example.com/platform/autoscale-operator/scaling"
)

// noDataAdvice names the usual causes of a result without series: a typo, and a range that holds fewer than two samples.
const noDataAdvice = "check that its metric name, labels and parameters match the series in Prometheus, " +
	"then that the range of any rate covers two scrape intervals plus the samples' delay (docs/tasks/metric-profiles.md#rates)"

// evaluate returns the metric's sample. A doubtful load may be too low, so it is used to
// scale up only. An arrival rate or a source that is unknown makes the load doubtful.
func (m *MetricQuery) evaluate(r *results) scaling.Sample {
	if m.IsPast() && r.of[loadExpr].reason == "" {
		return scaling.Sample{Validity: scaling.Valid, Past: r.past[m.target()]}
	}
	if m.isEarlier {
		return m.evaluateEarlier(r)
	}
	s := m.value(r.of[loadExpr], m.OnEmptyZero)
	if s.Validity == scaling.Invalid {
		return s
	}
	if r.of[podsExpr] != nil {
		count := m.value(r.of[podsExpr], false)
		if count.Validity == scaling.Invalid && count.Reason != ReasonNoData {
			return count // the average of an unknown number is no load
		}
		s.Replicas = int32(min(count.Value, math.MaxInt32))
		if count.Validity == scaling.ScaleUpOnly {
			s = doubt(s, "number of pods: ", count)
		}
	}
	if r.of[arrivalRateExpr] != nil {
		rate := m.value(r.of[arrivalRateExpr], m.OnEmptyZero)
		s.ArrivalRate = rate.Value
		s = doubt(s, "arrival rate: ", rate)
	}
	if r.of[freshnessExpr] != nil {
		s = doubt(s, "freshness: ", m.freshness(r.of[freshnessExpr]))
	}
	return s
}

// doubt makes a valid sample ScaleUpOnly where another that it depends on is not valid.
func doubt(s scaling.Sample, prefix string, other scaling.Sample) scaling.Sample {
	if s.Validity == scaling.Valid && other.Validity != scaling.Valid {
		s.Validity, s.Reason, s.Message = scaling.ScaleUpOnly, other.Reason, prefix+other.Message
	}
	return s
}

// freshness is valid where the load's source is fresh.
func (m *MetricQuery) freshness(r *result) scaling.Sample {
	f := m.value(r, false)
	switch {
	case f.Reason == ReasonNoData:
		return r.sample(scaling.Invalid, ReasonFreshnessUnknown, "the query matched no series, so the state of the source is unknown (%s)", f.Reason)
	case f.Validity == scaling.Invalid:
		f.Message, f.Reason = fmt.Sprintf("%s (%s)", f.Message, f.Reason), ReasonFreshnessUnknown
	case m.MaxSourceAge > 0 && f.Value > m.MaxSourceAge.Seconds():
		return r.sample(scaling.Invalid, ReasonStaleSource, "the source of the load is older than the %s that the profile allows", m.MaxSourceAge)
	case m.MaxSourceAge <= 0 && f.Value < m.MinHealthyShare:
		return r.sample(scaling.Invalid, ReasonStaleSource, "the share of healthy targets is below the %g that the profile asks for", m.MinHealthyShare)
	}
	return f
}

// value reads the metric's own number from a result.
func (m *MetricQuery) value(r *result, emptyIsZero bool) scaling.Sample {
	if r.reason != "" {
		return scaling.Sample{Reason: r.reason, Message: r.message}
	}
	if r.pods != nil {
		return m.usage(r)
	}
	p, problem := m.selectPoint(r, emptyIsZero)
	if problem.Reason != "" {
		return problem
	}
	s := m.check(r, p)
	if s.Validity != scaling.Invalid {
		s.Value = p.value + 0 // turns -0 into 0
	}
	return s
}

// selectPoint returns the metric's point, or why there is not exactly one.
func (m *MetricQuery) selectPoint(r *result, emptyIsZero bool) (p point, problem scaling.Sample) {
	single := m.Series.single()
	p, found := r.targets[m.target()]
	switch {
	// Series without the labels of a target are no load of 0 for every target.
	case !found && emptyIsZero && (r.count == 0 || len(r.targets) > 0):
		p.at = r.arrived.Add(r.clockOffset)
	case !found && single:
		problem = r.sample(scaling.Invalid, ReasonNoData, "the query matched no series; %s. "+
			"Only if they are right and the series disappears without load, set the profile's onEmpty to Zero", noDataAdvice)
	case !found:
		problem = r.sample(scaling.Invalid, ReasonNoData, "the query returned no series whose labels %s and %s name this workload; %s",
			m.Series.Namespace, m.Series.Target, noDataAdvice)
	case p.kind == duplicate && single:
		problem = r.sample(scaling.Invalid, ReasonMultipleSeries, "the query returned %d series; aggregate them into one, for example with sum()", r.count)
	case p.kind == duplicate:
		problem = r.sample(scaling.Invalid, ReasonDuplicateSeries, "the query returned several series for this workload; aggregate them into one, for example with sum by (%s, %s)",
			m.Series.Namespace, m.Series.Target)
	case p.kind == histogram:
		problem = r.sample(scaling.Invalid, ReasonHistogramSample, "the query returned a native histogram; reduce it to a number, for example with histogram_count()")
	}
	return p, problem
}

// check returns a point's validity by its value, its time and what the server reports.
func (m *MetricQuery) check(r *result, p point) scaling.Sample {
	const mustBe = "the value must be a finite number of at least 0"
	age := r.arrived.Sub(p.at.Add(-r.clockOffset))
	switch {
	case math.IsNaN(p.value):
		return r.sample(scaling.Invalid, scaling.ReasonInvalidValue, "the query returned NaN, often a division by zero; %s", mustBe)
	case math.IsInf(p.value, 0):
		return r.sample(scaling.Invalid, scaling.ReasonInvalidValue, "the query returned an infinite value; %s", mustBe)
	case p.value < 0:
		return r.sample(scaling.Invalid, scaling.ReasonInvalidValue, "the query returned a negative value; %s", mustBe)
	case age < -MaxClockSkew:
		return r.sample(scaling.ScaleUpOnly, ReasonFutureSample, "the sample is more than %s ahead of the operator's clock; compare the clocks", MaxClockSkew)
	case age > m.MaxAge:
		return r.sample(scaling.ScaleUpOnly, ReasonStaleSample, "the sample is older than the %s that the metric allows", m.MaxAge)
	case r.message != "":
		return r.sample(scaling.ScaleUpOnly, ReasonPartialResponse, "the response may be incomplete, so nothing is scaled down; the server warns: %s", r.message)
	case r.clockOffset != 0:
		return r.sample(scaling.Valid, "", "the server's clock and the operator's differ by more than %s, which is corrected", MaxClockSkew)
	}
	return scaling.Sample{Validity: scaling.Valid}
}

func (r *result) sample(v scaling.Validity, reason, format string, args ...any) scaling.Sample {
	return scaling.Sample{Validity: v, Reason: reason, Message: fmt.Sprintf("endpoint %q: ", r.endpoint) + fmt.Sprintf(format, args...)}
}
