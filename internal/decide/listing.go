package decide

import (
	"cmp"
	"context"

	"molly/dedalus/datalog"
	"molly/verify"
)

// This file lists the inputs of all runs under given bounds. That can take longer than any search, so it
// happens at most once for a problem, on demand, and under the context of the caller that needs them.

// listing is what the copies of a problem from [Given] share.
type listing struct {
	program         *datalog.Program // with all inputs, or nil
	limit           error            // the size limit that prevents that, or nil
	searched, shown *verify.World    // of program; nil until needed
	sampled         *Answer          // see [List]
}

// Listed returns a problem from [Given] with all inputs in its Program and Spec. It fails with a
// *datalog.ListingError, or if the failure model does not apply to the program.
func Listed(ctx context.Context, p Problem) (Problem, error) {
	l := p.listing
	if l.program == nil && l.limit == nil {
		listed, err := p.Program.WithChoices(ctx, p.Nodes, p.Spec)
		if err != nil && ctx.Err() != nil {
			return p, err // a later caller may have more time
		}
		l.program, l.limit = listed, err
	}
	if l.limit != nil {
		return p, l.limit
	}
	if l.program != p.Program || p.Spec.Inputs == nil {
		p.Program = l.program
		p.Spec.Inputs = l.program.Choices()
	}
	return p, nil
}

// SearchWorld returns the evaluator with which [Decide] searches a problem from [Given]. It fails like
// [verify.NewSearchWorld].
func SearchWorld(ctx context.Context, p Problem) (*verify.World, error) {
	return p.world(ctx, &p.listing.searched, verify.NewSearchWorld)
}

// ShownWorld is like [SearchWorld], but the evaluator derives every relation in every round.
func ShownWorld(ctx context.Context, p Problem) (*verify.World, error) {
	return p.world(ctx, &p.listing.shown, verify.NewWorld)
}

type worldConstructor func(context.Context, *datalog.Program, verify.Options) (*verify.World, error)

func (p Problem) world(ctx context.Context, cached **verify.World, create worldConstructor) (*verify.World, error) {
	if *cached != nil {
		return *cached, nil
	}
	p, err := Listed(ctx, p)
	if err != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	w, err := create(ctx, p.Program, p.Options)
	if err != nil {
		return nil, err
	}
	*cached = w
	return w, nil
}

// List lists the inputs of a problem from [Given] before its search is known. The answer has them in Bound, and
// no verdict. If a limit prevents that, or a run finds a violation while it outlasts the effort, random
// runs replace every search: the answer is theirs, and [Search] repeats it.
func List(ctx context.Context, p Problem) (*Answer, error) {
	p.listOnly = true
	answer, err := Decide(ctx, p, Options{Effort: p.Effort, Observer: p.Observer})
	switch {
	case err != nil:
		return nil, err
	case p.listing.program != nil:
		return &Answer{Bound: p.listing.program}, nil
	}
	p.listing.sampled = answer
	p.listing.limit = answer.Limit
	return answer, nil
}

// OnlySampled reports whether [List] has replaced the searches of a problem by random runs.
func OnlySampled(p Problem) bool { return p.listing.sampled != nil }
