package verify

import (
	"molly/circuit"
	"molly/hazard/solver"
)

// unrefuted returns the possible violations, without the leading ones that the sweeper refutes.
// The sweeper has already proved much about the program, and each refutation helps with the next.
// A solver other than the two defaults gets the whole query, because the user asked for it.
func (s *search) unrefuted() (bad []circuit.Lit, err error) {
	w, backend := s.satSweep, s.options.Solver
	s.satSweep, bad = nil, s.question.bad
	if w == nil || w.search == nil || backend != solver.CDCL && backend != solver.Gini {
		return bad, nil
	}
	s.tell(Event{Kind: Encoded})
	s.asked = append(s.asked, w.search)
	for i, f := range s.question.facts {
		if f.Relation == s.judge.program.Never { // these facts are sorted by time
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
	s.tell(Event{Kind: Answered})
	return nil, nil
}
