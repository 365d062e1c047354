package summary

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/internal/decide/tolerance"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// ScopeOfProof returns the scope of a theorem, or of an attempt at one.
func ScopeOfProof(program *datalog.Program, t *decide.Theorem) Scope {
	var s Scope
	o := t.Proof.Options
	s.model(program, o.Nodes, nil, o.Outcomes)
	s.addModel(FaultsRow, "%s", claim.Faults(program, roles.WithRanges(o.Spec)))
	s.proofLimits(program, t)
	if t.Proof.Invariant != nil {
		s.provedBounds(t.Proof.Recovery)
		s.capacity(o, t.Proof.Invariant.Capacity)
	}
	s.inputWindows(program)
	return s
}

// proofLimits adds the further faults, the assumptions and the exclusions of a proof.
func (s *Scope) proofLimits(program *datalog.Program, t *decide.Theorem) {
	o, extent := t.Proof.Options, t.Claim.Extent()
	s.AlsoCovered = t.Claim.AlsoCovered()
	if s.AlsoCovered != nil {
		s.addModel(FaultsRow, "the proof also covers %s", strings.Join(s.AlsoCovered, "; "))
	}
	for _, further := range t.Claim.FurtherProofs() {
		s.AlsoCovered = append(s.AlsoCovered, further)
		s.addModel(FaultsRow, "a further proof covers %s", further)
	}
	if excluded := t.Claim.BeyondCaps(); excluded != "" {
		s.Add(ExcludedRow, "%s", excluded)
	}
	if extent.Settle && o.Spec.Crashes > 0 {
		s.assume("crashes stop too, so the protocol has time to react to them.")
	}
	if timing := t.Claim.Timing(); timing != nil {
		s.addAssumption(phrase{Text: "the proof is for this timing: " + strings.Join(timing, ", ") + ".", isModel: true})
	}
	switch {
	case !extent.AnyNetwork:
		s.networkAssumptions(program, extent.Spec)
	case o.Spec.Async:
		s.equalSpeeds(extent.Spec)
	}
	eventual := t.Proof.Recovery == prove.UnknownRecovery
	if eventual && extent.AnyNetwork {
		s.queueAssumptions(program, o.Spec)
	}
	if eventual && t.Proof.ByLemmas() && hasInputs(program) {
		s.Add(DetailsRow, "The proof does not assume that may and choose are fair.")
	}
	s.CounterLimits = t.Claim.Limits()
	s.excludeFromProof(program, t.Claim, o.Nodes)
}

// excludeFromProof adds what neither a proof nor its further proofs cover.
func (s *Scope) excludeFromProof(program *datalog.Program, c *claim.Claim, nodes []string) {
	own := c.Extent().Spec
	kinds := tolerance.NotProved(program, own, nodes)
	wider, except := c.FurtherNetwork()
	if wider == nil {
		s.exclude(program, own, kinds)
		return
	}
	left := tolerance.NotProved(program, *wider, nodes)
	s.exclude(program, own, left)
	if except != "" {
		s.NotCovered = kinds
		partly := slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return slices.Contains(left, kind) })
		s.addModel(ExcludedRow, "%s for %s", numeral.And(partly), except)
	}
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
		s.Add(DetailsRow, "The proof covers every EOT and EFF.")
	case prove.UnknownRecovery:
		s.Add(DetailsRow, "The proof of progress covers every EFF, if EOT is late enough; it implies no result for a given EOT.")
	default:
		s.Add(DetailsRow, "The proof of progress covers every EOT and EFF with EOT − max(EFF, 1) ≥ %d.", recovery)
	}
}

// capacity states the bound on messages in flight that a proof has shown.
func (s *Scope) capacity(o prove.Options, n int) {
	switch {
	case n == 0 || int64(n) == o.Caps[prove.InFlight]:
	case o.Spec.FIFO:
		s.Add(DetailsRow, "No link ever holds the messages of more than %s.", numeral.Count(n, "round"))
	case n > 1:
		s.Add(DetailsRow, "At most %d copies of a queued message are ever in flight.", n)
	}
}

// inputWindows lists the may clauses, because a proof for every EOT does not extend their ranges.
func (s *Scope) inputWindows(program *datalog.Program) {
	const maxListed = 8
	inputs := slices.DeleteFunc(slices.Clone(program.Inputs), func(in datalog.Input) bool {
		return program.Relations[program.Delivered(in.Relation)].For != ""
	})
	for _, in := range inputs[:min(len(inputs), maxListed)] {
		s.Add(DetailsRow, "Input: %s", program.FormatInput(in))
	}
	if len(inputs) > maxListed {
		s.Add(DetailsRow, "There are %s.", numeral.Count(len(inputs)-maxListed, "more input"))
	}
	for _, r := range program.Rules {
		if strings.HasPrefix(r.Source, "may ") {
			s.Add(DetailsRow, "Input: %s", r.Source)
		}
	}
}
