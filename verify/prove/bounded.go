package prove

import (
	"cmp"
	"context"
	"errors"
	"time"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/verify"
)

// The limits of the bounded search.
const (
	searchEOT   = 32
	searchFacts = 10_000
	searchWork  = 10 * meter.Second
)

// leaveTimeForSearch ends the proof shortly before ctx's deadline, to allow for searchBounded.
func leaveTimeForSearch(ctx context.Context) (context.Context, context.CancelFunc) {
	deadline, limited := ctx.Deadline()
	if !limited {
		return ctx, func() {}
	}
	return context.WithDeadline(ctx, deadline.Add(-min(time.Until(deadline)/4, 2*time.Second)))
}

// searchBounded looks for a violation under small bounds. A violated `never` rule refutes the
// program. A violation of pre and post only gives a lower bound on the recovery time. The error is a
// *verify.ProgramError, whose run becomes the witness.
func (r *Result) searchBounded(ctx context.Context, p *datalog.Program) (fatal error) {
	ctx, cancel := meter.WithLimit(ctx, searchWork)
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "bounded search")
	defer end()
	o := r.Options
	o.report(Progress{Phase: "searching for a violation within bounds", Latches: r.Latches})
	find := func(p *datalog.Program, eot, eff, facts int) (w *Witness, decided bool) {
		bounded := o.runOptions(eot, eff)
		bounded.NoMinimize, bounded.MaxFacts = true, min(facts, cmp.Or(o.MaxFacts, facts))
		v, err := verify.Verify(ctx, p, bounded)
		// As in the validation of a proof, a cap excuses an overflow.
		if wrong, is := errors.AsType[*verify.ProgramError](err); is && len(o.Caps) == 0 {
			r.Witness, fatal = &Witness{Spec: bounded.Spec, Scenario: wrong.Scenario}, err
			return r.Witness, false
		}
		if v != nil && len(v.Findings) > 0 {
			w = &Witness{Spec: v.Spec, Scenario: v.Findings[0].Scenario, Violated: v.Findings[0].Violated}
			o.found.report(w)
			return w, true
		}
		return nil, v != nil && v.Kind == verify.Certified
	}
	if p.Never != datalog.NoRelation {
		safety := *p.WithoutTransients()
		safety.Pre, safety.Post = datalog.NoRelation, datalog.NoRelation
		var w *Witness
		if o.SearchEOT > 0 {
			w, _ = find(&safety, o.SearchEOT, o.SearchEFF, 20*searchFacts)
		}
		for eot, decided := 4, true; w == nil && decided && r.Searched < searchEOT; eot += eot / 2 {
			eot = min(eot, searchEOT)
			if w, decided = find(&safety, eot, eot, searchFacts); decided {
				r.Searched = eot
			}
		}
		if w != nil {
			return fatal
		}
	}
	if o.SearchEOT > 0 && (p.HasInvariant() || p.JudgesPersistence()) {
		r.Witness, _ = find(p, o.SearchEOT, o.SearchEFF, 20*searchFacts)
		if r.Witness != nil && fatal == nil {
			r.Recovery = max(r.Recovery, o.SearchEOT-max(o.SearchEFF, 1)+1)
		}
	}
	return fatal
}
