package prove

import (
	"context"
	"errors"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/verify/prove/internal/ic3"
)

// A trace of a system with ranks may give a gap other lengths than any run does. To get a real run, this file
// follows the real values along the trace, and replaces the inputs for the gaps by their true lengths.

// errSpurious means that a trace reaches its goal only with other gaps than those of its run.
var errSpurious = errors.New("no concrete run confirms a result of the renumbered values")

// concretely returns the system with a replay that follows only real runs. Without ranks, all do.
func (s *system) concretely() *system {
	if s.ranked == nil {
		return s
	}
	c := *s
	c.concrete = true
	return &c
}

// reaches reports whether the real run of a trace reaches a target.
func (s *system) reaches(trace ic3.Trace, target circuit.Lit) bool {
	return s.ranked == nil || s.concretely().replay(trace, target, false).last > 0
}

// reachConcretely is [race.reach] for a target that needs a real run.
func (r *race) reachConcretely(ctx context.Context, target circuit.Lit, phase string) (ic3.Trace, error) {
	trace, err := r.reach(ctx, target, phase)
	if trace != nil && !r.system.reaches(trace, target) {
		return nil, errSpurious
	}
	return trace, err
}

// realValues has, for each ranked counter, its floor and then the real values of a state in order.
type realValues [][]int64

func (s *system) initialValues() (values realValues) {
	for _, k := range s.ranked {
		values = append(values, []int64{k.floor})
	}
	return values
}

// withRealGaps returns a step whose inputs give each gap its real length, up to the longest.
func (s *system) withRealGaps(step []int, values realValues) []int {
	step = slices.DeleteFunc(slices.Clone(step), func(i int) bool { return s.inputs[i].kind == gapInput })
	for i, k := range s.ranked {
		stored := k.floor
		for j, value := range values[i][1:] {
			gap := value - values[i][j]
			stored += min(gap, k.Gap)
			for n := int64(0); gap >= k.Gap && n < k.longest()-gap; n++ {
				step = append(step, s.inputIndex[k.gapInputName(stored, n)])
			}
		}
	}
	return step
}

// realValue returns the value that a number stands for within a round, given the real values of its state.
func (k *ranks) realValue(number int64, values []int64) int64 {
	position := k.floor // of values[i] within the round
	for i, value := range values[:len(values)-1] {
		above := position + min(values[i+1]-value, k.longest())
		if number <= position+k.up && number < above {
			return value + number - position
		}
		position = above
	}
	return values[len(values)-1] + number - position
}

// nextValues returns the real values after a round that a simulator has evaluated.
func (s *system) nextValues(sim *ic3.Simulator, values realValues) realValues {
	next := s.initialValues()
	for i, k := range s.ranked {
		for _, number := range s.occupied[i].values {
			if sim.Holds(s.occupied[i].lits[number]) {
				next[i] = append(next[i], k.realValue(number, values[i]))
			}
		}
	}
	return next
}

// valuesByRound returns the real values at the start of each round of a trace that has the real gaps.
func (s *system) valuesByRound(trace ic3.Trace) (list []realValues) {
	sim, values := s.Simulate(), s.initialValues()
	for _, step := range trace {
		list = append(list, values)
		sim.Apply(step)
		values = s.nextValues(sim, values)
		sim.Advance()
	}
	return list
}

// realArgs returns a tuple of a round with the real values of the ranked counters.
func (s *system) realArgs(r datalog.RelID, args []datalog.Value, values realValues) []datalog.Value {
	args = slices.Clone(args)
	for i, k := range s.ranked {
		for j, v := range args {
			if k.has(column{r, j}) {
				args[j] = datalog.Int(k.realValue(v.Number(), values[i]))
			}
		}
	}
	return args
}
