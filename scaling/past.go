package scaling

import (
	"math"
	"slices"
	"time"
)

const (
	// ForecastDays is the number of previous days that a forecast is based on.
	ForecastDays = 7
	// MinForecastDays is the fewest of those days whose load must be known.
	MinForecastDays = 3
	// PastLoadStep is the time between two values of a PastLoad.
	PastLoadStep = time.Minute
	// PatternStep is the time between the values in which a daily pattern is detected.
	PatternStep = 30 * time.Minute
	// minDailyCorrelation is how closely a load must follow the previous day's to have a daily pattern.
	minDailyCorrelation = 0.5
)

// PastLoad is the load of the previous days, yesterday first, in the unit of the metric's target.
type PastLoad []PastDay

// PastDay is the load of one previous day.
type PastDay struct {
	// Start is the time of today that corresponds to the first value.
	Start time.Time
	// Values are one PastLoadStep apart. NaN, negative and infinite values are unknown.
	Values []float32
}

// PastDayAges returns how long ago the clocks of a time zone showed the same time on each of the previous
// days. Around a daylight saving change, a day has 23 or 25 hours.
func PastDayAges(now time.Time, zone *time.Location) (ages [ForecastDays]time.Duration) {
	local := now.In(zone)
	for i := range ages {
		daysAgo := i + 1
		ages[i] = now.Sub(local.AddDate(0, 0, -daysAgo))
	}
	return ages
}

// Forecast returns the growth to expect between now and lookahead later:
//
//	growth  = second highest, over the days, of (peak within the look-ahead - load at this time)
//	highest = highest of those peaks
//
// A day with a gap in that period is left out. With fewer than MinForecastDays there is no forecast.
func (p PastLoad) Forecast(now time.Time, lookahead time.Duration) Forecast {
	forecast := Forecast{Growth: math.Inf(-1)}
	highestGrowth := math.Inf(-1)
	for _, day := range p {
		period, known := day.period(now, min(lookahead, MaxLookahead))
		if !known {
			continue
		}
		peak := float64(slices.Max(period[1:]))
		growth := peak - float64(period[0])

		forecast.Days++
		forecast.Highest = max(forecast.Highest, peak)
		// Of this day and the best one so far, the lower is a candidate for second place.
		forecast.Growth = max(forecast.Growth, min(growth, highestGrowth))
		highestGrowth = max(highestGrowth, growth)
	}
	if forecast.Days < MinForecastDays {
		return Forecast{}
	}
	return forecast
}

// period returns the day's values from now until lookahead later, rounded up to whole steps. It reports
// false unless there are at least two and all are known.
func (d PastDay) period(now time.Time, lookahead time.Duration) ([]float32, bool) {
	if lookahead <= 0 || now.Before(d.Start) {
		return nil, false
	}
	first := int(now.Sub(d.Start) / PastLoadStep)
	last := first + int((lookahead+PastLoadStep-1)/PastLoadStep)
	if last >= len(d.Values) {
		return nil, false
	}
	values := d.Values[first : last+1]
	isUnknown := func(value float32) bool { return !isLoad(float64(value)) }
	return values, !slices.ContainsFunc(values, isUnknown)
}

// RepeatsDaily reports whether a load with perDay values a day has a daily pattern, which means that its
// correlation with the load of the day before is above 0.5. Unknown values are left out.
func RepeatsDaily[N float32 | float64](values []N, perDay int) bool {
	var days correlation
	for i := perDay; i < len(values); i++ {
		today, dayBefore := float64(values[i]), float64(values[i-perDay])
		if isLoad(today) && isLoad(dayBefore) {
			days.add(today, dayBefore)
		}
	}
	// The shortest usable history has MinForecastDays-1 days with a day before. Half of that must be known.
	minPairs := (MinForecastDays - 1) * float64(perDay) / 2
	return days.pairs >= minPairs && days.exceeds(minDailyCorrelation)
}

// correlation holds the sums for Pearson's correlation coefficient of x and y.
type correlation struct {
	pairs               float64
	sumX, sumY          float64
	sumXX, sumYY, sumXY float64
}

func (c *correlation) add(x, y float64) {
	c.pairs++
	c.sumX += x
	c.sumY += y
	c.sumXX += x * x
	c.sumYY += y * y
	c.sumXY += x * y
}

// exceeds reports whether the coefficient is above a threshold. It does not divide, because the variance
// of a constant load is 0.
func (c *correlation) exceeds(threshold float64) bool {
	covariance := c.pairs*c.sumXY - c.sumX*c.sumY
	varianceX := c.pairs*c.sumXX - c.sumX*c.sumX
	varianceY := c.pairs*c.sumYY - c.sumY*c.sumY
	return covariance > threshold*math.Sqrt(varianceX*varianceY)
}
