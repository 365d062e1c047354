package verify

import "molly/failure"

// random runs scenarios from a [failure.Sampler], like the baseline in §5.2 of the LDFI paper. It
// minimizes each counterexample and never certifies.
func (s *search) random(free Judged) error {
	s.verdict.Warnings = free.Warnings()
	if len(free.Violated) > 0 {
		s.found(free, 1)
		return s.done()
	}
	sampler := failure.NewSampler(s.options.Spec, s.options.Nodes, s.options.Seed)
	for {
		sc := sampler.Draw()
		j, err := s.run(sc)
		if err != nil {
			return err
		}
		if len(j.Violated) == 0 || s.subsumed(sc) {
			continue
		}
		known := len(s.verdict.Findings)
		s.minimizing = true
		err = s.minimize(sc, free)
		s.minimizing = false
		if err != nil && len(s.verdict.Findings) == known {
			s.found(j, 1) // still a counterexample, though not minimal
		}
		if err != nil || !s.options.All {
			return err
		}
	}
}

// subsumed reports whether sc contains a known counterexample.
func (s *search) subsumed(sc failure.Scenario) bool {
	for _, f := range s.verdict.Findings {
		if f.Scenario.AtMost(sc) {
			return true
		}
	}
	return false
}

// minimize reports the first counterexample, by failure.Scenario.Compare, that sc contains.
func (s *search) minimize(sc failure.Scenario, free Judged) error {
	if s.space == nil {
		if err := s.ground(free); err != nil {
			return err
		}
	}
	least, found, err := s.subsumedBy(sc).Best(s.ctx)
	if err != nil {
		return err
	}
	if !found {
		return &InternalError{"the concrete run of " + sc.String() + " violates the invariant, but symbolic evaluation disagrees"}
	}
	j, err := s.runCrossChecked(least)
	if err != nil {
		return err
	}
	s.found(j, 1)
	return s.done()
}
