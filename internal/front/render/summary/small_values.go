package summary

import (
	"slices"

	"molly/datalog"
	"molly/internal/decide"
	"molly/internal/front/render/scope"
	"molly/internal/spec/claim"
)

// smallValues records the proofs of safety and of progress within limits that Molly has chosen.
func (s *Summary) smallValues(a *decide.Answer) {
	coverage := decide.CoverageOf(a)
	if small := coverage.Scope; small != nil {
		s.provedWithin(small, decide.ScopeClaimOf(a, small), false)
	}
	switch small := coverage.Recovery; {
	case small == nil:
	case len(small.Proof.Options.Caps) == 0: // progress gets no other limits, so this is a proof of the spec as written
		s.provedProgress(small.Proof, decide.ScopeClaimOf(a, small))
	default:
		s.provedWithin(small, decide.ScopeClaimOf(a, small), true)
	}
}

// provedWithin states a proof for small values, and marks its properties. They are not proved as written.
func (s *Summary) provedWithin(small *decide.Scope, c *claim.Claim, progress bool) {
	s.AddCommand(scope.Proved, c.ForSmallValues(progress), s.subject.Prove(c))
	for i := range s.Properties {
		switch row := &s.Properties[i]; {
		case !slices.Contains(small.Properties, row.Name), row.Label == Reached, row.Label == Proved:
		case row.kind == datalog.SometimesProperty:
			row.set(Reached, " in the proof for small values")
		case row.Label == NoViolation:
			row.Detail += "; proved for small values"
		default:
			row.set(Undecided, " as written; proved for small values")
		}
	}
}
