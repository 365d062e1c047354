package decide

import (
	"cmp"
	"context"
	"errors"

	"molly/datalog"
	"molly/verify"
	"molly/verify/prove"
)

// Exact is a search under given bounds. It fails like [verify.Verify].
type Exact func(context.Context) (*verify.Verdict, error)

// Given returns a problem with both bounds. exact is nil unless the caller keeps the evaluation of that
// search. If it returns neither a verdict nor an error, the answer need not have a verdict either.
func Given(p *datalog.Program, o verify.Options, exact Exact) Problem {
	return Problem{Program: p, Options: o, exact: exact}
}

// Verify decides a problem with both bounds as the command line does. It fails like [verify.Verify],
// except that a size limit is no error if there is a counterexample.
func Verify(ctx context.Context, p Problem) (*verify.Verdict, error) {
	p.Strategy = verify.Auto
	answer, err := Decide(ctx, p, Options{})
	if err != nil {
		return nil, err
	}
	if answer.Verdict.Kind == verify.Counterexample && TooLarge(answer.Limit) {
		return answer.Verdict, nil
	}
	return answer.Verdict, answer.Limit
}

// listAndVerify is the default exact search.
func (p Problem) listAndVerify(ctx context.Context) (*verify.Verdict, error) {
	listed, err := p.Program.WithChoicesContext(ctx, p.Nodes, p.Spec)
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	if listed != p.Program {
		p.Spec.Inputs = listed.Choices()
	}
	p.Prover = prove.For(p.Program, p.Options)
	return verify.Verify(ctx, listed, p.Options)
}

// searchGiven runs the exact search under given bounds.
func (s *search) searchGiven(ctx context.Context) {
	if s.exact == nil {
		s.exact = s.listAndVerify
	}
	s.bounded, s.Limit = s.exact(ctx)
	limited := TooLarge(s.Limit) || errors.Is(s.Limit, context.DeadlineExceeded)
	refuted := s.bounded != nil && len(s.bounded.Findings) > 0
	s.answered = refuted || !limited || !s.drawsRuns()
	if s.answered && s.bounded == nil {
		s.err = cmp.Or(s.err, s.Limit)
	}
	s.noteGrowth(s.Limit)
}
