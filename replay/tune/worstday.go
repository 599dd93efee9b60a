package tune

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// worstDay describes the worst of the later days. hpa may be nil.
func (h *history) worstDay(today, autoscaler, hpa *timeline) Day {
	type rating struct {
		from        time.Duration
		ours, today time.Duration
		peak        float64
	}
	length := max(h.step, day.Truncate(h.step))
	var days []rating
	for from := h.split; from < h.length(); from += length {
		ours := autoscaler.between(from, from+length)
		r := rating{from: from, ours: ours.figures(0).Shortage, today: today.between(from, from+length).figures(0).Shortage}
		for i := range ours {
			r.peak = max(r.peak, ours[i].needed)
		}
		days = append(days, r)
	}
	worst := slices.MaxFunc(days, func(a, b rating) int {
		return cmp.Or(cmp.Compare(a.ours, b.ours), cmp.Compare(a.today, b.today), cmp.Compare(a.peak, b.peak))
	})
	// If the history ends within that day, the chart starts sooner instead of being shorter.
	to := min(worst.from+length, h.length())
	from := max(h.split, to-length)

	d := Day{Start: h.start.Add(from), Step: h.step, Needed: slices.Repeat([]float64{math.NaN()}, int((to-from)/h.step))}
	for _, s := range autoscaler.between(from, to) {
		d.Needed[(s.from-from)/h.step] = s.needed
	}
	d.Today, d.AutoScaler = today.fewestReady(from, to), autoscaler.fewestReady(from, to)
	if hpa != nil {
		d.HPA = hpa.fewestReady(from, to)
	}
	return d
}

// fewestReady has a value for each step of a period. A step with an unknown load repeats the value before it.
func (t *timeline) fewestReady(from, to time.Duration) []int32 {
	var ready int32
	if before, _ := t.split(from); len(before) > 0 {
		ready = before[len(before)-1].ready
	}
	var series []int32
	for at := from; at < to; at += t.step {
		if step := t.between(at, at+t.step); len(step) > 0 {
			ready = slices.MinFunc(step, func(a, b span) int { return cmp.Compare(a.ready, b.ready) }).ready
		}
		series = append(series, ready)
	}
	return series
}
