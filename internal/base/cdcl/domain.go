package cdcl

// domain restricts queries to some variables, as in GipSAT (Su et al., "Deeply Optimizing the SAT
// Solver for the IC3 Algorithm", 2025). Both literals of every other variable count as true, so
// its clauses look satisfied, and propagation needs no additional test.
type domain struct {
	restricted bool
	saved      []int8 // the values at level 0 when the restriction began
	units      int    // the length of the trail at that time
}

// Restrict makes Solve ignore every clause with a variable outside the list, which must cover the
// assumptions. After the first call, each Add or NewVar requires another before Solve.
//
// Unsatisfiability carries over to all clauses. The caller must know that a model does, for example
// because the other variables are gates that the listed ones do not depend on.
func (s *Solver) Restrict(variables []Literal) {
	s.unrestrict()
	s.backtrack(0)
	if s.refuted = s.refuted || s.propagate() != 0; s.refuted {
		return
	}
	if s.conflicts >= s.nextReduce {
		s.reduce()
	}
	s.domain = domain{true, append(s.saved[:0], s.value...), len(s.trail)}
	for filled := copy(s.value, []int8{1}); filled < len(s.value); filled *= 2 {
		copy(s.value[filled:], s.value[:filled])
	}
	for _, v := range variables {
		l := internal(v)
		s.value[l], s.value[l^1] = s.saved[l], s.saved[l^1]
		s.order.restore(l >> 1)
	}
}

// unrestrict ends a restriction. The units that were learned under it are propagated again,
// because they have not reached the ignored clauses.
func (s *Solver) unrestrict() {
	if !s.restricted {
		return
	}
	s.backtrack(0)
	copy(s.value, s.saved)
	for _, l := range s.trail[s.units:] {
		s.value[l], s.value[l^1] = 1, -1
	}
	s.restricted, s.head = false, s.units
}
