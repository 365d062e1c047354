package verify

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/hazard"
)

// ground evaluates the program symbolically, over all fault scenarios, and stores the result in s.
func (s *search) ground(free Judged) error {
	space, swept, err := s.world.spaceOf(s.ctx, eval.BuildOptions{Project: s.rounds.check, Round: s.round})
	if err != nil {
		return tooLarge(err)
	}
	if o := s.options; swept == nil && o.verdictOnly && space.Program().Never != datalog.NoRelation {
		// The views of a variant were not checked round by round. That is much easier than one query.
		swept = &sweeper{circuit: space.Circuit, spec: o.Spec, nodes: o.Nodes, swept: true}
		swept.open()
	}
	s.satSweep = swept
	return s.useSpace(space, free)
}

// useSpace stores a symbolic evaluation in s and cross-checks it against the failure-free run. An
// integer overflow in any admissible scenario is a ProgramError.
func (s *search) useSpace(space *eval.Space, free Judged) error {
	s.setSpace(space)
	if err := s.checkOverflow(); err != nil {
		return err
	}
	s.rounds.errorless = s.options.Spec.EOT
	return s.crossCheck(free, space.Circuit.Evaluate(nil))
}

func (s *search) setSpace(space *eval.Space) {
	s.space = space
	s.query = s.checker.query(space)
	s.verdict.Size = Size{Facts: space.Facts(), Firings: space.Firings(), Nodes: space.Circuit.Len()}
	s.emit(Event{Kind: Grounded})
}

// ask starts a SAT query for scenarios in which l holds.
func (s *search) ask(l circuit.Lit) *hazard.Search {
	q := hazard.NewSearch(s.space.Circuit, s.options.Spec, s.options.Nodes, s.options.Solver).Within(s.ctx)
	q.Require(l)
	return q
}

// crossCheck compares a concrete run's violations with those that the circuit predicts.
func (s *search) crossCheck(j Judged, v *circuit.Valuation) error {
	predicted := s.query.predicted(v)
	same := slices.EqualFunc(j.Violated, predicted, func(v Violation, f datalog.Fact) bool { return v.Equal(f) })
	if same {
		return nil
	}
	return &InternalError{fmt.Sprintf("under %v the concrete run lacks %d tuples, but symbolic evaluation predicts %d", j.Scenario, len(j.Violated), len(predicted))}
}
