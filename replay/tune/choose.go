package tune

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"
)

const (
	// minSaving is the share of the replica-hours that is worth a change.
	minSaving = 0.02
	// costOfDifference is the share that each changed setting must save to be worth its place in the manifest.
	costOfDifference = 0.005
	// coarseSteps is the number of steps from the highest to the lowest targets in the first pass.
	coarseSteps = 12
	// refined is the number of the first pass's results that get a second pass with finer steps.
	refined = 3
	// finestStep is the ratio between two targets at which the second pass ends.
	finestStep = 1.02
	// moreChanges is the share by which a shorter window may add to the changes of the count.
	moreChanges = 0.25
)

// chooser searches the settings of one kind of autoscaler. It only ever sees the earlier days.
//
// The first pass takes each window, with and without a forecast, and lowers the targets in coarse steps until they
// cost more than the best settings so far. The second pass tries finer steps around the best results. The minimum
// needs no pass: each replay shows which minimum would bring it within the budget, and a second replay checks that.
type chooser struct {
	space  *space
	budget *budget
	replay func(Settings) (spans, error)
	// todayFits is set if today's settings are within the budget.
	todayFits bool
	// mostChanges bounds the changes of the count under a shorter window than today's.
	mostChanges int

	// best are today's settings until others have a lower price than bestPrice.
	best       Settings
	bestPrice  float64
	found      bool
	candidates []Candidate
	trials     []trial
}

// trial is a replay with today's minimum.
type trial struct {
	settings Settings
	factor   float64
	// cost is its replica-hours. price is the estimate with the minimum that it needs, or +Inf if none is enough.
	cost, price float64
}

func newChooser(s *space, today spans, b *budget, replay func(Settings) (spans, error)) *chooser {
	c := &chooser{space: s, budget: b, replay: replay, best: s.today, bestPrice: math.Inf(1)}
	f := today.figures(0)
	c.mostChanges = int(float64(f.Changes) * (1 + moreChanges))
	if c.todayFits = f.Shortage <= allowedShortage(f, b.maxShortage); c.todayFits {
		c.bestPrice = f.ReplicaHours * (1 - minSaving)
	}
	return c
}

func (c *chooser) verdict() Verdict {
	switch {
	case c.found:
		return Change
	case c.todayFits:
		return Keep
	}
	return OverBudget
}

func (c *chooser) search(withForecast bool) error {
	forecasts := []bool{false}
	if withForecast {
		forecasts = []bool{true, false}
	}
	step := math.Pow(c.space.highestFactor()/lowestFactor, 1.0/coarseSteps)
	var results []trial
	for _, forecast := range forecasts {
		for _, window := range c.space.windows {
			result, err := c.descend(step, window, forecast)
			if err != nil {
				return err
			}
			results = append(results, result)
		}
	}
	slices.SortStableFunc(results, func(a, b trial) int { return cmp.Compare(a.price, b.price) })
	for _, result := range results[:min(refined, len(results))] {
		if err := c.refine(result, step); err != nil {
			return err
		}
	}
	return nil
}

// descend lowers the targets step by step, and returns the trial with the lowest price.
func (c *chooser) descend(step float64, window time.Duration, forecast bool) (trial, error) {
	factors := []float64{1}
	for i := range coarseSteps + 1 {
		factors = append(factors, c.space.highestFactor()/math.Pow(step, float64(i)))
	}
	slices.Sort(factors)
	if c.isHopeless(window, forecast) {
		return trial{price: math.Inf(1)}, nil
	}
	var best trial
	for _, factor := range slices.Backward(factors) {
		t, err := c.try(factor, window, forecast)
		if err != nil {
			return trial{}, err
		}
		if best.factor == 0 || t.price < best.price {
			best = t
		}
		if t.cost >= c.bestPrice { // lower targets only cost more
			break
		}
	}
	return best, nil
}

// refine tries the targets on both sides of the best trial, and halves the step each time.
func (c *chooser) refine(best trial, step float64) error {
	if c.isHopeless(best.settings.ScaleDownWindow, best.settings.Forecast) {
		return nil
	}
	for step > finestStep && !math.IsInf(best.price, 1) {
		step = math.Sqrt(step)
		for _, factor := range []float64{best.factor * step, best.factor / step} {
			t, err := c.try(factor, best.settings.ScaleDownWindow, best.settings.Forecast)
			if err != nil {
				return err
			}
			if t.price < best.price {
				best = t
			}
		}
	}
	return nil
}

// isHopeless reports whether even the highest targets have cost more than the best settings so far, with this window
// or a shorter one. Lower targets and a longer window only add to that.
func (c *chooser) isHopeless(window time.Duration, forecast bool) bool {
	return slices.ContainsFunc(c.trials, func(t trial) bool {
		return t.cost >= c.bestPrice && t.factor >= c.space.highestFactor() && t.settings.ScaleDownWindow <= window && t.settings.Forecast == forecast
	})
}

// try replays settings with today's minimum, and again with a higher one if that promises to be the best so far.
func (c *chooser) try(factor float64, window time.Duration, forecast bool) (trial, error) {
	s := c.space.settings(factor, window, forecast)
	if i := slices.IndexFunc(c.trials, func(t trial) bool { return t.settings.Equal(s) }); i >= 0 {
		return c.trials[i], nil
	}
	replay, err := c.consider(s)
	if err != nil {
		return trial{}, err
	}
	t := trial{settings: s, factor: factor, cost: replay.figures(0).ReplicaHours, price: math.Inf(1)}
	if minimum, ok := c.lowestMinimum(replay); ok && c.isAcceptable(s, replay.figures(minimum)) {
		s.MinReplicas = minimum
		t.price = c.price(s, replay.figures(minimum))
	}
	c.trials = append(c.trials, t)
	if s.MinReplicas > t.settings.MinReplicas && t.price < c.bestPrice {
		_, err = c.consider(s)
	}
	return t, err
}

// lowestMinimum estimates which minimum brings a replay within the budget.
func (c *chooser) lowestMinimum(replay spans) (minimum int32, ok bool) {
	lowest := c.space.today.MinReplicas
	count := int(c.space.highestMinimum-lowest) + 1
	above := sort.Search(count, func(i int) bool { return c.budget.fits(replay, lowest+int32(i)) }) //nolint:gosec // below count, an int32
	return lowest + int32(above), above < count                                                     //nolint:gosec // at most count
}

// consider replays settings, and keeps them if they are the best so far.
func (c *chooser) consider(s Settings) (spans, error) {
	replay, err := c.replay(s)
	if err != nil {
		return nil, err
	}
	f := replay.figures(0)
	c.candidates = append(c.candidates, Candidate{Settings: s, Earlier: f})
	if price := c.price(s, f); price < c.bestPrice && !s.Equal(c.space.today) && c.isAcceptable(s, f) && c.budget.fits(replay, 0) {
		c.best, c.bestPrice, c.found = s, price, true
	}
	return replay, nil
}

// isAcceptable reports whether settings can scale up, and do not buy their saving with churn.
func (c *chooser) isAcceptable(s Settings, f Figures) bool {
	return c.space.isInReach(s) && (s.ScaleDownWindow >= c.space.today.ScaleDownWindow || f.Changes <= c.mostChanges)
}

// price is the cost by which settings are ranked.
func (c *chooser) price(s Settings, f Figures) float64 {
	return f.ReplicaHours * (1 + costOfDifference*float64(s.differences(c.space.today)))
}
