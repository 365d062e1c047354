package perf

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"molly/internal/base/stats"
	"molly/node"
)

// Baseline is the part of a result that a later analysis is compared with.
type Baseline struct {
	Condition string    `json:"condition"`
	Seed      uint64    `json:"seed"`
	Model     Model     `json:"model"`
	Seconds   []float64 `json:"seconds"`           // completion time by run
	Version   int       `json:"version,omitempty"` // of the file format; 0 means 1
}

// Baseline returns the baseline of a result. Use Options.All, or the sample ends at an anomaly.
func (r *Result) Baseline() *Baseline {
	b := &Baseline{Condition: r.Condition, Seed: r.Seed, Model: r.Model}
	for _, t := range r.Times {
		b.Seconds = append(b.Seconds, t.Seconds())
	}
	return b
}

func (b *Baseline) validate() error {
	if n := len(b.Seconds); n < minRuns || n > maxTimes {
		return fmt.Errorf("the baseline has %d runs; expected %d to %d", n, minRuns, maxTimes)
	}
	if slices.Min(b.Seconds) < 0 || slices.Max(b.Seconds) > node.MaxDuration.Seconds() {
		return errors.New("the baseline's times must be between 0 and a year")
	}
	return nil
}

// Change compares one statistic of the completion times with the baseline.
type Change struct {
	Statistic     string // mean, median or p95
	Before, After time.Duration
	Low, High     time.Duration // 95% confidence interval of After − Before
	Regressed     bool          // the whole interval exceeds the tolerance
}

const resamples = 1000

// compare uses a percentile bootstrap that resamples pairs of runs with the same seed.
func compare(before, after []float64, tolerance float64) []Change {
	change := func(name string, statistic func([]float64) float64) Change {
		random := rand.New(rand.NewPCG(1, 1))
		x, y := make([]float64, len(before)), make([]float64, len(before))
		differences := make([]float64, resamples)
		for i := range differences {
			for j := range x {
				pick := random.IntN(len(x))
				x[j], y[j] = before[pick], after[pick]
			}
			differences[i] = statistic(y) - statistic(x)
		}
		low, high := stats.Quantile(differences, 0.025), stats.Quantile(differences, 0.975)
		return Change{
			Statistic: name, Regressed: low > tolerance*statistic(before),
			Before: nanoseconds(1e9 * statistic(before)), After: nanoseconds(1e9 * statistic(after)),
			Low: nanoseconds(1e9 * low), High: nanoseconds(1e9 * high),
		}
	}
	return []Change{
		change("mean", stats.Mean),
		change("median", func(x []float64) float64 { return stats.Quantile(x, 0.5) }),
		change("p95", func(x []float64) float64 { return stats.Quantile(x, 0.95) }),
	}
}

func floats(times []time.Duration) []float64 {
	values := make([]float64, len(times))
	for i, t := range times {
		values[i] = float64(t)
	}
	return values
}
