// Package stats computes descriptive statistics of samples.
package stats

import (
	"math"
	"slices"
)

// Mean returns the arithmetic mean, or NaN for an empty sample.
func Mean(sample []float64) float64 {
	sum := 0.0
	for _, x := range sample {
		sum += x
	}
	return sum / float64(len(sample))
}

// Quantile returns the smallest value that is at least as large as the share p of the sample, or 0
// for an empty sample. p must be from 0 to 1.
func Quantile(sample []float64, p float64) float64 {
	if len(sample) == 0 {
		return 0
	}
	sorted := slices.Clone(sample)
	slices.Sort(sorted)
	rank := int(math.Ceil(p * float64(len(sorted))))
	return sorted[max(rank, 1)-1]
}

// Correlation returns Pearson's correlation coefficient of two samples of equal length, or NaN if
// either is constant.
func Correlation(xs, ys []float64) float64 {
	// The rounded mean of a constant sample can differ from its value, so the variance cannot decide this.
	if constant(xs) || constant(ys) {
		return math.NaN()
	}
	meanX, meanY := Mean(xs), Mean(ys)
	var xx, yy, xy float64
	for i := range xs {
		dx, dy := xs[i]-meanX, ys[i]-meanY
		xx += dx * dx
		yy += dy * dy
		xy += dx * dy
	}
	return xy / math.Sqrt(xx*yy)
}

func constant(sample []float64) bool {
	return len(sample) == 0 || slices.Min(sample) == slices.Max(sample)
}
