package live

import (
	"math/rand/v2"
	"slices"
)

// rotate returns a source of the kinds of a run's faults, from the last fault to the first. It draws
// without replacement. Consecutive seeds take turns at the last fault, which no later write repairs.
func rotate(kinds []string, seed uint64, r *rand.Rand) func() string {
	var left []string
	isLast := true
	return func() string {
		if len(left) == 0 {
			left = slices.Clone(kinds)
		}
		i := r.IntN(len(left))
		if isLast {
			i = int(seed % uint64(len(kinds)))
			isLast = false
		}
		kind := left[i]
		left = slices.Delete(left, i, i+1)
		return kind
	}
}

// RunsForFaults returns the least number of runs, from the seed of a configuration on, whose inputs
// have every applicable kind in Faults. The plan must be valid.
func (p Plan) RunsForFaults(c Config) (runs int) {
	for missing := c.Applicable(p.Faults); len(missing) > 0; runs++ {
		for _, in := range p.Inputs(c) {
			missing = slices.DeleteFunc(missing, func(kind string) bool { return kind == in.Fault })
		}
		c.Seed++
	}
	return runs
}
