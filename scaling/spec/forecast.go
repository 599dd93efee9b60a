package spec

import (
	"time"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/scaling/prometheus"
)

// maxPastBytes is enough for the past of 3,000 Deployments, unless the endpoint allows less.
const maxPastBytes = 32 << 20

// PastLoadQuery turns the query of a metric into that for its past load. The result is empty without a
// forecast, and for the average of an unknown number of pods.
func PastLoadQuery(a *v1alpha1.AutoScaler, profile *v1alpha1.MetricProfile, q prometheus.MetricQuery, now time.Time) []prometheus.MetricQuery {
	average := profile.Spec.Semantics == v1alpha1.SemanticsPerReplicaAverage
	switch {
	case a.ForecastMode() == v1alpha1.ForecastOff, average && q.Pods == "":
		return nil
	case average:
		q.Load = "(" + q.Load + "\n) * (" + q.Pods + "\n)" // a query may end with a comment
	case q.ArrivalRate != "": // the length of a backlog depends on the replicas
		q.Load = q.ArrivalRate
	}
	q.Load = prometheus.NarrowToPods(q.Load, a.Spec.TargetRef.Name)
	q.Pods, q.ArrivalRate, q.Freshness = "", "", ""
	q.Tenant, q.MaxAge, q.MaxResponseBytes = prometheus.PastTenant, prometheus.PastLength, maxPastBytes
	zone, _ := loadZone(a.Spec.Forecast.TimeZone) // UTC, if it was stored without admission
	for i := range q.PastDays {
		q.PastDays[i] = now.Sub(now.In(zone).AddDate(0, 0, -i-1)) // some days have 23 or 25 hours
	}
	return []prometheus.MetricQuery{q}
}
