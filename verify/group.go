package verify

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify/internal/symmetry"
)

// orbit returns the images of sc under the program's symmetries, sorted. Without Options.Group it
// returns only sc.
func (s *search) orbit(sc failure.Scenario) []failure.Scenario {
	if !s.options.Group {
		return []failure.Scenario{sc}
	}
	rename := func(p symmetry.Permutation, sc failure.Scenario) failure.Scenario { return sc.Rename(p.Of) }
	list := slices.Collect(symmetry.Orbit(s.symmetries(), sc, rename, failure.Scenario.String))
	slices.SortFunc(list, failure.Scenario.Compare)
	return list
}

// symmetries returns the program's symmetry group, computing it on first use.
func (s *search) symmetries() *symmetry.Group {
	if s.group == nil {
		s.group = symmetriesOf(s.eval.Program(), s.options)
	}
	return s.group
}

func symmetriesOf(p *datalog.Program, o Options) *symmetry.Group {
	return symmetry.Find(p, o.Nodes, o.Spec)
}
