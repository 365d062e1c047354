package decide

import (
	"cmp"
	"context"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/verify"
	"molly/verify/prove"
)

// A mistake such as a race is sought like any violation: a probe states it as a never invariant, and the ordinary
// searches take turns on it. A proof only ends them early.

// Seek searches the runs of any length under the failure model of a proof for a violation of another program, with
// about the given work. It returns nil without an error only if there is none. The proof may have just its Options.
func Seek(ctx context.Context, probe *datalog.Program, proof *prove.Result, work meter.Work) (*prove.Witness, error) {
	own := proof.Options
	if proof.Invariant != nil {
		probe = probe.WithOpenLimit(proof.Invariant.Open) // no run exceeds it
	}
	p := ProofProblem(probe, nil, prove.Options{Spec: own.Spec, Nodes: own.Nodes, MaxFacts: own.MaxFacts, Caps: own.Caps})
	p.Spec.EOT, p.Spec.EFF, p.Spec.CrashUntil, p.Spec.Inputs = 1, 0, 0, nil
	s := newSeeker(p)
	s.prover.smaller = proof
	return s.seek(ctx, work)
}

// Sample is [Seek] under given bounds, after the exact search has reached a limit. It draws only random and guided runs,
// so it returns that limit unless one has a violation.
func Sample(ctx context.Context, probe *datalog.Program, o verify.Options, limit error, work meter.Work) (*prove.Witness, error) {
	s := newSeeker(Problem{Program: probe, Options: o, fallsBack: true})
	s.known.stoppedBy(limit)
	if found, _ := s.seek(ctx, work); found != nil {
		return found, nil
	}
	return nil, limit
}

func newSeeker(p Problem) *scheduler {
	p.onlyViolations, p.discardsProofs = true, true
	s := newScheduler(p)
	s.prover.recovery = SkipRecovery
	return s
}

func (s *scheduler) seek(ctx context.Context, work meter.Work) (*prove.Witness, error) {
	a, err := s.probeBriefly(ctx, work*runsPart/(runsPart+1)) // the turns exceed the effort by that part
	switch v := a.Verdict; {
	case v != nil && v.Kind == verify.Counterexample:
		return &prove.Witness{Spec: v.Spec, Scenario: v.Findings[0].Scenario}, nil
	case err == nil && a.WholeProof() != nil:
		return nil, nil
	}
	return nil, cmp.Or(err, context.Cause(ctx), meter.ErrExhausted)
}
