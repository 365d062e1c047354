package prove

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/proof/search/ic3"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// A trace of a system with ranks may give a gap other lengths than any run does. To get a real run, this file
// follows the real values along the trace, and replaces the inputs for the gaps by their true lengths.

// errSpurious means that a trace reaches its goal only with other gaps than those of its run.
var errSpurious = obstacle.Spurious.New()

// concretely returns the system with a replay that follows only real runs. Without ranks, all do.
func (s *system) concretely() *system {
	if s.Ranked == nil {
		return s
	}
	c := *s
	c.concrete = true
	return &c
}

// reaches reports whether the real run of a trace reaches a target.
func (s *system) reaches(trace ic3.Trace, target circuit.Lit) bool {
	return s.Ranked == nil || s.concretely().replay(trace, target, false).last > 0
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

func (m *model) initialValues() (values realValues) {
	for _, k := range m.Ranked {
		values = append(values, []int64{k.Floor})
	}
	return values
}

// withRealGaps returns a step whose inputs give each gap its real length, up to the longest.
func (s *system) withRealGaps(step []int, values realValues) []int {
	step = slices.DeleteFunc(slices.Clone(step), func(i int) bool { return s.AllInputs[i].Kind == translate.GapInput })
	for i, k := range s.Ranked {
		stored := k.Floor
		for j, value := range values[i][1:] {
			gap := value - values[i][j]
			stored += min(gap, k.Gap)
			for n := int64(0); gap >= k.Gap && n < k.Longest()-gap; n++ {
				step = append(step, s.InputIndex[k.GapInputName(stored, n)])
			}
		}
	}
	return step
}

// realValue returns the value that a number stands for within a round, given the real values of its state.
func realValue(k *translate.Ranks, number int64, values []int64) int64 {
	position := k.Floor // of values[i] within the round
	for i, value := range values[:len(values)-1] {
		above := position + min(values[i+1]-value, k.Longest())
		if number <= position+k.Up && number < above {
			return value + number - position
		}
		position = above
	}
	return values[len(values)-1] + number - position
}

// nextValues returns the real values after a round that a simulator has evaluated.
func (s *system) nextValues(sim *ic3.Simulator, values realValues) realValues {
	next := s.model.initialValues()
	for i, k := range s.Ranked {
		for _, number := range s.Occupied[i].Values {
			if sim.Holds(s.Occupied[i].Lits[number]) {
				next[i] = append(next[i], realValue(k, number, values[i]))
			}
		}
	}
	return next
}

// valuesByRound returns the real values at the start of each round of a trace that has the real gaps.
func (s *system) valuesByRound(trace ic3.Trace) (list []realValues) {
	sim, values := s.machine.Simulate(), s.model.initialValues()
	for _, step := range trace {
		list = append(list, values)
		sim.Apply(step)
		values = s.nextValues(sim, values)
		sim.Advance()
	}
	return list
}

// realArgs returns a tuple of a round with the real values of the ranked counters.
func (m *model) realArgs(r datalog.RelID, args []datalog.Value, values realValues) []datalog.Value {
	args = slices.Clone(args)
	for i, k := range m.Ranked {
		for j, v := range args {
			if k.Has(translate.Column{Relation: r, Index: j}) {
				args[j] = datalog.Int(realValue(k, v.Number(), values[i]))
			}
		}
	}
	return args
}
