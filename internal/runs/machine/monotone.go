package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// monotone is an integer column of an observed relation whose smallest value no step decreases, such
// as a term. A state that has passed the code's value cannot return to it.
type monotone struct {
	view, column int
	single       bool // the relation has at most one tuple, even within a step
}

// findMonotone recognizes three ways to keep a largest value.
func (s *Spec) findMonotone() {
	for view, id := range s.Observed {
		if s.isLargestSeen(id) || s.isMaxColumn(id) {
			s.monotone = append(s.monotone, monotone{view, 1, true})
			continue
		}
		for column, t := range s.Program.Relations[id].Types {
			lowers := func(r *rule) bool {
				return !s.atLeast(r, r.Head.Args[column], id, column, 0)
			}
			if t == datalog.Integer && s.onlyCarried(id) && !slices.ContainsFunc(s.rulesOf(id, datalog.Inductive), lowers) {
				s.monotone = append(s.monotone, monotone{view, column, false})
			}
		}
	}
}

func (s *Spec) rulesOf(id datalog.RelID, timing datalog.Timing) []*rule {
	return slices.DeleteFunc(s.protocol(), func(r *rule) bool { return r.head != id || r.Timing != timing })
}

// given reports whether a relation has tuples that no rule of the node derives.
func (s *Spec) given(id datalog.RelID) bool {
	p := s.Program
	states := func(f datalog.Fact) bool { return f.Relation == id }
	return id == s.self || p.BuiltIn(id) || s.received(id) ||
		slices.ContainsFunc(p.Facts, states) || slices.ContainsFunc(p.Lasting, states)
}

// received reports whether a step's input or its choices can add tuples to a relation.
func (s *Spec) received(id datalog.RelID) bool {
	_, observed := s.entries[id]
	return observed || slices.Contains(s.messages, id) || (id < s.self && s.Program.Relations[id].Choice != nil) ||
		slices.ContainsFunc(s.Program.Inputs, func(in datalog.Input) bool { return in.Relation == id })
}

// derivedOnly reports whether all tuples of a relation come from its deductive rules.
func (s *Spec) derivedOnly(id datalog.RelID) bool { return !s.given(id) && s.slot[id] < 0 }

// onlyCarried reports whether only @next rules write a relation, apart from a default that holds
// until the first step.
func (s *Spec) onlyCarried(id datalog.RelID) bool {
	p := s.Program
	initial := func(l datalog.Literal) bool {
		if l.Kind != datalog.Negative || p.Relations[l.Atom.Relation].Purpose != datalog.KeptHelper {
			return false
		}
		return slices.ContainsFunc(s.rulesOf(l.Atom.Relation, datalog.Inductive), func(r *rule) bool {
			return len(r.Body) == 1 && r.Body[0].Atom.Relation == p.Member
		})
	}
	writes := func(r *rule) bool {
		return !slices.ContainsFunc(r.Body, initial) || slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Negative && !initial(l)
		})
	}
	return !s.given(id) && !slices.ContainsFunc(s.rulesOf(id, datalog.Deductive), writes)
}

// atLeast reports whether a column of a rule's head is at least that of some current tuple of id.
// It is conservative: false means only that no proof was found.
func (s *Spec) atLeast(r *rule, head datalog.HeadTerm, id datalog.RelID, column, depth int) bool {
	const maxDepth = 6 // ends cycles of comparisons and recursive rules
	t := head.Term
	within := func(t datalog.Term) bool { return s.atLeast(r, datalog.HeadTerm{Term: t}, id, column, depth+1) }
	switch {
	case depth > maxDepth || head.Aggregate == datalog.Count || head.Aggregate == datalog.Sum:
		// Unlike min and max, a count or sum can be less than each of its values.
		return false
	case t.Kind == datalog.Expression:
		addsConstant := t.Op == datalog.Add && t.Right.Kind == datalog.Constant
		return addsConstant && t.Right.Value.Number() >= 0 && within(*t.Left)
	case t.Kind != datalog.Variable:
		return false
	}
	// All premises hold when the rule fires, so one that bounds the variable suffices.
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		if l.Kind == datalog.Comparison {
			atLeastRight := l.Left == t && !l.Op.Holds(-1)
			atLeastLeft := l.Right == t && !l.Op.Holds(1)
			return (atLeastRight && within(l.Right)) || (atLeastLeft && within(l.Left))
		}
		i := slices.Index(l.Atom.Args, t)
		if l.Kind != datalog.Positive || i < 0 {
			return false
		}
		lowers := func(q *rule) bool { return !s.atLeast(q, q.Head.Args[i], id, column, depth+1) }
		read := l.Atom.Relation
		if read == id && i == column {
			return true
		}
		// A view preserves the bound if all its rules do, and it has no other source of tuples.
		return s.derivedOnly(read) && !slices.ContainsFunc(s.rulesOf(read, datalog.Deductive), lowers)
	})
}

// copies reports whether a rule only copies the two columns of a relation, possibly with an aggregate.
func copies(r *rule, from datalog.RelID) bool {
	if len(r.Head.Args) != 2 || r.Body[0].Kind != datalog.Positive || r.Body[0].Atom.Relation != from {
		return false
	}
	node, x := r.Head.Args[0].Term, r.Head.Args[1].Term
	return node.Kind == datalog.Variable && x.Kind == datalog.Variable && node != x &&
		slices.Equal(r.Body[0].Atom.Args, []datalog.Term{node, x})
}

// isLargestSeen recognizes p(N, max<T>) :- q(N, T) with q(N, T)@next :- p(N, T).
func (s *Spec) isLargestSeen(id datalog.RelID) bool {
	rules := s.rulesOf(id, datalog.Deductive)
	if !s.derivedOnly(id) || len(rules) != 1 || len(rules[0].Body) != 1 {
		return false
	}
	seen := rules[0].Body[0].Atom.Relation
	keeps := func(r *rule) bool { return len(r.Body) == 1 && copies(r, id) && !r.aggregates }
	// An input must not retract a tuple that the view has.
	retracts := func(r *rule) bool {
		return r.aggregates || slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			read := l.Atom.Relation
			return l.Kind == datalog.Negative || (l.Kind == datalog.Positive && len(s.rulesOf(read, datalog.Deductive)) > 0)
		})
	}
	return copies(rules[0], seen) && rules[0].Head.Args[1].Aggregate == datalog.Max &&
		s.Program.Relations[id].Types[1] == datalog.Integer &&
		slices.ContainsFunc(s.rulesOf(seen, datalog.Inductive), keeps) &&
		!slices.ContainsFunc(s.rulesOf(seen, datalog.Deductive), retracts)
}

// isMaxColumn recognizes the rules of persistent p(N, max<T>), if nothing deletes from p.
func (s *Spec) isMaxColumn(id datalog.RelID) bool {
	beatenByLarger := func(r *rule) bool {
		return copies(r, id) && slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Comparison && l.Op == datalog.Less && l.Left == r.Head.Args[1].Term
		})
	}
	frame := func(r *rule) bool {
		if len(r.Body) != 2 || !copies(r, id) || r.Body[1].Kind != datalog.Negative {
			return false
		}
		beaten := r.Body[1].Atom.Relation
		return s.Program.Relations[beaten].Purpose == datalog.BeatenHelper &&
			slices.ContainsFunc(s.rulesOf(beaten, datalog.Deductive), beatenByLarger)
	}
	return s.onlyCarried(id) && slices.ContainsFunc(s.rulesOf(id, datalog.Inductive), frame) &&
		s.Program.Relations[id].Types[1] == datalog.Integer
}

// least returns the smallest value in a column of a set that is not empty.
func (m *Machine) least(s *Set, column int) value {
	v := s.row(0)[column]
	for i := 1; i < s.size; i++ {
		if m.compare(s.row(i)[column], v) < 0 {
			v = s.row(i)[column]
		}
	}
	return v
}

// Overshoots reports whether no steps lead from a view to the goal, because a column that never
// decreases is already too large.
func (m *Machine) Overshoots(view []*Set, g *Goal) bool {
	for _, c := range m.monotone {
		have, want := view[c.view], g.View[c.view]
		if have == nil || want == nil || have == want || !g.exact(c.view) {
			continue
		}
		if m.compare(m.least(have, c.column), m.least(want, c.column)) > 0 {
			return true
		}
	}
	return false
}
