package decide

import (
	"context"

	"molly/datalog"
	"molly/internal/base/meter"
	"molly/internal/spec/implies"
	"molly/verify"
	"molly/verify/prove"
)

// SafetyNames returns the names of the invariants whose violations no longer run can clear.
func SafetyNames(p *datalog.Program) []string {
	return invariantNames(p, func(k implies.Kind) bool { return k.LaterEOT })
}

// NeverNames returns the names of the never invariants, which a proof under a cap can decide.
func NeverNames(p *datalog.Program) []string {
	return invariantNames(p, func(k implies.Kind) bool { return k == implies.Never })
}

func invariantNames(p *datalog.Program, wanted func(implies.Kind) bool) (names []string) {
	for _, q := range p.Invariants() {
		if wanted(implies.KindOf(q)) {
			names = append(names, q.Name)
		}
	}
	return names
}

// safety returns the program with the invariants of [SafetyNames], or nil if it has none.
func (s *setup) safety() *datalog.Program { return s.selecting(SafetyNames(s.Program)) }

func (s *setup) selecting(names []string) *datalog.Program {
	if names == nil {
		return nil
	}
	p, _ := s.Program.Select(names...) // the names are its own
	return p
}

// searchSafety proves what it can of a spec without a proof: the never invariants alone or, if a counter
// grows, under a cap.
func (s *scheduler) searchSafety(ctx context.Context) {
	ctx, cancel := meter.WithLimit(ctx, s.budget.work/partialPart)
	defer cancel()
	names := NeverNames(s.Program)
	p, o := s.selecting(names), prove.Options{}
	if p == nil { // pre and post can state safety too
		p = s.Program
		o.Settle = s.settled
	}
	r := &prove.Result{SuggestedCap: s.prover.result.SuggestedCap}
	mixed := names != nil && len(names) < len(s.Program.Invariants())
	if mixed && s.known.safe == nil {
		r, _ = s.attempt(ctx, p, o) // the other searches report an error
	}
	if s.known.safe == nil && r.SuggestedCap != "" && o.Caps.Set(r.SuggestedCap) == nil {
		r, _ = s.attempt(ctx, p, o)
	}
	switch {
	case s.known.decided(): // by another search, which has ended this one
	case r.Verdict == prove.Counterexample:
		s.known.adopt(ctx, r.Witness, verify.IC3)
	case r.Verdict != prove.Proved:
	case o.Caps == nil:
		r.Safety = r.Properties
		s.known.safe = r.ProvedInvariants()
	case r.Grounds().Grade() == verify.GradePass:
		s.known.capped = r
	}
}
