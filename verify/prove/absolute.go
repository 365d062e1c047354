package prove

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/search/ic3"
	"molly/internal/proof/trusted/translate"
)

// absoluteFaults returns the faults and inputs of a trace. The circuit names an option, such as a
// write that can be lost, by its relative times and ranks, and a scenario names it by its real values.
func (s *system) absoluteFaults(trace ic3.Trace) []failure.Fault {
	list := s.faults(trace)
	if !s.relativeTimes && s.Ranked == nil {
		return list
	}
	removed, values := s.removedValues(trace), s.valuesByRound(trace)
	p := s.Program
	options := map[string]datalog.Input{}
	for _, in := range s.Optional {
		if s.IsChoice(in) {
			options[p.InputName(in)] = in
		}
	}
	for i, f := range list {
		in, isOption := options[f.Node]
		if !isOption || !f.Kind.OfTuple() {
			continue
		}
		in.Args = s.absoluteArgs(in.Relation, in.Args, removed[f.Time-1])
		in.Args = s.model.realArgs(in.Relation, in.Args, values[f.Time-1])
		list[i].Node = p.InputName(in)
	}
	return list
}

// absoluteArgs returns a tuple with absolute times, given the values that earlier rounds removed.
func (s *system) absoluteArgs(r datalog.RelID, args []datalog.Value, removed []int64) []datalog.Value {
	args = slices.Clone(args)
	for i, v := range args {
		if s.relativeTimes && s.TimerOf(s.Clock()).Has(translate.Column{Relation: r, Index: i}) {
			args[i] = datalog.Int(absolute(v.Number(), removed))
		}
	}
	return args
}

// removedValues returns, for each round of a trace, the values that the earlier rounds removed.
func (s *system) removedValues(trace ic3.Trace) (before [][]int64) {
	var removed []int64
	sim := s.machine.Simulate()
	for _, step := range trace {
		before = append(before, removed)
		sim.Apply(step)
		for _, r := range s.Removals {
			if sim.Holds(r.Lit) {
				removed = append(removed, r.Value)
			}
		}
		sim.Advance()
	}
	return before
}

// absolute undoes the removal of values from below a relative time.
func absolute(time int64, removed []int64) int64 {
	for _, value := range slices.Backward(removed) {
		if time >= value {
			time++
		}
	}
	return time
}
