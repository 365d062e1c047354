package decide

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"

	"molly/datalog"
	"molly/internal/base/memlimit"
	"molly/verify"
	"molly/verify/prove"
)

// Given returns a problem with both bounds and the strategy Auto. Its copies share the list of inputs and the
// evaluators, so they may differ only in the options of [verify.World.Verify], and are not safe for concurrent use.
//
// A program that already has its inputs needs the Prover of its source, or none.
func Given(p *datalog.Program, o verify.Options) Problem {
	o.Strategy = verify.Auto
	o.Prover = prove.For(p, o)
	return Problem{Program: p, Options: o, listing: &listing{}}
}

// Search decides a problem from [Given] as molly verify does. It fails like [verify.Verify].
func Search(ctx context.Context, p Problem) (*verify.Verdict, error) {
	if OnlySampled(p) {
		return new(*p.listing.sampled.Verdict), p.listing.limit
	}
	answer, err := Decide(ctx, p, Options{Effort: p.Effort, Seed: p.Seed})
	if err != nil {
		return nil, err
	}
	return answer.Verdict, answer.Limit
}

// Verify is [Search] for a caller that only needs the verdict. Past a limit, random runs follow any strategy,
// and a size or memory limit is no error if there is a counterexample.
func Verify(ctx context.Context, p Problem) (*verify.Verdict, error) {
	p.fallsBack = true
	v, err := Search(ctx, p)
	tooLarge := TooLarge(err) || errors.As(err, new(*memlimit.Exceeded))
	if v != nil && v.Kind == verify.Counterexample && tooLarge {
		return v, nil
	}
	return v, err
}

// errSlow ends an exact search under given bounds, once a run has the answer. It counts as [TooLarge].
var errSlow = errors.New("the exact search found no counterexample within the effort")

// acceptsRuns reports whether the counterexample of a run may replace that of a slow exact search.
func (s *setup) acceptsRuns() bool {
	return s.listOnly || (s.Earliest && !s.All && !s.fallsBack)
}

// searchGiven runs the exact search under given bounds. It has no limit, unless a run finds a violation
// first. It must then find its own within the effort.
func (s search) searchGiven(turns context.Context) {
	var minimizing atomic.Bool
	progress := func(e verify.Event) {
		if e.Kind == verify.Answered || e.Kind == verify.Confirmed {
			minimizing.Store(true)
		}
		if s.Options.Progress != nil {
			s.Options.Progress(e)
		}
	}
	ctx, cancel := until(turns, func() bool {
		overdue := s.budget.givenWork > s.budget.work && !minimizing.Load()
		return overdue && s.known.simulated != nil && s.acceptsRuns()
	})
	defer cancel()
	s.known.bounded, s.known.limit = s.listAndVerify(ctx, progress)
	if ctx.Err() != nil && turns.Err() == nil && s.known.limit != nil {
		s.known.limit = errSlow
	}
	interrupted := errors.Is(s.known.limit, context.Canceled) && s.known.simulated != nil
	limited := TooLarge(s.known.limit) || errors.Is(s.known.limit, context.DeadlineExceeded) || interrupted
	refuted := s.known.bounded != nil && len(s.known.bounded.Findings) > 0
	s.known.answered = refuted || !limited || !s.drawsRuns()
	if s.known.answered && s.known.bounded == nil {
		s.known.err = cmp.Or(s.known.err, s.known.limit)
	}
	s.known.noteGrowth(s.known.limit)
}

func (s search) listAndVerify(ctx context.Context, progress func(verify.Event)) (*verify.Verdict, error) {
	if s.listing == nil {
		s.listing = &listing{}
	}
	listed, err := Listed(ctx, s.Problem)
	if err != nil || s.listOnly {
		return nil, err
	}
	w, err := SearchWorld(ctx, listed)
	if err != nil {
		return nil, err
	}
	s.Program = listed.Program // so that the finding of a random run has the numbers of these inputs
	listed.Progress = progress
	return w.Verify(ctx, listed.Options)
}
