package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// maxTried limits the facts that one search for bindings tries.
const maxTried = 4000

// bind extends a binding so that terms match values, and reports whether that is possible. It
// solves X + k and X - k for X, and skips other expressions that it cannot compute yet.
func bind(terms []datalog.Term, values []datalog.Value, vars []datalog.Value) bool {
	for i, t := range terms {
		v := values[i]
		if isAny(v) || t.Kind == datalog.Wildcard {
			continue
		}
		if have, known := eval.Compute(t, vars); known {
			if have != v {
				return false
			}
		} else if t.Kind == datalog.Variable {
			vars[t.Var] = v
		} else if t.Kind == datalog.Expression && t.Left.Kind == datalog.Variable &&
			t.Right.Kind == datalog.Constant && isAny(vars[t.Left.Var]) {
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

// forHead starts a binding with which a rule would derive a pattern. The pattern may be of the
// source relation that the head serves. An aggregate column is bound only if contribution is set.
func (s *schema) forHead(rule *datalog.Rule, want datalog.Fact, contribution bool) (binding, bool) {
	b := binding{rule: rule, time: want.Time, vars: make([]datalog.Value, len(rule.Vars))}
	if rule.Timing != datalog.Deductive {
		b.time--
	}
	var terms []datalog.Term
	for _, column := range s.headColumns(rule, len(want.Args)) {
		if column.Aggregate != datalog.NoAggregate && !contribution {
			column.Term = datalog.Term{Kind: datalog.Wildcard}
		}
		terms = append(terms, column.Term)
	}
	return b, b.time >= 1 && bind(terms, want.Args, b.vars)
}

// attempts extends a binding in all ways in which at most some literals fail. A variable stays
// unbound if only an atom that fails could bind it.
func (h *history) attempts(start binding, failures int) []binding {
	s := &attemptSearch{history: h, failures: failures}
	s.extend(start, make([]bool, len(start.rule.Body)))
	return s.found
}

type attemptSearch struct {
	history         *history
	failures, tried int
	found           []binding
}

// extend decides every literal that it can, and then branches on the atom with the fewest facts. An
// atom fails only if no fact matches it, so a reported pattern is really absent.
func (s *attemptSearch) extend(b binding, done []bool) {
	b.vars, done = slices.Clone(b.vars), slices.Clone(done)
	eval.BindByEqualities(b.rule, b.vars)
	next, domain := -1, []eval.FactID(nil)
	for i, l := range b.rule.Body {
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
			b.failed = append(slices.Clip(b.failed), i)
		}
	}
	b.failed = s.history.withoutTimer(b)
	switch {
	case len(b.failed) > s.failures:
	case next >= 0:
		done[next] = true
		for _, f := range domain {
			s.tried++
			if s.tried > maxTried {
				return
			}
			with := b
			with.vars, with.premises = slices.Clone(b.vars), append(slices.Clip(b.premises), f)
			bind(b.rule.Body[next].Atom.Args, s.history.run.Args(f), with.vars)
			s.extend(with, done)
		}
	case s.consistent(b):
		slices.Sort(b.failed)
		s.found = append(s.found, b)
	}
}

// consistent checks the expression columns that could not be computed when their atoms matched.
func (s *attemptSearch) consistent(b binding) bool {
	for i, l := range b.rule.Body {
		assumed := l.Kind == datalog.Positive && !slices.Contains(b.failed, i)
		if assumed && !s.history.has(b.atom(i)) && !s.history.purpose(l.Atom.Relation).OfTimer() {
			return false
		}
	}
	return true
}

// candidates returns the facts that a positive atom can read.
func (h *history) candidates(b binding, literal int) (list []eval.FactID) {
	atom := &b.rule.Body[literal].Atom
	if atom.At > b.time {
		return nil
	}
	for _, f := range h.find(b.atom(literal)) {
		if bind(atom.Args, h.run.Args(f), slices.Clone(b.vars)) {
			list = append(list, f)
		}
	}
	return list
}

// test evaluates a comparison or a negated atom, if its variables are bound.
func (h *history) test(b binding, literal int) (holds, decided bool) {
	switch l := &b.rule.Body[literal]; l.Kind {
	case datalog.Comparison:
		left, okLeft := eval.Compute(l.Left, b.vars)
		right, okRight := eval.Compute(l.Right, b.vars)
		return okLeft && okRight && l.Op.Holds(left.Compare(right)),
			eval.Known(l.Left, b.vars) && eval.Known(l.Right, b.vars)
	case datalog.Negative:
		for _, t := range l.Atom.Args {
			if t.Kind != datalog.Wildcard && !eval.Known(t, b.vars) {
				return false, false
			}
		}
		return l.Atom.At > b.time || !h.has(b.atom(literal)), true
	default:
		return false, false
	}
}

// maxFailures is the most literals that fail in an attempt that is worth an explanation.
const maxFailures = 3

// failedAttempts lists the attempts of some rules to derive a pattern, closest first.
func (h *history) failedAttempts(rules []*datalog.Rule, want datalog.Fact) (list []binding) {
	for _, rule := range rules {
		start, ok := h.forHead(rule, want, false)
		if !ok {
			continue
		}
		for _, b := range h.attempts(start, maxFailures) {
			head := b.group()
			agrees := slices.EqualFunc(columns(h.schema, head.Relation, head.Args, len(want.Args)), want.Args, func(v, w datalog.Value) bool {
				return isAny(v) || isAny(w) || v == w
			})
			if b.failed != nil && agrees && h.possible(b) {
				list = append(list, b)
			}
		}
	}
	slices.SortStableFunc(list, closerFirst)
	return list
}

func closerFirst(a, b binding) int {
	if len(a.failed) != len(b.failed) {
		return len(a.failed) - len(b.failed)
	}
	return len(b.premises) - len(a.premises)
}

// possible reports whether some other run could satisfy the literals that fail: none of them tests
// only configuration or the identity of nodes.
func (h *history) possible(b binding) bool {
	if h.edited != nil && h.edited(b.rule) { // any of its premises may be the fix
		return true
	}
	return !slices.ContainsFunc(b.failed, func(i int) bool {
		l := &b.rule.Body[i]
		if l.Kind != datalog.Comparison {
			failures := l.Atom.Relation == h.program.Crash || l.Atom.Relation == h.program.Outage
			return h.constant[l.Atom.Relation] && !failures && (h.reconfigured == nil || !h.reconfigured(b.atom(i)))
		}
		left, ok := eval.Compute(l.Left, b.vars)
		identity := l.Op == datalog.Equal || l.Op == datalog.NotEqual
		constant := l.Left.Kind == datalog.Constant || l.Right.Kind == datalog.Constant
		fixed := l.Left.Kind == datalog.Constant && l.Right.Kind == datalog.Constant
		return !ok || fixed || h.wrongCase(b, i) || left.Type() == datalog.Text && (h.nodes[left.Text()] > 0 || identity && constant)
	})
}
