package simulate

import "time"

// Faults are injected query failures. They depend only on the time and the metric, so they are the same for
// every autoscaler and run.
type Faults struct {
	// Failing is the share of queries that fail.
	Failing float64
	// Late is the share of queries that return the previous poll's value, as after a late scrape.
	Late float64
}

// apply copies load to seen and injects faults. before is the load at the previous decision, if any.
func (f *Faults) apply(at time.Time, load, before, seen []Load) {
	copy(seen, load)
	for i := range seen {
		if i < len(before) && f.Late > 0 && draw(at, 2*i) < f.Late {
			seen[i] = before[i]
		}
		seen[i].Failed = f.Failing > 0 && draw(at, 2*i+1) < f.Failing
	}
}

// draw is a number from 0 to below 1 that looks random: the finalizer of SplitMix64.
func draw(at time.Time, stream int) float64 {
	const bits = 53                                                                    // of a float64's mantissa
	x := uint64(at.UnixMicro())*0x9e3779b97f4a7c15 + uint64(stream)*0xd1342543de82ef95 //nolint:gosec // any bits will do
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return float64((x^x>>31)>>(64-bits)) / (1 << bits)
}
