package spec

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/metrics/prometheus"
	"example.com/platform/autoscale-operator/test/env/builders"
)

func unchanged(*v1alpha1.MetricProfileSpec) {}

// pastQuery is that of an AutoScaler with a forecast at a time.
func pastQuery(t *testing.T, zone string, now time.Time, change func(*v1alpha1.MetricProfileSpec)) (past prometheus.MetricQuery, ok bool) {
	t.Helper()
	a := builders.MakeAutoScaler("production", "web").Metric("load", "total", "100").Obj()
	a.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastObserve, TimeZone: zone}
	profile := builders.MakeMetricProfile("total").Query("sum(rate(x[1m])) # requests").Obj()
	change(&profile.Spec)
	q, err := MetricQuery(a, 0, profile)
	require.NoError(t, err)
	queries := PastLoadQuery(a, profile, q, now)
	if len(queries) == 0 {
		return past, false
	}
	return queries[0], true
}

func TestThePastLoadOfAMetricIsThatOfTheWholeService(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*v1alpha1.MetricProfileSpec)
		want   string
	}{
		"a total": {unchanged, "sum(rate(x[1m])) # requests"},
		"the arrivals of a backlog": {func(s *v1alpha1.MetricProfileSpec) {
			s.Semantics, s.ArrivalRateQuery, s.ClearanceSeconds = v1alpha1.SemanticsBacklog, "sum(rate(in[1m]))", 60
		}, "sum(rate(in[1m]))"},
		"an average times its pods": {func(s *v1alpha1.MetricProfileSpec) {
			s.Semantics, s.Query = v1alpha1.SemanticsPerReplicaAverage, "avg(x) # CPU"
		}, "(avg(x) # CPU\n) * (count by () (count by (pod) (x) unless on (pod) vector(0))\n)"},
		"an average of unknown pods": {func(s *v1alpha1.MetricProfileSpec) {
			s.Semantics, s.Query = v1alpha1.SemanticsPerReplicaAverage, "sum(x) / count(x)"
		}, ""},
	} {
		q, ok := pastQuery(t, "", noon, tc.change)
		assert.Equal(t, tc.want != "", ok, name)
		if ok {
			assert.Equal(t, tc.want, q.Load, name)
			assert.Empty(t, q.Pods+q.ArrivalRate+q.Freshness, name)
		}
	}
}

func TestTheQueryForThePastStaysTheSameAndIsSharedPerTarget(t *testing.T) {
	perTarget := func(s *v1alpha1.MetricProfileSpec) { s.Series = v1alpha1.SeriesPerTarget }
	first, _ := pastQuery(t, "Europe/Berlin", noon, perTarget)
	later, _ := pastQuery(t, "Europe/Berlin", noon.Add(11*time.Hour+time.Second), perTarget)
	assert.Equal(t, first, later)
	elsewhere, _ := pastQuery(t, "", noon, perTarget)
	assert.Equal(t, first, elsewhere, "of another time zone")
	assert.NotContains(t, first.Load+first.Tenant, "production")
}

// On 25 October 2026 the clocks of Berlin went back an hour: 9:00 of the day before is 25 hours ago.
func TestADayWithAClockChangeIsLookedUpByItsClock(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	require.NoError(t, err)
	for day, want := range map[int][]float64{
		24: {24, 48, 72}, 25: {25, 49, 73}, 26: {24, 49, 73}, 27: {24, 48, 73}, 28: {24, 48, 72},
	} {
		q, _ := pastQuery(t, "Europe/Berlin", time.Date(2026, 10, day, 9, 0, 0, 0, berlin), unchanged)
		for i, hours := range want {
			assert.InDelta(t, hours, q.PastDays[i].Hours(), 0, "on October %d, %d days ago", day, i+1)
		}
	}
	spring, _ := pastQuery(t, "Europe/Berlin", time.Date(2026, 3, 29, 9, 0, 0, 0, berlin), unchanged)
	assert.Equal(t, 23*time.Hour, spring.PastDays[0])
}

func TestAnUnknownTimeZoneOfAForecastIsRefused(t *testing.T) {
	a := builders.MakeAutoScaler("production", "web").Metric("load", "total", "100").Obj()
	a.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastScale, TimeZone: "Berlin"}
	errs := ValidateAutoScaler(a, v1alpha1.DefaultLimits)
	require.Len(t, errs, 1)
	assert.Equal(t, "spec.forecast.timeZone", errs[0].Field)
	assert.True(t, IsValid(a), "a stored one counts as UTC")
}
