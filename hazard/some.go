package hazard

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
)

// Some returns a solution in which one of the literals is true, or false if there is none. Unlike
// [Search.Require], it does not constrain later queries. It fails only with the context's error.
func (s *Search) Some(ctx context.Context, lits []circuit.Lit) (failure.Scenario, bool, error) {
	lits = s.Within(ctx).distinct(lits)
	if len(lits) == 0 {
		return nil, false, context.Cause(ctx)
	}
	if lits[0] == circuit.True {
		return s.Any(ctx)
	}
	either := s.clauses.Either(lits...)
	sc, found, err := s.assuming(ctx, either)
	if len(lits) > 1 {
		s.clauses.Add(-either) // disable the temporary clause
	}
	return sc, found, err
}

// SomeInTurn is [Search.Some] with one query per literal, in creation order. That is faster if most of
// the literals are unsatisfiable: each proof is small and its learned clauses help with the next.
func (s *Search) SomeInTurn(ctx context.Context, lits []circuit.Lit) (failure.Scenario, bool, error) {
	for _, l := range s.Within(ctx).distinct(lits) {
		s.refocus()
		if sc, found, err := s.assumingGate(ctx, l); found || err != nil {
			return sc, found, err
		}
	}
	return nil, false, context.Cause(ctx)
}

// Both returns a solution in which two literals are true, or false if there is none, which the solver
// then remembers. Successive queries are fastest if they have the same first literal.
//
// While the circuit is being built, its reduction passes the exclusion on to later searches. The
// constraints of s must then hold in all admissible scenarios.
func (s *Search) Both(ctx context.Context, a, b circuit.Lit) (failure.Scenario, bool, error) {
	a, b = s.Within(ctx).encoded(a), s.encoded(b)
	switch {
	case a == circuit.False || b == circuit.False || a == b.Not():
		return nil, false, context.Cause(ctx)
	case a == circuit.True || a == b:
		return s.assumingGate(ctx, b)
	case b == circuit.True:
		return s.assumingGate(ctx, a)
	}
	first, second := s.clauses.Either(a), s.clauses.Either(b)
	s.refocus()
	sc, found, err := s.assuming(ctx, first, second)
	if found || err != nil {
		return sc, found, err
	}
	if learner, ok := s.solver.(interface{ KeepCore() bool }); ok && learner.KeepCore() {
		s.share(a, b)
	}
	return nil, false, nil
}

// share records an exclusion that the solver has, for the later searches of the same circuit.
func (s *Search) share(a, b circuit.Lit) {
	if r := s.reduction; r != nil {
		r.Exclusions = append(r.Exclusions, [2]circuit.Lit{a, b})
		s.hinted++
	}
}

// assumingGate returns any solution in which an encoded literal other than False holds.
func (s *Search) assumingGate(ctx context.Context, l circuit.Lit) (failure.Scenario, bool, error) {
	if l == circuit.True {
		return s.Any(ctx)
	}
	return s.assuming(ctx, s.clauses.Either(l))
}

// distinct returns the encoded forms of a disjunction's literals, sorted and without False. If the
// disjunction is a tautology, it returns only True.
func (s *Search) distinct(lits []circuit.Lit) (folded []circuit.Lit) {
	for _, l := range lits {
		l = s.encoded(l)
		if l != circuit.False {
			folded = append(folded, l)
		}
	}
	slices.Sort(folded)
	folded = slices.Compact(folded)
	for i, l := range folded {
		if l == circuit.True || (i > 0 && l == folded[i-1].Not()) {
			return []circuit.Lit{circuit.True}
		}
	}
	return folded
}

// refocus tells the solver that the next query concerns another part of the circuit.
func (s *Search) refocus() {
	if solver, ok := s.solver.(interface{ Refocus() }); ok {
		solver.Refocus()
	}
}
