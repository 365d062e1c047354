package hazard

import (
	"context"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
)

// Best returns the first solution in the order of failure.Scenario.Compare, or false if there is
// none. The solution is minimal by failure.Scenario.AtMost. It fails only with the context's error.
func (s *Search) Best(ctx context.Context) (failure.Scenario, bool, error) {
	if s.fewest > 0 { // the next solution often has as many faults as the last
		answer, found, err := s.AtMost(ctx, s.fewest)
		if err != nil {
			return nil, false, err
		}
		if found {
			best, err := s.Least(ctx, answer)
			return best, err == nil, err
		}
		s.fewest++
	}
	answer, found, err := s.Any(ctx)
	if !found || err != nil {
		return nil, false, err
	}
	best, err := s.Least(ctx, answer)
	return best, err == nil, err
}

// Least is like Best but starts from a solution that Any returned, with no constraints added since.
func (s *Search) Least(ctx context.Context, answer failure.Scenario) (failure.Scenario, error) {
	m := &minimizer{search: s, best: answer}
	if err := m.smallest(ctx); err != nil {
		return nil, err
	}
	if err := m.first(ctx); err != nil {
		return nil, err
	}
	s.last = m.best
	return m.best, nil
}

// AtMost returns any solution with at most the given number of faults, or false if there is none.
// It fails only with the context's error.
func (s *Search) AtMost(ctx context.Context, faults int) (failure.Scenario, bool, error) {
	if atMost, ok := s.clauses.AtMost(faults); ok {
		return s.assuming(ctx, atMost)
	}
	return s.Any(ctx)
}

// Smallest returns a solution with the same inputs and failure.Measure as the result of Best; only
// its faults may differ. Like Least, it starts from a known solution.
func (s *Search) Smallest(ctx context.Context, answer failure.Scenario) (failure.Scenario, error) {
	m := &minimizer{search: s, best: answer}
	if err := m.smallest(ctx); err != nil {
		return nil, err
	}
	return m.best, nil
}

// First returns the same solution as Best. least must be a result of Smallest, and every solution
// must satisfy one of the cases. Solving one case at a time is easier than solving their disjunction.
func (s *Search) First(ctx context.Context, least failure.Scenario, cases []circuit.Lit) (failure.Scenario, error) {
	s.fewest = max(s.fewest, least.Size())
	m := &minimizer{search: s, best: least}
	for _, step := range []func(context.Context) error{m.fewest, m.fixSize} {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	value := s.circuit.Evaluate(m.best)
	for _, original := range cases {
		l := s.encoded(original)
		if l == circuit.False {
			continue
		}
		in := *m
		if l != circuit.True {
			in.assume = append(in.assume[:len(in.assume):len(in.assume)], s.clauses.Either(l))
		}
		if !value.Holds(original) {
			found, err := in.earlier(ctx)
			if err != nil {
				return nil, err
			}
			if !found {
				continue
			}
		}
		if err := in.first(ctx); err != nil {
			return nil, err
		}
		m.best = in.best
		value = s.circuit.Evaluate(m.best)
	}
	s.last = m.best
	return m.best, nil
}

// A minimizer adds SAT assumptions until only the smallest solution by failure.Scenario.Compare
// remains. Invariant: best is a solution under the assumptions.
type minimizer struct {
	search *Search
	best   failure.Scenario
	assume []solver.Literal
	// diverged means that best differs from search.last, the previous minimum, in a criterion of
	// failure.Scenario.Compare that is already minimized. Until then, search.last is a lower bound.
	diverged bool
}

// ask looks for a solution that also satisfies the given literals, and stores it in best.
func (c *minimizer) ask(ctx context.Context, also ...solver.Literal) (bool, error) {
	answer, found, err := c.search.assuming(ctx, append(c.assume[:len(c.assume):len(c.assume)], also...)...)
	if found {
		c.best = answer
	}
	return found, err
}

// fewest minimizes the number of faults and adds that minimum to the assumptions.
//
// Solutions with the fewest faults are always in normal form: otherwise, dropping a redundant fault
// would give a smaller one.
func (c *minimizer) fewest(ctx context.Context) error {
	s := c.search
	for ; s.fewest < c.best.Size(); s.fewest++ {
		atMost, ok := s.clauses.AtMost(s.fewest)
		if !ok {
			break
		}
		if found, err := c.ask(ctx, atMost); found || err != nil {
			if err != nil {
				return err
			}
			break
		}
	}
	if atMost, ok := s.clauses.AtMost(s.fewest); ok {
		c.assume = append(c.assume, atMost)
	}
	return nil
}
