package decide

import (
	"context"
	"errors"
	"sync/atomic"

	"molly/dedalus/datalog"
	"molly/internal/base/memlimit"
	"molly/internal/base/worktrace"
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
	answer, err := Decide(ctx, p, Options{Effort: p.Effort, Seed: p.Seed, Observer: p.Observer})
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

// SamplesPastLimits reports whether random and guided runs join a slow search under given
// bounds. They do not if the user has selected one strategy, or has limited the runs.
func SamplesPastLimits(o verify.Options) bool {
	return o.Strategy == verify.Auto && o.MaxExecutions == 0
}

func (s *setup) drawsRuns() bool { return s.IsOpen() || s.fallsBack || SamplesPastLimits(s.Options) }

// searchGiven runs the exact search under given bounds. It has no limit, unless a run finds a violation
// first. It must then find its own before it is overdue.
func searchGiven(turns context.Context, problem *setup, known *findings, status *status, overdue func() bool) {
	var minimizing atomic.Bool
	progress := func(e verify.Event) {
		if e.Kind == verify.Answered || e.Kind == verify.Confirmed {
			minimizing.Store(true)
		}
		if e.Kind == verify.Grounding {
			known.expect(e.Ahead)
		}
		if problem.Options.Progress != nil {
			problem.Options.Progress(e)
		}
		status.observe(e)
	}
	ctx, cancel := until(turns, func() bool {
		return overdue() && !minimizing.Load() && known.simulated != nil && problem.acceptsRuns()
	})
	defer cancel()
	v, limit := problem.listAndVerify(ctx, progress)
	if ctx.Err() != nil && turns.Err() == nil && limit != nil {
		limit = errSlow
	}
	known.answer(v, limit)
	switch {
	case v != nil && len(v.Findings) > 0:
		worktrace.Report(ctx, worktrace.Refuted)
	case errors.Is(limit, errSlow):
		worktrace.Report(ctx, worktrace.Exhausted)
	case TooLarge(limit):
		worktrace.Report(ctx, worktrace.GaveUp)
	}
}

// answer records the result of the exact search under given bounds. Either value may be nil.
func (f *findings) answer(v *verify.Verdict, limit error) {
	f.bounded, f.limit = v, limit
	interrupted := errors.Is(limit, context.Canceled) && f.simulated != nil
	limited := TooLarge(limit) || errors.Is(limit, context.DeadlineExceeded) || interrupted
	refuted := v != nil && len(v.Findings) > 0
	f.answered = refuted || !limited || !f.problem.drawsRuns()
	if f.answered && v == nil {
		f.fail(limit)
	}
	f.noteGrowth(limit)
}

func (s *setup) listAndVerify(ctx context.Context, progress func(verify.Event)) (*verify.Verdict, error) {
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
