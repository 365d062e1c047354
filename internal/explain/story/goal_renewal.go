package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// A tuple that no rule carries over is derived anew in every round. It can hold without a break although its
// first reason has ended, as a lease does. A goal then rests on the last renewal.

// stillSupports reports whether the Gain of an earlier round is also a reason for the same tuple in a later one.
func (x *Index) stillSupports(gain *Step, later eval.FactID) bool {
	if r := gain.Tuple.Relation; x.Carried[r] || x.Constant[r] {
		return true
	}
	write, written := x.Writing(later)
	if written && write.Rule.Timing == datalog.Inductive && x.Copied(write.Rule) >= 0 { // a pause keeps the tuple
		return true
	}
	return x.derivesAlike(x.Find(gain.Tuple)[0], later)
}

// derivesAlike reports whether the rule of a fact also derives a later one, from the same steps. A count may
// have further tuples by then.
func (x *Index) derivesAlike(first, later eval.FactID) bool {
	old, current := x.Derive(first), x.Derive(later)
	if old == nil || current == nil {
		return old == current
	}
	bindings := x.Firings(later)
	if bindings == nil { // an aggregate
		bindings = current.Winners
	}
	for _, b := range old.Winners {
		repeats := func(again facts.Binding) bool {
			return again.Rule == b.Rule && slices.EqualFunc(b.Premises, again.Premises, x.continues)
		}
		if b.Rule.Timing == datalog.Asynchronous || !slices.ContainsFunc(bindings, repeats) {
			return false
		}
	}
	return true
}

// continues reports whether two premises hold by the same steps. The clock and the configuration need none.
func (x *Index) continues(first, later eval.FactID) bool {
	pair := [2]eval.FactID{first, later}
	result, known := x.continued[pair]
	switch {
	case known:
		return result
	case first == later:
		return true
	case x.IsView(x.Run.Relation(first)):
		result = x.derivesAlike(first, later)
	default:
		sameStep := func(a, b Cause) bool { return a.Step == b.Step }
		result = slices.EqualFunc(x.read(first).causes, x.read(later).causes, sameStep)
	}
	x.continued[pair] = result
	return result
}
