package scope

import (
	"context"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/spec/claim"
	"molly/internal/spec/roles"
	"molly/internal/tolerance"
	"molly/verify/prove"
)

// OfProof returns the scope of a proof, or of an attempt at one.
func OfProof(program *datalog.Program, r *prove.Result) Scope {
	var s Scope
	s.model(program, r.Options.Nodes, nil, r.Options.Outcomes)
	s.Add(Faults, "%s", claim.Faults(program, roles.WithRanges(r.Options.Spec)))
	s.proofLimits(program, r)
	if r.Invariant != nil {
		s.provedBounds(r.Recovery)
		s.capacity(r.Options, r.Invariant.Capacity)
	}
	s.inputWindows(program)
	return s
}

// OfProofCertificate returns the scope of a valid certificate for all bounds.
func OfProofCertificate(program *datalog.Program, c *prove.Certificate) Scope {
	proof := &prove.Result{Options: c.Options(), Recovery: c.Recovery, Invariant: &c.Invariant}
	return OfProof(Certified(program, c), proof)
}

// ClaimOf returns the claim of a valid certificate for a program with only its properties.
func ClaimOf(certified *datalog.Program, c *prove.Certificate) *claim.Claim {
	return claim.OfProof(certified, ProofOf(certified, c), claim.Part{})
}

// ProofOf returns the result that such a certificate stands for.
func ProofOf(certified *datalog.Program, c *prove.Certificate) *prove.Result {
	proof := &prove.Result{Verdict: prove.Proved, Options: c.Options(), Recovery: c.Recovery}
	if c.Recovery == 0 {
		proof.FailureFreeRounds = proof.Options.FailureFreeRounds(context.Background(), certified)
	}
	return proof
}

// Certified returns a program with only the properties that a certificate covers.
func Certified(program *datalog.Program, c *prove.Certificate) *datalog.Program {
	selected, err := program.Select(c.Properties...)
	if err != nil || Omitted(program, c) == nil {
		return program
	}
	return selected
}

// Omitted names the invariants of a program that a certificate does not cover.
func Omitted(program *datalog.Program, c *prove.Certificate) (names []string) {
	for _, q := range program.Invariants() {
		if !slices.Contains(c.Properties, q.Name) {
			names = append(names, q.Name)
		}
	}
	return names
}

// proofLimits adds the further faults, the assumptions and the exclusions of a proof.
func (s *Scope) proofLimits(program *datalog.Program, proof *prove.Result) {
	stated := claim.OfProof(program, proof, claim.Part{})
	o, extent := proof.Options, stated.Extent()
	s.AlsoCovered = extent.Beyond
	if s.AlsoCovered != nil {
		s.Add(Faults, "the proof also covers %s", strings.Join(s.AlsoCovered, "; "))
	}
	eventual := proof.Recovery == prove.UnknownRecovery
	if len(o.Caps) > 0 && eventual {
		s.Add(Exclusion, "runs that exceed the cap %v, which takes a fault or a may input", o.Caps)
	} else if len(o.Caps) > 0 && proof.Recovery > 0 {
		s.Add(Exclusion, "runs that exceed the cap %v before faults stop%s", o.Caps, cappedSafety(program))
	} else if len(o.Caps) > 0 {
		s.Add(Exclusion, "runs that exceed the cap %v, and progress", o.Caps)
	}
	if extent.Settle && o.Spec.Crashes > 0 {
		s.assume("crashes stop too, so the protocol has time to react to them.")
	}
	if timing := stated.Timing(); timing != nil {
		s.assume("the proof is for this timing: %s.", strings.Join(timing, ", "))
	}
	switch {
	case !extent.AnyNetwork:
		s.networkAssumptions(program, extent.Spec)
	case o.Spec.Async:
		s.equalSpeeds(extent.Spec)
	}
	if eventual && extent.AnyNetwork {
		s.queueAssumptions(program, o.Spec)
	}
	if eventual && decide.ByLemmas(proof) && hasInputs(program) {
		s.Add(Details, "The proof does not assume that may and choose are fair.")
	}
	s.CounterLimits = stated.Limits()
	s.exclude(program, extent.Spec, tolerance.NotProved(program, extent.Spec, o.Nodes))
}

// cappedSafety returns the end of a sentence on a cap that ends at EFF, if it does not end for some invariants.
func cappedSafety(program *datalog.Program) string {
	if program.Never == datalog.NoRelation {
		return ""
	}
	return " or, for the never rules, at any time"
}

// hasInputs reports whether a program has may or choose.
func hasInputs(program *datalog.Program) bool {
	p := program.WithoutFaults()
	optional := func(r datalog.Relation) bool {
		return r.Choice != nil && !r.Choice.Fault.IsDeclared() && !r.Purpose.OrdersQueue()
	}
	return len(p.Inputs) > 0 || slices.ContainsFunc(p.Relations, optional)
}

// provedBounds states a proof in terms of the bounds of verify.
func (s *Scope) provedBounds(recovery int) {
	switch recovery {
	case 0:
		s.Add(Details, "The proof covers every EOT and EFF.")
	case prove.UnknownRecovery:
		s.Add(Details, "The proof of progress covers every EFF, if EOT is late enough; it implies no result for a given EOT.")
	default:
		s.Add(Details, "The proof of progress covers every EOT and EFF with EOT − max(EFF, 1) ≥ %d.", recovery)
	}
}

// capacity states the bound on messages in flight that a proof has shown.
func (s *Scope) capacity(o prove.Options, n int) {
	switch {
	case n == 0 || int64(n) == o.Caps[prove.InFlight]:
	case o.Spec.FIFO:
		s.Add(Details, "No link ever holds the messages of more than %s.", numeral.Count(n, "round"))
	case n > 1:
		s.Add(Details, "At most %d copies of a queued message are ever in flight.", n)
	}
}

// inputWindows lists the may clauses, because a proof for every EOT does not extend their ranges.
func (s *Scope) inputWindows(program *datalog.Program) {
	const maxListed = 8
	inputs := slices.DeleteFunc(slices.Clone(program.Inputs), func(in datalog.Input) bool {
		return program.Relations[program.Delivered(in.Relation)].For != ""
	})
	for _, in := range inputs[:min(len(inputs), maxListed)] {
		s.Add(Details, "Input: %s", program.FormatInput(in))
	}
	if len(inputs) > maxListed {
		s.Add(Details, "There are %s.", numeral.Count(len(inputs)-maxListed, "more input"))
	}
	for _, r := range program.Rules {
		if strings.HasPrefix(r.Source, "may ") {
			s.Add(Details, "Input: %s", r.Source)
		}
	}
}
