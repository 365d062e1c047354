package verify

import (
	"fmt"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/hazard"
)

// ground builds the space of all executions and takes it up.
func (s *search) ground(free Judged) error {
	space, swept, err := s.world.spaceOf(s.ctx, eval.BuildOptions{Project: s.rounds.check, Round: s.round})
	if err != nil {
		return tooLarge(err)
	}
	s.satSweep = swept
	if err := s.take(space, free); err != nil {
		return err
	}
	s.warn()
	return nil
}

// take makes a space the one of the search, and checks it against the failure-free run.
// An overflow that some admissible scenario reaches is an error of the program.
func (s *search) take(space *eval.Space, free Judged) error {
	s.space = space
	s.question = s.judge.question(space)
	s.verdict.Size = Size{Facts: space.Facts(), Firings: space.Firings(), Nodes: space.Circuit.Len()}
	s.tell(Event{Kind: Grounded})
	if err := s.askOverflow(); err != nil {
		return err
	}
	return s.agree(free, space.Circuit.Evaluate(nil))
}

// ask starts a question to the solver.
func (s *search) ask(l circuit.Lit) *hazard.Search {
	q := hazard.NewSearch(s.space.Circuit, s.options.Spec, s.options.Nodes, s.options.Solver).Within(s.ctx)
	q.Require(l)
	return q
}

// agree compares what a run lacks with what the circuits say.
func (s *search) agree(j Judged, v *circuit.Valuation) error {
	predicted := s.question.predicted(v)
	same := slices.EqualFunc(j.Violated, predicted, func(v Violation, f datalog.Fact) bool { return v.Equal(f) })
	if same {
		return nil
	}
	return &InternalError{fmt.Sprintf("under %v the concrete run lacks %d tuples, but symbolic evaluation predicts %d", j.Scenario, len(j.Violated), len(predicted))}
}

// witness finds a scenario in which l holds: the first by Compare if best is set. It tries inputs
// without faults first, which usually succeeds and folds most of the circuit away.
func (s *search) witness(
	c *circuit.Circuit, l circuit.Lit, best bool,
) (sc failure.Scenario, found bool, err error) {
	specs := []failure.Spec{s.options.Spec}
	if quiet := s.options.Spec; quiet.Inputs != nil {
		quiet.EFF, quiet.Crashes, quiet.Restarts = 0, 0, 0
		specs = slices.Insert(specs, 0, quiet)
	}
	for _, spec := range specs {
		q := hazard.NewSearch(c, spec, s.options.Nodes, s.options.Solver).Within(s.ctx)
		q.Require(l)
		solve := q.Any
		if best {
			solve = q.Best
		}
		if sc, found, err = solve(s.ctx); found || err != nil {
			break
		}
	}
	return sc, found, err
}
