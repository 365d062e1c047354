package facts

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// group returns the pattern of the tuples that can have another value in place of a given one, and the
// aggregate that computes the value, if any.
func (h *History) group(tuple datalog.Fact) (datalog.Fact, datalog.Aggregate) {
	group, aggregate := h.KeyPattern(tuple), h.Program.Relations[tuple.Relation].Extreme
	if rules := h.Rules[tuple.Relation]; len(rules) == 1 && h.IsView(tuple.Relation) {
		copy(group.Args, tuple.Args)
		for i, column := range rules[0].Head.Args {
			if column.Aggregate != datalog.NoAggregate {
				aggregate = column.Aggregate
				group.Args[i] = datalog.Value{}
			}
		}
	}
	return group, aggregate
}

// Outgrown returns the maximum or minimum that is already past the value of a missing tuple. No further
// derivation of that value would make the tuple hold.
func (h *History) Outgrown(missing datalog.Fact) (eval.FactID, bool) {
	group, extreme := h.group(missing)
	current := h.Find(group)
	if len(current) != 1 || slices.ContainsFunc(missing.Args, IsAny) {
		return 0, false
	}
	order := datalog.CompareTuples(h.Run.Args(current[0]), missing.Args)
	return current[0], (extreme == datalog.Max && order > 0) || (extreme == datalog.Min && order < 0)
}

// Actual returns the tuple that has another value than a missing one: that of the same key or group,
// or the only tuple of a node if it has replaced an earlier one. Other relations are sets, in which
// one member does not explain the absence of another.
func (h *History) Actual(missing datalog.Fact) (eval.FactID, bool) {
	group, aggregate := h.group(missing)
	found := h.Find(group)
	if len(found) != 1 || !h.IsSource(missing.Relation) || h.Has(missing) {
		return 0, false
	}
	if key := h.Program.Relations[missing.Relation].Key; key != nil {
		isOpen := func(column int) bool { return column > 0 && IsAny(missing.Args[column]) }
		return found[0], !slices.ContainsFunc(key, isOpen)
	}
	if aggregate != datalog.NoAggregate {
		return found[0], true
	}
	first := h.Run.Fact(found[0])
	for first.Time > 1 && h.Has(At(first, first.Time-1)) {
		first.Time--
	}
	return found[0], h.Replaced(first) != nil
}

// IsPast reports whether the value of a missing tuple has changed since it held, or is now larger.
func (h *History) IsPast(missing datalog.Fact) bool {
	actual, differs := h.Actual(missing)
	if !differs {
		return false
	}
	_, held := h.LastHeld(missing)
	have, want := firstDifference(h.Run.Args(actual), missing.Args)
	return held || (have.Type() == datalog.Integer && have.Compare(want) > 0)
}

// Excess returns the count, maximum or minimum that is past the value of a missing tuple, so that further
// contributions cannot make the tuple hold.
func (h *History) Excess(missing datalog.Fact) (eval.FactID, bool) {
	actual, differs := h.Actual(missing)
	if !differs {
		return 0, false
	}
	have, want := firstDifference(h.Run.Args(actual), missing.Args)
	_, aggregate := h.group(missing)
	if aggregate == datalog.Min {
		return actual, have.Compare(want) < 0
	}
	grows := aggregate == datalog.Max || aggregate == datalog.Count
	return actual, grows && have.Compare(want) > 0
}

// firstDifference returns the values of the first column in which a tuple does not match a pattern.
func firstDifference(tuple, pattern []datalog.Value) (have, want datalog.Value) {
	for i, v := range pattern {
		if !IsAny(v) && tuple[i] != v {
			return tuple[i], v
		}
	}
	return have, want
}
