package prove

import (
	"cmp"
	"context"
	"errors"

	"molly/dedalus/datalog"
	"molly/verify"
)

// Probe searches the runs that a proof covers for a violation of another program, which has the same runs but its own
// invariant. It returns nil without an error only if there is none. r may also have just its Options.
//
// The lemmas of the proof seed the search. It decides no vacuity, and is not validated again.
func (r *Result) Probe(ctx context.Context, probe *datalog.Program) (*Witness, error) {
	own := r.Options
	o := Options{Spec: own.Spec, Nodes: own.Nodes, Caps: own.Caps, MaxValues: own.MaxValues, MaxFacts: own.MaxFacts}
	o.NoSearch, o.SearchLonger, o.withoutGoals, o.ofProbe = true, own.SearchLonger, true, true
	if r.ByLemmas() {
		o.Smaller, o.PreferLemmas = r, true
	}
	if probe.HasInvariant() {
		o.Outcomes, o.Settle, o.Eventually = own.Outcomes, own.Settle, r.Recovery == UnknownRecovery
	}
	if r.Invariant != nil {
		probe = probe.WithOpenLimit(r.Invariant.Open) // no run exceeds it
	}
	if o.Eventually { // the least recovery time is not needed
		var cancel context.CancelFunc
		ctx, cancel = context.WithCancel(ctx)
		defer cancel()
		o.Progress = func(p Progress) {
			if p.Proved {
				cancel()
			}
		}
	}
	found, err := Prove(ctx, probe, o)
	switch {
	case errors.As(err, new(*verify.ProgramError)):
		return nil, err
	case found.Verdict == Counterexample:
		return found.Witness, nil
	case found.Verdict != Proved:
		return nil, cmp.Or(context.Cause(ctx), err, found.Obstacle, errors.New(found.Reason))
	case found.Recovery > r.Recovery:
		return found.Witness, nil
	}
	return nil, nil
}
