package stats_test

import (
	"math"
	"testing"

	"molly/internal/base/stats"
)

// The first data set of Anscombe's quartet (1973).
var (
	xs = []float64{10, 8, 13, 9, 11, 14, 6, 4, 12, 7, 5}
	ys = []float64{8.04, 6.95, 7.58, 8.81, 8.33, 9.96, 7.24, 4.26, 10.84, 4.82, 5.68}
)

func TestKnownValues(t *testing.T) {
	for _, c := range []struct {
		name      string
		got, want float64
	}{
		{"mean of x", stats.Mean(xs), 9},
		{"mean of y", stats.Mean(ys), 7.5009},
		{"minimum", stats.Quantile(xs, 0), 4},
		{"median", stats.Quantile(xs, 0.5), 9},
		{"median of an even number", stats.Quantile([]float64{4, 3, 2, 1}, 0.5), 2},
		{"p90", stats.Quantile(xs, 0.9), 13},
		{"maximum", stats.Quantile(xs, 1), 14},
		{"empty quantile", stats.Quantile(nil, 0.5), 0},
		{"correlation", stats.Correlation(xs, ys), 0.8164},
		{"opposite, with a large mean", stats.Correlation([]float64{1e9 + 1, 1e9 + 2, 1e9 + 3}, []float64{6, 4, 2}), -1},
	} {
		if !(math.Abs(c.got-c.want) < 1e-4) {
			t.Errorf("%s: %v, want %v", c.name, c.got, c.want)
		}
	}
}

func TestConstantSampleHasNoCorrelation(t *testing.T) {
	flat, rising := []float64{0.1, 0.1, 0.1}, []float64{1, 2, 4}
	for _, r := range []float64{stats.Correlation(flat, rising), stats.Correlation(rising, flat), stats.Correlation(nil, nil)} {
		if !math.IsNaN(r) {
			t.Errorf("%v, want NaN", r)
		}
	}
}
