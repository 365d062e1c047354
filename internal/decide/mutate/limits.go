package mutate

import (
	"cmp"
	"context"
	"errors"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
)

// An edit can remove the premise that bounds a recursion, and such a mutant must fail quickly. So a mutant
// may be growth times as large as the original, or have the least size.
const (
	growth       = 10
	leastFacts   = 20_000
	leastListing = meter.Second / 2
)

var errLongListing = &datalog.ListingError{Err: errors.New("far more possible inputs than in the original")}

// Options are the failure model of a program, and the limits of its size.
type Options struct {
	verify.Options
	maxListing meter.Work // for listing the inputs of all runs; 0 means no limit
}

// Limit returns the options for the mutants of a source whose evaluation under them has the given size. It fails
// only with the context's error.
func (s *Source) Limit(ctx context.Context, o verify.Options, size verify.Size) (Options, error) {
	var work meter.Work
	if unedited, _ := s.Apply(ctx); unedited != nil { // unlike s.Program, it has not listed its inputs yet
		_, _ = Options{Options: o}.list(meter.Counting(ctx, &work), unedited) // a failed attempt is a measure too
	}
	limited := LimitFacts(o, size)
	limited.maxListing = max(leastListing, growth*work)
	return limited, context.Cause(ctx)
}

// LimitFacts is [Source.Limit] for a caller that lists no inputs.
func LimitFacts(o verify.Options, size verify.Size) Options {
	own := max(leastFacts, growth*size.Facts, growth*size.Firings)
	o.MaxFacts = min(cmp.Or(o.MaxFacts, own), own)
	return Options{Options: o}
}

// list returns the problem of a program, with the inputs of all runs.
func (o Options) list(ctx context.Context, p *dedalus.Program) (decide.Problem, error) {
	limited, cancel := ctx, func() {}
	if o.maxListing > 0 {
		limited, cancel = meter.WithLimit(ctx, o.maxListing)
	}
	defer cancel()
	problem, err := decide.Listed(limited, decide.Given(p.Datalog(), o.model(nil)))
	if err != nil && limited.Err() != nil {
		err = cmp.Or(context.Cause(ctx), error(errLongListing))
	}
	return problem, err
}

// model returns the options of a [verify.World] with the given inputs.
func (o Options) model(inputs *failure.Inputs) verify.Options {
	spec := o.Spec
	spec.Inputs = inputs
	return verify.Options{Spec: spec, Nodes: o.Nodes, Outcomes: o.Outcomes, Solver: o.Solver, MaxFacts: o.MaxFacts}
}
