package simulate

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"example.com/platform/autoscale-operator/api/v1alpha1"
	"example.com/platform/autoscale-operator/test/env/builders"
)

// decideEachMinute gives a policy with a forecast a load for some days, with pods that are ready at once, and
// passes each count to observe.
func decideEachMinute(t *testing.T, p *Policy, from time.Time, days int, load func(time.Time) Load, observe func(time.Time, int32)) {
	t.Helper()
	p.Forecast(2 * time.Minute)
	replicas := int32(2)
	for at := from; at.Before(from.AddDate(0, 0, days)); at = at.Add(time.Minute) {
		d, err := p.Decide(at, replicas, replicas, []Load{load(at)})
		require.NoError(t, err)
		replicas = d.Replicas
		observe(at, replicas)
	}
}

func TestPolicyForecast(t *testing.T) {
	monday := time.Date(2026, 10, 19, 0, 0, 0, 0, time.UTC)
	web := func() *builders.AutoScaler {
		return builders.MakeAutoScaler("shop", "web").Bounds(2, 100).Poll(60).UpAtOnce()
	}
	profile := func(semantics v1alpha1.MetricSemantics, query string) *v1alpha1.MetricProfile {
		p := builders.MakeMetricProfile("load").Query(query).Obj()
		p.Spec.Semantics = semantics
		return p
	}
	officeHours := func(zone *time.Location) func(time.Time) Load {
		return func(at time.Time) Load {
			if hour := at.In(zone).Hour(); hour >= 9 && hour < 17 {
				return Load{Value: 1000}
			}
			return Load{Value: 200}
		}
	}
	// countAt returns the count at a time within the first nine days.
	countAt := func(t *testing.T, a *v1alpha1.AutoScaler, p *v1alpha1.MetricProfile, zone *time.Location, when time.Time) (count int32) {
		t.Helper()
		policy := NewPolicy(a, []*v1alpha1.MetricProfile{p}, []int{0})
		decideEachMinute(t, policy, monday, 9, officeHours(zone), func(at time.Time, replicas int32) {
			if at.Equal(when) {
				count = replicas
			}
		})
		return count
	}

	t.Run("does not take the length of a backlog for arrivals when there are none", func(t *testing.T) {
		queue := profile(v1alpha1.SemanticsBacklog, "sum(queued)")
		queue.Spec.ArrivalRateQuery, queue.Spec.ClearanceSeconds = "sum(rate(arrived[1m]))", 60
		counts := func(idleArrivals float64) (all []int32) {
			load := func(at time.Time) Load {
				switch {
				case at.Hour() >= 9 && at.Hour() < 17:
					return Load{Value: 600, Arrivals: 100}
				case at.Hour() == 17:
					return Load{Value: 600, Arrivals: idleArrivals}
				}
				return Load{Arrivals: idleArrivals}
			}
			policy := NewPolicy(web().Metric("queue", "load", "10").Obj(), []*v1alpha1.MetricProfile{queue}, []int{0})
			decideEachMinute(t, policy, monday, 5, load, func(_ time.Time, replicas int32) { all = append(all, replicas) })
			return all
		}
		none, hardlyAny := counts(0), counts(1e-12)
		assert.EqualValues(t, 11, slices.Max(none))
		assert.True(t, slices.Equal(hardlyAny, none), "the counts are the same as with hardly any arrivals")
	})

	for name, tc := range map[string]struct {
		autoscaler *builders.AutoScaler
		profile    *v1alpha1.MetricProfile
		want       int32
	}{
		"anticipates a total":                        {web().Metric("load", "load", "100"), profile(v1alpha1.SemanticsTotal, "sum(x)"), 10},
		"anticipates an average over pods":           {web().Metric("load", "load", "100"), profile(v1alpha1.SemanticsPerReplicaAverage, "avg(x)"), 10},
		"has no history of an average without pods":  {web().Metric("load", "load", "100"), profile(v1alpha1.SemanticsPerReplicaAverage, "sum(x) / count(x)"), 2},
		"has no history of the resource metrics API": {web().Utilization(v1alpha1.ResourceCPU, 100), nil, 2},
	} {
		t.Run(name, func(t *testing.T) {
			beforeTheRise := monday.AddDate(0, 0, 5).Add(8*time.Hour + 58*time.Minute)
			assert.Equal(t, tc.want, countAt(t, tc.autoscaler.Obj(), tc.profile, time.UTC, beforeTheRise))
		})
	}

	t.Run("follows the clocks of its time zone", func(t *testing.T) {
		berlin, err := time.LoadLocation("Europe/Berlin")
		require.NoError(t, err)
		a := web().Metric("load", "load", "100").Obj()
		a.Spec.Forecast = &v1alpha1.Forecast{Mode: v1alpha1.ForecastScale, TimeZone: berlin.String()}
		total := profile(v1alpha1.SemanticsTotal, "sum(x)")
		// The clocks went back an hour on October 25.
		assert.EqualValues(t, 2, countAt(t, a, total, berlin, time.Date(2026, 10, 25, 7, 58, 0, 0, berlin)))
		assert.EqualValues(t, 10, countAt(t, a, total, berlin, time.Date(2026, 10, 25, 8, 58, 0, 0, berlin)))
	})
}
