package facts

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// maxTried limits the facts that one search for bindings tries.
const maxTried = 4000

// Bind extends a binding so that terms match values, and reports whether that is possible. It
// solves X + k and X - k for X, and skips other expressions that it cannot compute yet.
func Bind(terms []datalog.Term, values []datalog.Value, vars []datalog.Value) bool {
	for i, t := range terms {
		v := values[i]
		if IsAny(v) || t.Kind == datalog.Wildcard {
			continue
		}
		if have, known := eval.Compute(t, vars); known {
			if have != v {
				return false
			}
		} else if t.Kind == datalog.Variable {
			vars[t.Var] = v
		} else if t.Kind == datalog.Expression && t.Left.Kind == datalog.Variable &&
			t.Right.Kind == datalog.Constant && IsAny(vars[t.Left.Var]) {
			switch t.Op {
			case datalog.Add:
				vars[t.Left.Var] = datalog.Int(v.Number() - t.Right.Value.Number())
			case datalog.Sub:
				vars[t.Left.Var] = datalog.Int(v.Number() + t.Right.Value.Number())
			default:
			}
		}
	}
	return true
}

// ForHead starts a binding with which a rule would derive a pattern. The pattern may be of the
// source relation that the head serves. An aggregate column is bound only if contribution is set.
func (s *Schema) ForHead(rule *datalog.Rule, want datalog.Fact, contribution bool) (Binding, bool) {
	b := Binding{Rule: rule, Time: want.Time, Vars: make([]datalog.Value, len(rule.Vars))}
	if rule.Timing != datalog.Deductive {
		b.Time--
	}
	var terms []datalog.Term
	for _, column := range s.headColumns(rule, len(want.Args)) {
		if column.Aggregate != datalog.NoAggregate && !contribution {
			column.Term = datalog.Term{Kind: datalog.Wildcard}
		}
		terms = append(terms, column.Term)
	}
	return b, b.Time >= 1 && Bind(terms, want.Args, b.Vars)
}

// Attempts extends a binding in all ways in which at most some literals fail. A variable stays
// unbound if only an atom that fails could bind it.
func (h *History) Attempts(start Binding, failures int) []Binding {
	s := &attemptSearch{history: h, failures: failures}
	s.extend(start, make([]bool, len(start.Rule.Body)))
	return s.found
}

type attemptSearch struct {
	history         *History
	failures, tried int
	found           []Binding
}

// extend decides every literal that it can, and then branches on the atom with the fewest facts. An
// atom fails only if no fact matches it, so a reported pattern is really absent.
func (s *attemptSearch) extend(b Binding, done []bool) {
	b.Vars, done = slices.Clone(b.Vars), slices.Clone(done)
	eval.BindByEqualities(b.Rule, b.Vars)
	next, domain := -1, []eval.FactID(nil)
	for i, l := range b.Rule.Body {
		if done[i] {
			continue
		}
		holds, decided := s.history.test(b, i)
		if l.Kind == datalog.Positive {
			found := s.history.candidates(b, i)
			holds, decided = false, found == nil
			if found != nil && (next < 0 || len(found) < len(domain)) {
				next, domain = i, found
			}
		}
		done[i] = decided
		if decided && !holds {
			b.Failed = append(slices.Clip(b.Failed), i)
		}
	}
	b.Failed = s.history.withoutTimer(b)
	switch {
	case len(b.Failed) > s.failures:
	case next >= 0:
		done[next] = true
		for _, f := range domain {
			s.tried++
			if s.tried > maxTried {
				return
			}
			with := b
			with.Vars, with.Premises = slices.Clone(b.Vars), append(slices.Clip(b.Premises), f)
			Bind(b.Rule.Body[next].Atom.Args, s.history.Run.Args(f), with.Vars)
			s.extend(with, done)
		}
	case s.consistent(b):
		slices.Sort(b.Failed)
		s.found = append(s.found, b)
	}
}

// consistent checks the expression columns that could not be computed when their atoms matched.
func (s *attemptSearch) consistent(b Binding) bool {
	for i, l := range b.Rule.Body {
		assumed := l.Kind == datalog.Positive && !slices.Contains(b.Failed, i)
		if assumed && !s.history.Has(b.Atom(i)) && !s.history.Purpose(l.Atom.Relation).OfTimer() {
			return false
		}
	}
	return true
}

// candidates returns the facts that a positive atom can read.
func (h *History) candidates(b Binding, literal int) (list []eval.FactID) {
	atom := &b.Rule.Body[literal].Atom
	if atom.At > b.Time {
		return nil
	}
	for _, f := range h.Find(b.Atom(literal)) {
		if Bind(atom.Args, h.Run.Args(f), slices.Clone(b.Vars)) {
			list = append(list, f)
		}
	}
	return list
}

// test evaluates a comparison or a negated atom, if its variables are bound.
func (h *History) test(b Binding, literal int) (holds, decided bool) {
	switch l := &b.Rule.Body[literal]; l.Kind {
	case datalog.Comparison:
		left, okLeft := eval.Compute(l.Left, b.Vars)
		right, okRight := eval.Compute(l.Right, b.Vars)
		return okLeft && okRight && l.Op.Holds(left.Compare(right)),
			eval.Known(l.Left, b.Vars) && eval.Known(l.Right, b.Vars)
	case datalog.Negative:
		for _, t := range l.Atom.Args {
			if t.Kind != datalog.Wildcard && !eval.Known(t, b.Vars) {
				return false, false
			}
		}
		return l.Atom.At > b.Time || !h.Has(b.Atom(literal)), true
	default:
		return false, false
	}
}

// Fails reports whether a literal is false under a binding.
func (h *History) Fails(b Binding, literal int) bool {
	if b.Rule.Body[literal].Kind == datalog.Positive {
		return !h.Has(b.Atom(literal))
	}
	holds, decided := h.test(b, literal)
	return decided && !holds
}

// MaxFailures is the most literals that fail in an attempt that is worth an explanation.
const MaxFailures = 3

// FailedAttempts lists the attempts of some rules to derive a pattern, closest first.
func (h *History) FailedAttempts(rules []*datalog.Rule, want datalog.Fact) (list []Binding) {
	for _, rule := range rules {
		start, ok := h.ForHead(rule, want, false)
		if !ok {
			continue
		}
		for _, b := range h.Attempts(start, MaxFailures) {
			head := b.Group()
			agrees := slices.EqualFunc(columns(h.Schema, head.Relation, head.Args, len(want.Args)), want.Args, func(v, w datalog.Value) bool {
				return IsAny(v) || IsAny(w) || v == w
			})
			if b.Failed != nil && agrees && h.Possible(b) {
				list = append(list, b)
			}
		}
	}
	slices.SortStableFunc(list, CloserFirst)
	return list
}

// CloserFirst orders attempts by their failed literals, and then by their premises that hold.
func CloserFirst(a, b Binding) int {
	if len(a.Failed) != len(b.Failed) {
		return len(a.Failed) - len(b.Failed)
	}
	return len(b.Premises) - len(a.Premises)
}

// Possible reports whether some other run could satisfy the literals that fail: none of them tests
// only configuration or the identity of nodes.
func (h *History) Possible(b Binding) bool {
	if h.Edited != nil && h.Edited(b.Rule) { // any of its premises may be the fix
		return true
	}
	return !slices.ContainsFunc(b.Failed, func(i int) bool {
		l := &b.Rule.Body[i]
		if l.Kind != datalog.Comparison {
			failures := l.Atom.Relation == h.Program.Crash || l.Atom.Relation == h.Program.Outage
			return h.Constant[l.Atom.Relation] && !failures && (h.Reconfigured == nil || !h.Reconfigured(b.Atom(i)))
		}
		left, ok := eval.Compute(l.Left, b.Vars)
		identity := l.Op == datalog.Equal || l.Op == datalog.NotEqual
		constant := l.Left.Kind == datalog.Constant || l.Right.Kind == datalog.Constant
		fixed := l.Left.Kind == datalog.Constant && l.Right.Kind == datalog.Constant
		return !ok || fixed || h.wrongCase(b, i) ||
			(left.Type() == datalog.Text && (h.Nodes[left.Text()] > 0 || (identity && constant)))
	})
}

// FailedAttemptsAt lists the attempts of one node. The head of a message need not name its sender.
func (h *History) FailedAttemptsAt(node string, rule *datalog.Rule, want datalog.Fact) []Binding {
	start, unifies := h.ForHead(rule, want, false)
	if !unifies || rule.Location == nil ||
		!Bind([]datalog.Term{*rule.Location}, []datalog.Value{datalog.String(node)}, start.Vars) {
		return nil
	}
	list := slices.DeleteFunc(h.Attempts(start, MaxFailures), func(b Binding) bool {
		head, _ := h.Source(b.Group())
		return b.Failed == nil || !Agree(head.Args, want.Args) || !h.Possible(b)
	})
	slices.SortStableFunc(list, CloserFirst)
	return list
}
