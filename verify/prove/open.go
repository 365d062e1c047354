package prove

import (
	"context"
	"errors"

	"molly/dedalus/datalog"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// Each open operation that a client can have multiplies the circuit of a monitor for linearizability. The number
// that a client needs depends on the failure model: a duplicated return or a restart can let it call again early.
// So this file finds the number by trial, instead of reading it from the rules.

// proveWithFewestOpen tries 1, 2, … open operations, up to the program's own limit.
func proveWithFewestOpen(ctx context.Context, p *datalog.Program, o Options) (*Result, error) {
	smaller := 0
	for _, l := range p.Linearizables {
		smaller = max(smaller, len(l.Unseated))
	}
	attempt := o.attempt()
	before := *attempt
	for open := 1; open <= smaller; open++ {
		limited := o
		if o.Interim != nil {
			limited.Interim = func(r *Result) {
				r.recordOpen(open)
				o.Interim(r)
			}
		}
		r, err := proveProgram(ctx, p.WithOpenLimit(open), limited)
		if !needsMoreOpen(r, err) {
			r.recordOpen(open)
			return r, err
		}
		*attempt = before // a prover that has given up gets another try
	}
	return proveProgram(ctx, p, o)
}

// needsMoreOpen reports whether a run has exceeded the limit, or an abstract run may have, which leaves no proof.
func needsMoreOpen(r *Result, err error) bool {
	if wrong, inProgram := errors.AsType[*verify.ProgramError](err); inProgram {
		return wrong.Inconclusive()
	}
	if err != nil || r.Verdict != Unknown || r.Safety != nil {
		return false
	}
	why := r.obstacles.Lemmas
	for why != nil && why.Kind != obstacle.RunFails {
		why, _ = errors.AsType[*obstacle.Obstacle](why.Cause)
	}
	return why != nil
}

// recordOpen adds the limit to the evidence, which describes the program under that limit.
func (r *Result) recordOpen(open int) {
	if r.Invariant != nil {
		r.Invariant.Open = open
	}
	for _, part := range []*Result{r.OnlySafety, r.OnlyProgress} {
		if part != nil {
			part.recordOpen(open)
		}
	}
}
