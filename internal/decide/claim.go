package decide

import (
	"molly/datalog"
	"molly/internal/spec/claim"
	"molly/verify"
	"molly/verify/prove"
)

// This file states the passes of an answer. Front ends show these claims, and build none from the parts.

// claimed returns the problem as the user has asked it.
func (p Problem) claimed() claim.Problem {
	spec := p.Spec
	if p.OpenEOT && !p.beyondGiven {
		spec.EOT = 0
	}
	return claim.Problem{Program: p.Program, Spec: spec}
}

// ClaimOf returns the claim of an answer about all invariants: that of its proof, or else that of its largest
// certified bounds. It returns nil if the answer, which may be nil, has neither.
func ClaimOf(a *Answer) *claim.Claim {
	switch proof := ProofOf(a); {
	case proof != nil:
		return claim.Proved(a.Asked.claimed(), proof, claim.Part{})
	case a == nil || a.Verdict == nil || a.Verdict.Kind != verify.Certified:
		return nil
	}
	v := Largest(a)
	bounded := verify.Options{Spec: v.Spec, Nodes: v.Nodes, Outcomes: a.Asked.Outcomes}
	return claim.Certified(a.Asked.Program, bounded, claim.Part{})
}

// SafetyClaimOf returns the claim for [Answer.Safe], or nil.
func SafetyClaimOf(a *Answer) *claim.Claim {
	if a == nil || a.Safe == nil {
		return nil
	}
	options := ProofOptions(a.Asked)
	options.Settle = false // only progress needs crashes to stop
	return claim.Proved(a.Asked.claimed(), &prove.Result{Options: options}, claim.Part{Properties: a.Safe})
}

// ScopeClaimOf returns the claim for one of the scopes of an answer, or nil if that is nil.
func ScopeClaimOf(a *Answer, s *Scope) *claim.Claim {
	if s == nil {
		return nil
	}
	return claim.Proved(a.Asked.claimed(), s.Proof, s.Part())
}

// Part returns the differences between a scope and the whole problem, except for its caps.
func (s *Scope) Part() claim.Part {
	return claim.Part{Constants: s.Constants, Roles: s.Roles, Properties: s.Properties}
}

// ProofOptions returns the options with which [Decide] attempts the proof of a problem.
func ProofOptions(p Problem) prove.Options {
	s := newSetup(p)
	return s.proofOptions(s.Program, prove.Options{Settle: s.settled, Eventually: s.OpenEOT})
}

// ClaimOfSearch returns the claim of a verdict, or nil. The answer is nil if the bounds were given.
func ClaimOfSearch(a *Answer, p *datalog.Program, v *verify.Verdict, outcomes verify.Outcomes) *claim.Claim {
	if a != nil || v.Kind != verify.Certified {
		return ClaimOf(a)
	}
	return claim.Certified(p, verify.Options{Spec: v.Spec, Nodes: v.Nodes, Outcomes: outcomes}, claim.Part{})
}
