package verify

import (
	"molly/failure"
	"molly/hazard"
)

// ldfi plays the game of §3 of the LDFI paper. Each run yields a justification, a condition on the
// faults that holds in the run and implies the invariant. The adversary solves for admissible
// faults that falsify all justifications so far, so it runs out only if there is no violation. A
// justification leaves the optional inputs open, so no two passing runs have the same faults.
//
// The adversary always proposes the first candidate by failure.Scenario.Compare. The result is thus
// independent of the solver, and the first violation found is the first overall: every earlier
// scenario was run or justified.
func (s *search) ldfi(free Judged) error {
	if err := s.ground(free); err != nil {
		return err
	}
	return s.ldfiLoop(free)
}

func (s *search) ldfiLoop(free Judged) error {
	candidates := hazard.NewSearch(s.space.Circuit, s.options.Spec, s.options.Nodes, s.options.Solver).Within(s.ctx)
	defer func() { s.verdict.Size.Question, s.verdict.AllBelow = candidates.Stats(), candidates.Fewest() }()
	for last := free; ; {
		if err := s.learnFromRun(candidates, last); err != nil {
			return err
		}
		if len(last.Violated) > 0 && !s.options.All {
			return s.done()
		}
		sc, found, err := candidates.Best(s.ctx)
		if err != nil {
			return err
		}
		if !found {
			return s.done()
		}
		s.propose(sc)
		if last, err = s.run(sc); err != nil {
			return err
		}
	}
}

// learnFromRun records a run's violation, or excludes all scenarios that pass for the same reason.
func (s *search) learnFromRun(candidates *hazard.Search, j Judged) error {
	c := s.space.Circuit
	v := c.Evaluate(j.Scenario)
	if err := s.crossCheck(j, v); err != nil {
		return err
	}
	if len(j.Violated) > 0 {
		orbit := s.orbit(j.Scenario) // j is the first among its symmetric images
		s.found(j, len(orbit))
		for _, other := range orbit {
			candidates.Exclude(other)
		}
		return nil
	}
	why := hazard.JustifyFaults(c, v, s.query.any.Not(), s.options.Width)
	candidates.Require(why.Not())
	s.emit(Event{Kind: Learned, Scenario: j.Scenario, Lesson: func() string { return c.Format(why.Not()) }})
	return nil
}

// propose counts and reports a candidate from the solver.
func (s *search) propose(sc failure.Scenario) {
	s.candidates++
	s.emit(Event{Kind: Proposed, Scenario: sc})
}
