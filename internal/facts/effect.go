package facts

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// readers returns the attempts of some rules that read a fact.
func (h *History) readers(rules []*datalog.Rule, f eval.FactID, failures int) (list []Binding) {
	for _, rule := range rules {
		if h.Purpose(rule.Head.Relation) == datalog.RejectedHelper {
			continue // it only ranks the options of a choice, pair by pair
		}
		for _, l := range rule.Body {
			if l.Kind != datalog.Positive || l.Atom.Relation != h.Run.Relation(f) || l.Atom.At > 0 {
				continue
			}
			start := NewBinding(rule, h.Run.Time(f))
			if Bind(l.Atom.Args, h.Run.Args(f), start.Vars) {
				list = append(list, h.Attempts(start, failures)...)
			}
		}
	}
	return list
}

// ViewsFrom returns the tuples of the source program's views that rules derive directly from a tuple.
func (h *History) ViewsFrom(f eval.FactID) (list []datalog.Fact) {
	for _, b := range h.readers(h.readersOf[h.Run.Relation(f)], f, 0) {
		r := b.Rule.Head.Relation
		if !h.IsSource(r) || !h.IsView(r) || b.Rule.Timing != datalog.Deductive {
			continue
		}
		for _, head := range h.Find(b.Group()) {
			list = append(list, h.Run.Fact(head))
		}
	}
	return list
}

// changes reports whether a firing sends a message or changes what is stored.
func (h *History) changes(b Binding) bool {
	head, ok := h.Source(b.Group())
	_, goesDown := h.Run.Scenario.OutageAt(h.NodeOf(head), b.Time+1)
	switch {
	case !ok || !h.Stored[head.Relation] || b.Rule.Timing == datalog.Asynchronous:
		return true
	case (b.Time == h.Run.EOT() || goesDown) && !h.Deletes(b.Rule) && !h.Has(At(head, b.Time)):
		return true // the write would take effect after the run, or an outage loses it
	case h.Purpose(b.Rule.Head.Relation) == datalog.DeleteHelper:
		return h.Has(head) && !h.Has(At(head, b.Time+1))
	case h.Has(head) && h.wouldEnd(head):
		return true
	case b.Rule.Timing == datalog.Inductive:
		return h.Has(head) && (b.Rule.Aggregates() || !h.Has(At(head, b.Time)) || !h.carries(head.Relation))
	}
	return (h.Has(head) && !h.Has(At(head, b.Time-1))) || (h.Has(At(head, b.Time+1)) && !h.Has(head))
}

// wouldEnd reports whether a stored tuple holds only because it is written again.
func (h *History) wouldEnd(tuple datalog.Fact) bool {
	if tuple.Time == 1 {
		return false
	}
	if h.Program.Relations[tuple.Relation].Key != nil { // any write takes the place of the old value
		_, deleted := h.Deletion(At(tuple, tuple.Time-1))
		return deleted
	}
	b, written := h.Writing(h.Find(tuple)[0])
	return !written || b.Rule.Timing != datalog.Inductive || h.Copied(b.Rule) < 0
}

// carries reports whether a relation keeps its tuples by itself. Otherwise even a write of an old tuple
// has an effect.
func (h *History) carries(id datalog.RelID) bool {
	return h.Program.Relations[id].Key != nil || slices.ContainsFunc(h.Rules[id], func(r *datalog.Rule) bool {
		return r.Timing == datalog.Inductive && h.Copied(r) >= 0
	})
}

// competes reports whether a firing writes an old value while another one writes the same key, or has
// written it for this round.
func (h *History) competes(b Binding) bool {
	head, ok := h.Source(b.Group())
	if !ok || h.Program.Relations[head.Relation].Key == nil {
		return false
	}
	key := h.KeyPattern(head)
	for id := range datalog.RelID(len(h.Program.Relations)) {
		if h.Served[id] == head.Relation && h.Purpose(id) == datalog.StoredHelper {
			before := datalog.Fact{Relation: id, Args: key.Args, Time: b.Time}
			overridden := func(f eval.FactID) bool { return !Agree(h.Run.Args(f), head.Args) }
			if slices.ContainsFunc(h.Find(before), overridden) {
				return true
			}
		}
	}
	return len(h.Find(key)) > 1
}

// HasEffect reports whether a fact contributes to a message or to a change of any stored relation.
// It errs toward true, because "ignores" must never be printed for a message that has an effect.
func (h *History) HasEffect(f eval.FactID, seen map[eval.FactID]bool) bool {
	seen[f] = true
	if d := h.Derive(f); d != nil && len(d.Winners)+len(d.Losers) > 1 {
		return true // without one of its rows, the aggregate may have a value that does have an effect
	}
	relation := h.Run.Relation(f)
	for i := range h.Program.Rules {
		rule := &h.Program.Rules[i]
		for _, b := range h.readers([]*datalog.Rule{rule}, f, 0) {
			served := h.Served[rule.Head.Relation]
			if rule.Timing != datalog.Deductive || (served != datalog.NoRelation && h.Stored[served]) {
				if h.changes(b) || h.competes(b) {
					return true
				}
				continue
			}
			for _, view := range h.Find(b.Group()) {
				if !seen[view] && h.HasEffect(view, seen) {
					return true
				}
			}
		}
		if h.Observer[rule.Head.Relation] && !h.Stored[rule.Head.Relation] && rule.Timing == datalog.Deductive {
			continue // such a view matters only if it leads to a ghost
		}
		for j, l := range rule.Body { // the fact can also keep a rule from firing, or be read in a later round
			if l.Kind == datalog.Comparison || l.Atom.Relation != relation {
				continue
			}
			if l.Atom.At == h.Run.Time(f) {
				return true
			}
			if l.Kind != datalog.Negative {
				continue
			}
			start := NewBinding(rule, h.Run.Time(f))
			if Bind(l.Atom.Args, h.Run.Args(f), start.Vars) &&
				slices.ContainsFunc(h.Attempts(start, 1),
					func(b Binding) bool { return slices.Contains(b.Failed, j) }) {
				return true
			}
		}
	}
	return h.Stored[relation] && !h.Has(At(h.Run.Fact(f), h.Run.Time(f)-1))
}
