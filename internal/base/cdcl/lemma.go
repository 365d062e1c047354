package cdcl

// KeepCore adds the clause that the assumptions of the last query, which was unsatisfiable, do not
// all hold. It does nothing, and reports false, if propagation alone showed that.
func (s *Solver) KeepCore() bool {
	level := len(s.levels)
	failed := level < len(s.assumed) && s.value[s.assumed[level]] < 0
	if !failed || s.refuted || s.conflicts == s.lastSolve {
		return false
	}
	if lits := s.refutation(); len(lits) > 1 { // watching the two latest literals keeps the trail valid
		s.store(lits, 1, s.proof.derive(lits))
	}
	s.lastSolve = s.conflicts
	return true
}

// Core returns the assumptions that made the last query unsatisfiable.
func (s *Solver) Core() (core []Literal) {
	if s.refuted {
		return nil
	}
	for _, l := range s.refutation() {
		core = append(core, -external(l))
	}
	return core
}

// refutation returns the clause that the next assumption, which is false, contradicts the
// assumptions that imply this. The negation of that assumption comes first.
func (s *Solver) refutation() []lit {
	lits := []lit{s.assumed[len(s.levels)] ^ 1}
	s.mark(lits[0]>>1, implied)
	for i := 0; i < len(s.marked); i++ {
		v := s.marked[i]
		switch at := s.vars[v]; {
		case at.level == 0:
		case at.reason == 0:
			lits = append(lits, s.assumed[at.level-1]^1)
		default:
			s.recordReason(v)
			for _, l := range s.antecedents(v) {
				if s.marks[l>>1] == 0 {
					s.mark(l>>1, implied)
				}
			}
		}
	}
	s.unmark()
	return lits
}

// choose returns the next decision variable, or 0 if all are assigned.
func (s *Solver) choose() uint32 {
	if v := s.nextUnwanted(); v != 0 {
		return v
	}
	if s.patience > 0 {
		return s.nextInQueue()
	}
	return s.order.best(s.value)
}
