package lemmas

import (
	"cmp"
	"context"
	"slices"

	"molly/internal/proof/trusted/check"
)

// Invariant is the result of a search, which is yet to be checked.
type Invariant struct {
	check.Invariant
	Forms   []Form // by set
	Harvest *Harvest
}

// conclude returns the invariant for the lemmas on which a complete proof rests. The error is the context's.
func (s *Search) conclude(ctx context.Context, needed []*lemma) (_ *Invariant, err error) {
	if s.sampler.Symmetry.Swaps != nil {
		if needed, err = s.prune(ctx, needed); err != nil {
			return nil, err
		}
	}
	kept, err := s.essential(ctx, needed)
	if err != nil {
		return nil, err
	}
	return s.export(kept), nil
}

// export lists all symmetric copies of some lemmas, the shortest first.
func (s *Search) export(needed []*lemma) *Invariant {
	var cubes []cube
	for _, l := range needed {
		cubes = append(cubes, l.orbit.cubes...)
	}
	slices.SortFunc(cubes, func(a, b cube) int { return cmp.Or(len(a)-len(b), slices.Compare(a, b)) })
	inv, numbers := &Invariant{Harvest: s.harvest(needed)}, map[int]int{}
	for _, c := range slices.CompactFunc(cubes, slices.Equal) {
		var clause []int
		for _, l := range c {
			if p := &s.vocabulary.patterns[l.pattern()]; numbers[l.pattern()] == 0 {
				inv.Sets = append(inv.Sets, p.tuples)
				inv.Forms = append(inv.Forms, p.Form)
				numbers[l.pattern()] = len(inv.Sets)
			}
			if l.negated() {
				clause = append(clause, numbers[l.pattern()])
			} else {
				clause = append(clause, -numbers[l.pattern()])
			}
		}
		inv.Clauses = append(inv.Clauses, clause)
	}
	return inv
}
