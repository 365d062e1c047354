package live

import (
	"math/rand/v2"
	"time"
)

// loadFactors multiply the rate and the size of bursts in a varied plan. The seed selects one, so
// that any three consecutive runs have them all and a run does not depend on its campaign. Seed 1
// has the lightest load, because a gross bug is then quick to minimize.
var loadFactors = []int{10, 1, 3}

const (
	burstSize     = 20 // operations, before the load factor
	burstInterval = 2 * time.Second
	// maxLoadSpan is the longest run whose extra load is proportional to its length. A longer run
	// spreads the same load, because reads of sets grow with the history.
	maxLoadSpan = 10 * time.Second
)

// extraLoad returns the times of the operations that a varied plan adds to those of its rate.
func (p Plan) extraLoad(seed uint64, r *rand.Rand) (times []time.Duration) {
	factor, span := loadFactors[seed%uint64(len(loadFactors))], min(p.TimeLimit, maxLoadSpan)
	for range int(float64(factor-1) * p.Rate * span.Seconds()) {
		times = append(times, scale(p.TimeLimit, r.Float64()))
	}
	for left := span; left > 0; left -= burstInterval {
		// At 10,000 operations per second, every client has a request outstanding. At 1,000,
		// requests also arrive between the steps of earlier ones.
		gap := []time.Duration{100 * time.Microsecond, time.Millisecond}[r.IntN(2)]
		size := int(int64(factor*burstSize) * int64(min(span, burstInterval)) / int64(burstInterval))
		length := time.Duration(size) * gap
		begin := scale(p.TimeLimit-length, r.Float64())
		for range size {
			times = append(times, begin+scale(length, r.Float64()))
		}
	}
	return times
}
