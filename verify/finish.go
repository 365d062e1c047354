package verify

import (
	"context"
	"errors"
	"fmt"

	"molly/eval"
	"molly/internal/base/memlimit"
)

// errExecutionLimit ends a search at Options.MaxExecutions.
var errExecutionLimit = errors.New("the bound on executions was reached")

// finish builds the verdict of a search that ended with err, which may be nil.
func (s *search) finish(err error) (*Verdict, error) {
	v := s.verdict
	if errors.Is(err, errOvertaken) {
		return v, err
	}
	if !s.options.verdictOnly {
		spec, nodes := s.options.Spec, s.options.Nodes
		v.Scenarios = spec.CountForVerdict(s.ctx, nodes)
		v.Combinations = spec.CombinationsForVerdict(s.ctx, len(nodes))
	}
	for _, q := range s.asked {
		size, stats := &v.Size.Question, q.Stats()
		size.Variables += stats.Variables
		size.Clauses += stats.Clauses
		size.Calls += stats.Calls
	}
	if err != nil {
		if fatal(err) {
			return nil, err
		}
		if unconfirmed := s.salvage(); fatal(unconfirmed) {
			return nil, unconfirmed
		}
		err = s.describeMemoryError(err)
		v.Complete, v.Reason, v.Partial = false, reason(err), s.partial()
	}
	if len(v.Findings) > 0 {
		v.Kind = Counterexample
	} else if v.Complete {
		var all bool
		v.Trivial, all = s.world.program.TrivialInvariants()
		v.Kind, v.Vacuous = Certified, all || v.Owed.Nothing()
	}
	return v, err
}

// describeMemoryError adds the sizes of the circuit and the SAT query to a memory limit error.
// Other errors, and those that already have such details, are unchanged.
func (s *search) describeMemoryError(err error) error {
	var evaluating *eval.MemoryError
	var exceeded *memlimit.Exceeded
	if !errors.As(err, &exceeded) || errors.As(err, &evaluating) || s.space == nil {
		return err
	}
	text := fmt.Sprintf("with a space of %d rule firings and %d circuit nodes", s.space.Firings(), s.space.Circuit.Len())
	if q := s.verdict.Size.Question; q.Clauses > 0 {
		text += fmt.Sprintf(" and a SAT query of %d variables and %d clauses", q.Variables, q.Clauses)
	}
	return fmt.Errorf("%w, %s%s", err, text, eval.NameLargest(s.space.Largest()))
}

// fatal reports whether an error invalidates the verdict, unlike an exceeded resource limit.
func fatal(err error) bool {
	var program *ProgramError
	var internal *InternalError
	return errors.As(err, &program) || errors.As(err, &internal)
}

func reason(err error) string {
	if errors.Is(err, context.DeadlineExceeded) {
		return "timed out"
	}
	if errors.Is(err, context.Canceled) {
		return "interrupted"
	}
	if limit, ok := err.(*eval.LimitError); ok {
		return "the program grew too large: " + limit.Error()
	}
	return err.Error()
}

// tooLarge suggests other strategies if the symbolic evaluation exceeded a limit.
func tooLarge(err error) error {
	var limit *eval.LimitError
	var memory *eval.MemoryError
	if errors.As(err, &limit) || errors.As(err, &memory) {
		return fmt.Errorf("the symbolic evaluation is too large (the exhaustive and "+
			"random strategies run one execution at a time): %w", err)
	}
	return err
}
