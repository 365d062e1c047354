package hazard

import (
	"context"
	"slices"

	"molly/circuit"
	"molly/failure"
)

// Some returns a solution in which one of the literals is true, or false if there is none. Unlike
// [Search.Require], it does not constrain later queries. It fails only with the context's error.
func (s *Search) Some(ctx context.Context, lits []circuit.Lit) (failure.Scenario, bool, error) {
	s.Within(ctx)
	var folded []circuit.Lit
	for _, l := range lits {
		switch l = s.encoded(l); l {
		case circuit.True:
			return s.Any(ctx)
		case circuit.False:
		default:
			folded = append(folded, l)
		}
	}
	if len(folded) == 0 {
		return nil, false, context.Cause(ctx)
	}
	slices.Sort(folded)
	folded = slices.Compact(folded)
	for i := 1; i < len(folded); i++ {
		if folded[i] == folded[i-1].Not() {
			return s.Any(ctx)
		}
	}
	either := s.clauses.Either(folded...)
	sc, found, err := s.assuming(ctx, either)
	if len(folded) > 1 {
		s.clauses.Add(-either) // retire the clause
	}
	return sc, found, err
}

// SomeInTurn is [Search.Some] with one query per literal, oldest first. That suits an incremental
// solver and literals that are mostly impossible: each refutation is small and helps with the next.
func (s *Search) SomeInTurn(ctx context.Context, lits []circuit.Lit) (failure.Scenario, bool, error) {
	s.Within(ctx)
	folded := make([]circuit.Lit, len(lits))
	for i, l := range lits {
		folded[i] = s.encoded(l)
	}
	slices.Sort(folded)
	for _, l := range slices.Compact(folded) {
		switch l {
		case circuit.True:
			return s.Any(ctx)
		case circuit.False:
			continue
		}
		if solver, ok := s.solver.(interface{ Refocus() }); ok {
			solver.Refocus()
		}
		if sc, found, err := s.assuming(ctx, s.clauses.Either(l)); found || err != nil {
			return sc, found, err
		}
	}
	return nil, false, context.Cause(ctx)
}
