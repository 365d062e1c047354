package lemmas

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/induction/check"
	"molly/internal/induction/sentset"
)

// Invariant is the result of a search, which is yet to be checked.
type Invariant struct {
	check.Invariant
	// Labels has each set of tuples in the terms of the source.
	Labels []string
}

// export lists all symmetric copies of some lemmas, the shortest first.
func (s *Search) export(needed []*lemma) *Invariant {
	var cubes []cube
	for _, l := range needed {
		cubes = append(cubes, l.orbit...)
	}
	slices.SortFunc(cubes, func(a, b cube) int { return cmp.Or(len(a)-len(b), slices.Compare(a, b)) })
	inv, numbers := &Invariant{}, map[int]int{}
	for _, c := range slices.CompactFunc(cubes, slices.Equal) {
		var clause []int
		for _, l := range c {
			if p := &s.vocabulary.patterns[l.pattern()]; numbers[l.pattern()] == 0 {
				inv.Sets = append(inv.Sets, p.tuples)
				inv.Labels = append(inv.Labels, p.label(s.gates.system.Model.Program))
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

func (f form) label(p *datalog.Program) string {
	return fmt.Sprint(f.Kind, p.Relations[max(f.Relation, 0)].Name, f.Args, f.bounded, f.op, strings.TrimSpace(string(sentset.Kind(""))))
}
