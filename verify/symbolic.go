package verify

import (
	"errors"
	"fmt"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
)

// symbolic checks all executions with one SAT query.
func (s *search) symbolic(free Judged) error {
	s.rounds.check = true
	err := s.ground(free)
	if err == nil {
		s.startClaims()
		err = s.askAll(free)
	}
	switch {
	case errors.Is(err, errShallow):
		return s.shallow()
	case errors.Is(err, errUnminimized):
		return s.unminimized()
	}
	return err
}

// askAll solves the violation query and confirms the result with a concrete run.
func (s *search) askAll(free Judged) error {
	if s.query.any == circuit.False {
		return s.done()
	}
	if s.options.All {
		return s.askMinimal(free)
	}
	sc, found, err := s.first()
	if err != nil {
		return err
	}
	if found {
		j, err := s.confirm(sc, free)
		if err != nil {
			return err
		}
		s.found(j, 1)
	}
	return s.done()
}

// askMinimal finds all minimal counterexamples.
func (s *search) askMinimal(free Judged) error {
	if r := s.representatives(); len(r.parts) > 0 {
		if _, found, err := s.smallest(r); err != nil {
			return err
		} else if !found {
			return s.done()
		}
	}
	q := s.ask(s.query.any).Observe(s.violating)
	s.asked = append(s.asked, q)
	return s.askTies(q, free)
}

// askTies enumerates the minimal counterexamples level by level; a level has the same number of
// faults and equally late crashes. A level that a resource limit interrupts is reported in part.
func (s *search) askTies(q *hazard.Search, free Judged) error {
	defer func() { s.verdict.AllBelow = q.Fewest() }()
	for {
		var level []Finding
		err := q.Ties(s.ctx, func(sc failure.Scenario) error {
			orbit := s.orbit(sc)
			for _, other := range orbit {
				q.Exclude(other)
			}
			j, err := s.confirm(orbit[0], free)
			if err == nil {
				level = append(level, Finding{j.dropRun(), len(orbit)})
			}
			return err
		})
		slices.SortFunc(level, func(f, g Finding) int { return f.Scenario.Compare(g.Scenario) })
		for _, f := range level {
			s.found(f.Judged, f.Alike)
		}
		if err != nil {
			return err
		}
		if len(level) == 0 {
			return s.done()
		}
	}
}

// confirm checks a predicted counterexample with a concrete run.
func (s *search) confirm(sc failure.Scenario, free Judged) (Judged, error) {
	s.propose(sc)
	j := free
	if len(sc) > 0 { // otherwise reuse the failure-free run
		var err error
		if j, err = s.run(sc); err != nil {
			return Judged{}, err
		}
	}
	if len(j.Violated) == 0 {
		return Judged{}, &InternalError{fmt.Sprintf("the concrete run of %v satisfies the invariant, but symbolic evaluation disagrees", sc)}
	}
	return j, s.crossCheck(j, s.space.Circuit.Evaluate(sc))
}
