// Package stats summarizes series in which NaN stands for a value that is not known.
package stats

import (
	"math"
	"slices"
)

// Known returns the values that are not NaN.
func Known(values []float64) []float64 { return slices.DeleteFunc(slices.Clone(values), math.IsNaN) }

// Sum is NaN if any value is.
func Sum(values []float64) float64 {
	var sum float64
	for _, v := range values {
		sum += v
	}
	return sum
}

// Mean returns the mean of the known values, or NaN if there is none.
func Mean(values []float64) float64 {
	known := Known(values)
	return Sum(known) / float64(len(known))
}

// Quantile returns the known value that a share of them lies below, or NaN if there is none.
func Quantile(values []float64, share float64) float64 {
	known := Known(values)
	if len(known) == 0 {
		return math.NaN()
	}
	slices.Sort(known)
	return known[min(len(known)-1, int(share*float64(len(known))))]
}

// Share returns the share of the known values that meet a condition, or 0 if there is none.
func Share(values []float64, meets func(float64) bool) float64 {
	known := Known(values)
	total := len(known)
	others := slices.DeleteFunc(known, meets)
	return float64(total-len(others)) / float64(max(1, total))
}
