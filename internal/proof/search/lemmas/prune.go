package lemmas

import (
	"context"
	"slices"

	"molly/internal/base/cdcl"
)

// prune returns some of the needed lemmas that still prove the property and each other. It tries to do without the
// largest orbits first, because the check has no symmetry, and pays for each cube. The error is the context's.
//
// A proof rests on whichever lemmas the solver has met first. That hardly matters for three nodes, but with seven,
// one accidental lemma can have thousands of cubes.
func (s *Search) prune(ctx context.Context, needed []*lemma) ([]*lemma, error) {
	// The search keeps its own proofs, for a later call of Prove.
	solver, copyOf := newSolver(s.gates), map[*lemma]*lemma{}
	var kept, all []*lemma
	for _, l := range slices.Concat(s.properties, needed) {
		copyOf[l] = &lemma{cube: l.cube, orbit: l.orbit, seed: l.seed, obligations: slices.Clone(l.obligations)}
		all = append(all, copyOf[l])
	}
	for _, l := range all {
		for i, o := range l.obligations {
			l.obligations[i].core = nil
			for _, premise := range o.core {
				l.obligations[i].core = append(l.obligations[i].core, copyOf[premise])
			}
		}
	}
	kept = all[len(s.properties):]
	for _, l := range kept {
		solver.assume(l)
	}
	largestFirst := slices.Clone(kept)
	slices.SortStableFunc(largestFirst, func(a, b *lemma) int { return len(b.orbit.cubes) - len(a.orbit.cubes) })
	for _, l := range largestFirst {
		s.charge(ctx)
		dispensable, err := solver.provesWithout(ctx, l, all)
		if err != nil {
			return nil, err
		}
		l.refuted = dispensable
		if dispensable {
			solver.withdraw(l)
		}
	}
	return slices.DeleteFunc(slices.Clone(kept), func(l *lemma) bool { return l.refuted }), context.Cause(ctx)
}

// provesWithout reports whether every proof that uses one lemma has another without it. It keeps the new proofs.
func (s *solver) provesWithout(ctx context.Context, spare *lemma, all []*lemma) (bool, error) {
	assumed := s.assumed
	defer func() { s.assumed, s.restricted = assumed, false }()
	s.assumed = slices.DeleteFunc(slices.Clone(assumed), func(a cdcl.Literal) bool { return a == spare.assumption })
	for _, l := range all {
		var users []*obligation
		for i := range l.obligations {
			if o := &l.obligations[i]; l != spare && !l.refuted && slices.Contains(o.core, spare) {
				users = append(users, o)
			}
		}
		if users != nil {
			s.focus(users)
		}
		for _, o := range users {
			again := obligation{goal: o.goal}
			if err := s.prove(ctx, &again); err != nil || !again.proved {
				return false, err
			}
			o.core = again.core
		}
	}
	return true, nil
}
