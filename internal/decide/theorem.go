package decide

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/decide/claim"
	"molly/verify"
	"molly/verify/prove"
)

// This file states what an answer proves. Front ends show these claims, and build none from the parts.

// Goal names the properties that a theorem is about.
type Goal int

// The goals.
const (
	Everything Goal = iota
	Safety          // the never invariants, or all if none needs a recovery time
	Progress        // pre, post and the transient relations
)

// Theorem is a claim about runs of any length, with its evidence.
type Theorem struct {
	Claim *claim.Claim
	Goal  Goal
	// Part has the constants and roles that differ from the spec's. Its properties are the invariants that are proved
	// and exercised, and the claims that are reached.
	claim.Part
	// Smaller means that Molly has lowered constants, removed nodes or added caps. Such a theorem never changes the
	// verdict, because a bug can need larger values.
	Smaller bool
	// Proof is the evidence, and its options have the caps. It has only those options until the proof is finished.
	Proof *prove.Result
	// Decided has the properties of Proof that belong to the goal.
	Decided []prove.Property
	// Guards would make the whole spec the smaller instance.
	Guards []Guard
}

// Covers reports whether a theorem, which may be nil, lists a property.
func (t *Theorem) Covers(name string) bool { return t != nil && slices.Contains(t.Properties, name) }

// Stated returns the theorem that a proof attempt has established, or has tried to.
func Stated(p *datalog.Program, r *prove.Result) *Theorem {
	return &Theorem{Claim: claim.OfProof(p, r, claim.Part{}), Proof: r, Decided: r.Properties}
}

// Conjecture returns the theorem that a proof with some options would establish.
func Conjecture(p *datalog.Program, o prove.Options) *Theorem {
	return Stated(p, &prove.Result{Options: o})
}

// OfCertificate returns the theorem of a valid certificate. It is about only the properties that the certificate has,
// and only about its own network. statesTiming means that the user has chosen that network.
func OfCertificate(ctx context.Context, p *datalog.Program, c *prove.Certificate, statesTiming bool) *Theorem {
	proof := c.Result(ctx, p)
	proof.Network.Stated = statesTiming
	return Stated(c.Select(p), proof)
}

// PartsProved returns the theorems about safety and about progress of an attempt that has no proof of both.
func PartsProved(p *datalog.Program, r *prove.Result) (list []*Theorem) {
	if r.Safety != nil {
		t := safetyOf(r)
		t.Claim, t.Decided = claim.OfProof(p, t.Proof, t.Part), r.Safety
		list = append(list, t)
	}
	if r.OnlyProgress != nil {
		t := progressOf(p, r.OnlyProgress)
		t.Claim = claim.OfProof(p, t.Proof, t.Part)
		list = append(list, t)
	}
	return list
}

// safetyOf returns the theorem about the never invariants that an attempt has proved, without its claim.
func safetyOf(r *prove.Result) *Theorem {
	proof := &prove.Result{Options: r.Options, Safety: r.Safety, OnlySafety: r.OnlySafety, Network: r.Network}
	proof.FailureFreeRounds = r.FailureFreeRounds
	t := &Theorem{Goal: Safety, Properties: r.ProvedInvariants(), Proof: proof}
	t.Decided = t.among(r.Safety)
	return t
}

// progressOf returns the theorem of a proof of only progress, without its claim.
func progressOf(p *datalog.Program, r *prove.Result) *Theorem {
	return &Theorem{Goal: Progress, Properties: progressNames(p), Proof: r, Decided: r.Properties}
}

// among returns those of some properties that a theorem lists.
func (t *Theorem) among(properties []prove.Property) []prove.Property {
	return slices.DeleteFunc(slices.Clone(properties), func(q prove.Property) bool { return !t.Covers(q.Name) })
}

// state adds the claim to a theorem about a problem. Its conditions are the differences from what the user has asked.
func (p Problem) state(t *Theorem) *Theorem {
	spec := p.Spec
	if p.OpenEOT && !p.beyondGiven {
		spec.EOT = 0
	}
	t.Claim = claim.Proved(claim.Problem{Program: p.Program, Spec: spec}, t.Proof, t.Part)
	return t
}

// partTheorems returns the strongest theorems about safety and about progress.
func (f *findings) partTheorems() []*Theorem {
	return withoutNil(cmp.Or(f.safe, f.scope), f.recoveryScope)
}

func withoutNil(theorems ...*Theorem) (list []*Theorem) {
	for _, t := range theorems {
		if t != nil {
			list = append(list, t)
		}
	}
	return list
}

// Theorem returns the strongest theorem about a goal, or nil. The answer may be nil, as for the following methods.
func (a *Answer) Theorem(goal Goal) *Theorem {
	if a == nil {
		return nil
	}
	if i := slices.IndexFunc(a.Theorems, func(t *Theorem) bool { return t.Goal == goal }); i >= 0 {
		return a.Theorems[i]
	}
	return nil
}

// AsWritten is like [Answer.Theorem], but ignores smaller instances.
func (a *Answer) AsWritten(goal Goal) *Theorem {
	if t := a.Theorem(goal); t != nil && !t.Smaller {
		return t
	}
	return nil
}

// Smaller is like [Answer.Theorem], but returns only smaller instances.
func (a *Answer) Smaller(goal Goal) *Theorem {
	if t := a.Theorem(goal); t != nil && t.Smaller {
		return t
	}
	return nil
}

// Whole returns the theorem about every invariant of the spec as written, or nil.
//
// Its recovery time can be [prove.UnknownRecovery]. That implies no result for any bounds, so EOT and EFF of the
// verdict are then 0 unless a bounded search has certified them.
func (a *Answer) Whole() *Theorem { return a.AsWritten(Everything) }

// WholeProof returns the evidence for [Answer.Whole], or nil.
func (a *Answer) WholeProof() *prove.Result {
	if t := a.Whole(); t != nil {
		return t.Proof
	}
	return nil
}

// ProvedSafe names the never invariants that are proved as written, if the other invariants are not.
func (a *Answer) ProvedSafe() []string {
	if t := a.AsWritten(Safety); t != nil {
		return t.Properties
	}
	return nil
}

// Claim returns the claim about all invariants: that of the proof, or else that of the largest certified bounds.
// It returns nil if there is neither.
func (a *Answer) Claim() *claim.Claim {
	switch whole := a.Whole(); {
	case whole != nil:
		return whole.Claim
	case a == nil || a.Verdict == nil || a.Verdict.Kind != verify.Certified:
		return nil
	}
	v := a.Largest()
	bounded := verify.Options{Spec: v.Spec, Nodes: v.Nodes, Outcomes: a.Asked.Outcomes}
	return claim.Certified(a.Asked.Program, bounded, claim.Part{})
}

// ProofOptions returns the options with which [Decide] attempts the proof of a problem.
func ProofOptions(p Problem) prove.Options {
	s := newSetup(p)
	return s.proofOptions(s.Program, prove.Options{Settle: s.settled, Eventually: s.OpenEOT})
}

// ClaimOfSearch returns the claim of a verdict, or nil. The answer is nil if the bounds were given.
func ClaimOfSearch(a *Answer, p *datalog.Program, v *verify.Verdict, outcomes verify.Outcomes) *claim.Claim {
	if a != nil || v.Kind != verify.Certified {
		return a.Claim()
	}
	return claim.Certified(p, verify.Options{Spec: v.Spec, Nodes: v.Nodes, Outcomes: outcomes}, claim.Part{})
}
