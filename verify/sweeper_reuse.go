package verify

import (
	"molly/eval/circuit"
	"molly/hazard/solver"
)

// openViolations tries the possible violations in order on the SAT sweeping solver, whose learned
// clauses speed up each proof. It returns the first one that is satisfiable and all later ones.
func (s *search) openViolations() (bad []circuit.Lit, err error) {
	w := s.warmSweeper()
	s.satSweep = nil
	bad = s.query.bad
	if w == nil {
		return bad, nil
	}
	s.emit(Event{Kind: Encoded})
	s.asked = append(s.asked, w.search)
	for i, f := range s.query.facts {
		if f.Relation == s.checker.program.Never { // these facts are sorted by time
			s.rounds.safe = max(s.rounds.safe, f.Time-1)
		}
		sc, found, err := w.some(s.ctx, bad[i:i+1], solver.Unlimited)
		if found {
			s.violating(sc)
		}
		if err != nil || found {
			return bad[i:], err
		}
	}
	s.emit(Event{Kind: Answered})
	return nil, nil
}

// warmSweeper returns the SAT sweeping solver if it has answered a query, else nil. It also returns
// nil if the user chose another solver, which then gets the whole query.
func (s *search) warmSweeper() *sweeper {
	w, backend := s.satSweep, s.options.Solver
	if w == nil || w.search == nil || (backend != solver.CDCL && backend != solver.Gini) {
		return nil
	}
	return w
}

// lastRoundRefuted reports whether the SAT sweeping solver proves, within its work limit, that the
// last round has no violation. It only tries after the solver has proved that for all earlier
// rounds; reusing its learned clauses is then cheaper than a new query with symmetry breaking.
func (s *search) lastRoundRefuted() bool {
	w := s.warmSweeper()
	if w == nil || w.swept || s.rounds.safe < s.options.Spec.EOT-1 {
		return false
	}
	sc, found, err := w.some(s.ctx, s.query.bad, roundBudget*int64(s.space.Circuit.Len()))
	if found {
		s.violating(sc)
	}
	if found || err != nil {
		return false
	}
	s.asked = append(s.asked, w.search)
	s.emit(Event{Kind: Encoded})
	s.emit(Event{Kind: Answered})
	return true
}
