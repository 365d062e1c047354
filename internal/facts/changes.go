package facts

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// RevertsTo reports whether a fault of the disk brings back a tuple.
func (h *History) RevertsTo(fact datalog.Fact) bool {
	d := h.Derive(h.Find(fact)[0])
	return d != nil && slices.ContainsFunc(d.Winners[0].Premises, func(p eval.FactID) bool {
		return h.Purpose(h.Run.Relation(p)) == datalog.RevertedHelper
	})
}

// Writing returns the binding that writes a new fact, behind the helpers that pass it on.
func (h *History) Writing(f eval.FactID) (Binding, bool) {
	d := h.Derive(f)
	if d == nil {
		return Binding{}, false
	}
	b := d.Winners[0]
	if i := h.Copied(b.Rule); i >= 0 && b.Rule.Timing == datalog.Deductive {
		if from := h.Find(b.Atom(i)); from != nil && from[0] < f {
			return h.Writing(from[0])
		}
	}
	return b, true
}

// IsKept reports whether a rule carries a tuple of a stored relation into the next round. If the run
// ends or the node stops before that round, it reports whether the relation has such a rule.
func (h *History) IsKept(tuple datalog.Fact) bool {
	node, next := h.NodeOf(tuple), tuple.Time+1
	_, down := h.Run.Scenario.OutageAt(node, next)
	continues := next <= h.Run.EOT() && !down && !h.IsPaused(node, next)
	return h.Carried[tuple.Relation] && (!continues || h.Has(At(tuple, next)))
}

// Changed returns the tuples with the key of a tuple that appear and disappear at its time.
func (h *History) Changed(tuple datalog.Fact) (added, removed []datalog.Fact) {
	key := h.KeyPattern(tuple)
	if tuple.Time == 1 {
		return nil, nil
	}
	columns := boundColumns(key)
	if h.changed[columns] == nil {
		index := map[TupleAt][2][]datalog.Fact{}
		gained, lost := h.Run.Changes(key.Relation, key.Time)
		for age, tuples := range [][][]datalog.Value{gained, lost} {
			for _, args := range tuples {
				group := project(key, args)
				both := index[group]
				both[age] = append(both[age], datalog.Fact{Relation: key.Relation, Args: args, Time: key.Time - age})
				index[group] = both
			}
		}
		h.changed[columns] = index
	}
	both := h.changed[columns][KeyOf(key)]
	return both[0], both[1]
}

// Replaced returns the only tuple that makes way for a new one, or nil.
func (h *History) Replaced(tuple datalog.Fact) *datalog.Fact {
	added, removed := h.Changed(tuple)
	if len(added) == 1 && len(removed) == 1 && h.Stored[tuple.Relation] && !h.hasBystander(tuple, removed[0]) &&
		(h.Program.Relations[tuple.Relation].Key != nil || !h.independent(tuple, removed[0])) {
		return &removed[0]
	}
	return nil
}

// independent reports whether a tuple has its own reason to end: a delete rule, or a premise that the
// write of another tuple does not read.
func (h *History) independent(added, removed datalog.Fact) bool {
	if _, explicit := h.Deletion(removed); explicit {
		return true
	}
	write, written := h.Writing(h.Find(added)[0])
	keep, deleted := h.Unkept(At(removed, added.Time))
	if !written || !deleted {
		return false
	}
	var obstacles []eval.FactID
	for _, pattern := range keep.Negated() {
		obstacles = append(obstacles, h.Find(pattern)...)
	}
	reasons := append(h.WithPremises(obstacles), h.Find(removed)...)
	shared := func(f eval.FactID) bool { return slices.Contains(reasons, f) }
	return obstacles != nil && !slices.ContainsFunc(h.WithPremises(write.Premises), shared)
}

// WithPremises returns some facts and those that their views read, except configuration.
func (h *History) WithPremises(facts []eval.FactID) (list []eval.FactID) {
	seen := map[eval.FactID]bool{}
	for work := slices.Clone(facts); len(work) > 0; work = work[1:] {
		f := work[0]
		if h.Constant[h.Run.Relation(f)] || seen[f] {
			continue
		}
		seen[f] = true
		list = append(list, f)
		if d := h.Derive(f); d != nil && d.Rule.Timing == datalog.Deductive {
			for _, b := range d.Winners {
				work = append(work, b.Premises...)
			}
		}
	}
	return list
}

// hasBystander reports whether a third tuple with the same key is as similar to a new tuple as the
// removed one is. The relation is then a set, and the new tuple replaces nothing.
func (h *History) hasBystander(added, removed datalog.Fact) bool {
	shared := func(args []datalog.Value) (n int) {
		for i, v := range args {
			if v == added.Args[i] {
				n++
			}
		}
		return n
	}
	return slices.ContainsFunc(h.Find(h.KeyPattern(added)), func(f eval.FactID) bool {
		n := shared(h.Run.Args(f))
		return n < len(added.Args) && n >= shared(removed.Args)
	})
}

// Unkept returns the attempt that fails to carry a tuple into its round.
func (h *History) Unkept(gone datalog.Fact) (Binding, bool) {
	keeping := slices.DeleteFunc(slices.Clone(h.Rules[gone.Relation]), func(r *datalog.Rule) bool {
		return h.Copied(r) < 0 || !r.Pos.IsValid()
	})
	if slices.ContainsFunc(keeping, (*datalog.Rule).Generated) { // other rules only restate what a declaration keeps
		keeping = slices.DeleteFunc(keeping, func(r *datalog.Rule) bool { return !r.Generated() })
	}
	attempts := h.FailedAttempts(keeping, gone)
	for _, b := range attempts {
		if !slices.Contains(b.Failed, h.Copied(b.Rule)) {
			return b, true
		}
	}
	for _, b := range attempts {
		from := b.Atom(h.Copied(b.Rule))
		if h.Purpose(from.Relation) == datalog.StoredHelper && from.Relation != gone.Relation {
			return h.Unkept(from)
		}
	}
	return Binding{}, false
}

// EndsByRule reports whether the previous step of its node removes a tuple: a delete rule fires or a
// guard fails to keep it, and no rule writes it again.
func (h *History) EndsByRule(gone datalog.Fact) bool {
	b, unkept := h.Unkept(gone)
	if !unkept || b.Time == gone.Time {
		return false
	}
	_, deleted := h.Deletion(At(gone, b.Time))
	guarded := slices.ContainsFunc(b.Failed, func(i int) bool { return h.Guard(b, i) != nil })
	writes := func(rule *datalog.Rule) bool {
		start, unifies := h.ForHead(rule, gone, true)
		return unifies && rule.Timing == datalog.Inductive && h.Attempts(start, 0) != nil
	}
	rules := slices.Concat(h.Rules[gone.Relation], h.Writers(gone.Relation))
	return (deleted || guarded) && !slices.ContainsFunc(rules, writes)
}

// Deletion returns the fact by which a delete rule fires for a tuple at the tuple's time.
func (h *History) Deletion(tuple datalog.Fact) (eval.FactID, bool) {
	for _, rule := range h.Deleters(tuple.Relation) {
		for _, f := range h.Find(datalog.Fact{Relation: rule.Head.Relation, Args: tuple.Args, Time: tuple.Time}) {
			return f, true
		}
	}
	return 0, false
}
