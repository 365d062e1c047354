package lemmas

import (
	"context"
	"slices"

	"molly/internal/base/cdcl"
)

// essential returns some of the lemmas that together imply all of them, and of which none follows
// from the others. They describe the same states, so they are inductive too, and the check has
// fewer clauses to assume and to prove. The error is the context's.
//
// The search leaves many implied lemmas, because a later guess can be stronger than an earlier one
// that a proof has already used.
func (s *Search) essential(ctx context.Context, lemmas []*lemma) ([]*lemma, error) {
	// The search keeps its own solver and the assumptions of its lemmas, for a later call of Prove.
	solver := newSolver(s.gates)
	var kept []*lemma
	for _, l := range lemmas {
		copied := &lemma{cube: l.cube, orbit: l.orbit, isSeed: l.isSeed}
		solver.assume(copied)
		kept = append(kept, copied)
	}
	// Long lemmas are tried first, because a short one excludes more states.
	slices.SortStableFunc(kept, func(a, b *lemma) int { return len(a.cube) - len(b.cube) })
	for i := len(kept) - 1; i >= 0; i-- {
		s.charge(ctx)
		implied, err := solver.impliedByOthers(ctx, kept, i)
		if err != nil {
			return nil, err
		}
		if implied {
			kept = slices.Delete(kept, i, i+1)
		}
	}
	return kept, context.Cause(ctx)
}

// impliedByOthers reports whether the ith of some lemmas follows from the others. Their orbits are
// closed under the renamings, so one cube stands for its whole orbit, even if the guessed symmetry
// is false for the system.
func (s *solver) impliedByOthers(ctx context.Context, lemmas []*lemma, i int) (bool, error) {
	assumed := make([]cdcl.Literal, 0, len(lemmas)+len(lemmas[i].cube))
	for k, other := range lemmas {
		if k != i {
			assumed = append(assumed, other.assumption)
		}
	}
	for _, l := range lemmas[i].cube {
		assumed = append(assumed, s.encode(s.gates.now(l)))
	}
	satisfiable, err := s.sat.Solve(ctx, cdcl.Unlimited, assumed...)
	return err == nil && !satisfiable, err
}
