package decide

import (
	"context"
	"errors"
	"slices"

	"molly/datalog"
	"molly/internal/base/meter"
	"molly/internal/random"
	"molly/verify"
	"molly/verify/prove"
)

// proofOverhead scales the work of a proof, which spends half of its time outside the solver.
const proofOverhead = 2

// stepsFactor lengthens the turns of the search of interleaved steps, which rarely loses if it applies.
const stepsFactor = 4

// favoringSteps returns the context for a proof's turn. Most work of that search is charged to outOfTurn instead.
func favoringSteps(turn, outOfTurn context.Context) context.Context {
	return meter.WithFavored(turn, func(work meter.Work) {
		meter.Charge(outOfTurn, work-work/stepsFactor)
		meter.Charge(turn, work/stepsFactor)
	})
}

// searchProof attempts a proof for all bounds.
func (s *search) searchProof(ctx context.Context) {
	ctx = favoringSteps(ctx, s.outOfTurn)
	r, err := s.attempt(ctx, s.Program, s.Settled)
	if r.Verdict == prove.Proved && s.Settled && s.everyEFF {
		// The bound of a transient relation leaves no time to react, so it must survive any crash.
		if strict, failed := s.attempt(ctx, s.safety(), false); strict.Verdict != prove.Proved {
			r, err = strict, failed
		}
	}
	s.Safe = r.ProvedInvariants()
	switch {
	case s.decided(): // by another search, which has ended this one
	case r.Verdict == prove.Counterexample:
		s.adopt(ctx, r.Witness)
	case errors.As(err, new(*verify.ProgramError)) && s.OpenEOT && s.OpenEFF:
		s.err = s.shrunkError(ctx, r.Witness, err)
	case ctx.Err() != nil:
	case errors.As(err, new(*verify.InternalError)):
		s.err = err
	case r.Verdict == prove.Proved && !s.OpenEOT && s.Spec.EOT-r.Recovery < max(s.first.EFF, 1):
		s.NoProof = "the spec holds only in runs that are longer than the given EOT"
	case r.Verdict == prove.Proved:
		s.unwitnessed = r
		s.NoProof = "the invariants hold, but a claim was reached only beyond the given bound"
		s.witnessClaims()
	default:
		s.NoProof, s.Cap, s.SuggestedCap = r.Reason, r.Cap, r.SuggestedCap
	}
}

// witnessClaims accepts a proof once each claim has a witness within the given bound, and reports whether
// it has. The prover knows no bounds, so the ladder may have to supply such a witness.
func (s *search) witnessClaims() bool {
	proof := s.unwitnessed
	if proof == nil {
		return false
	}
	for i, q := range proof.Properties {
		if q.Witness == nil || s.verdictOnly {
			continue
		}
		candidates := append([]*prove.Witness{q.Witness}, s.certifiedWitnesses(q.Name)...)
		fitting := slices.IndexFunc(candidates, func(w *prove.Witness) bool { return s.admits(w, proof.Recovery) })
		if fitting < 0 {
			return false
		}
		proof.Properties[i].Witness = candidates[fitting]
	}
	s.proof = proof
	return true
}

// certifiedWitnesses returns the runs in which the ladder has reached a claim.
func (s *search) certifiedWitnesses(claim string) (list []*prove.Witness) {
	for _, v := range s.certified {
		for _, q := range v.PropertiesWith(verify.StatusReached) {
			if q.Name == claim {
				list = append(list, &prove.Witness{Spec: v.Spec, Scenario: q.Scenario})
			}
		}
	}
	return list
}

// admits reports whether a run is within the given bound, and leaves some time for recovery.
func (s *search) admits(w *prove.Witness, recovery int) bool {
	switch {
	case !s.OpenEOT:
		return w.Spec.EOT <= s.Spec.EOT && w.Spec.EFF <= s.Spec.EOT-recovery
	case !s.OpenEFF:
		spec := w.Spec
		spec.EOT, spec.EFF = max(spec.EOT, s.Spec.EFF), s.Spec.EFF
		return w.Scenario.Admissible(spec, s.Nodes) == nil
	}
	return true
}

// Refuted reports whether a proof attempt shows, within some effort, that no recovery time is enough.
func Refuted(ctx context.Context, p Problem, effort int) bool {
	ctx, cancel := meter.WithLimit(ctx, meter.Work(effort)*meter.Second)
	defer cancel()
	s := newSearch(p)
	r, _ := s.attempt(ctx, s.Program, s.Settled) // an error leaves the verdict unknown
	return r.Verdict == prove.Counterexample
}

// shrunkError deletes the faults and inputs that an error in the program does not need.
func (s *search) shrunkError(ctx context.Context, w *prove.Witness, err error) error {
	small, failed := random.Shrink(ctx, s.Program, s.options(w.Spec), w.Scenario, random.Fit{EOT: true, EFF: true})
	if failed == nil {
		if _, again := s.replay(ctx, small.Spec, small.Scenario); errors.As(again, new(*verify.ProgramError)) {
			return &Error{small.Spec, again}
		}
	}
	return &Error{w.Spec, err}
}

func (s *search) attempt(ctx context.Context, p *datalog.Program, settle bool) (*prove.Result, error) {
	spec := s.Spec
	if !s.OpenEFF {
		spec = EffectiveFor(p, spec)
	}
	spec.EOT, spec.EFF = 1, 0
	scaled := meter.With(ctx, func(work meter.Work) { meter.Charge(ctx, proofOverhead*work) })
	return prove.Prove(scaled, p, prove.Options{
		Spec: spec, Nodes: s.Nodes, Outcomes: s.Outcomes, MaxFacts: s.MaxFacts, Settle: settle, NoSearch: true,
	})
}

// adopt takes the proof's counterexample, unless a given bound excludes it or it only ends too early.
func (s *search) adopt(ctx context.Context, w *prove.Witness) {
	spec := s.Spec
	spec.CrashUntil = w.Spec.CrashUntil
	if s.OpenEOT {
		spec.EOT = max(w.Spec.EOT, spec.EFF)
	}
	if s.OpenEFF {
		spec.EFF = min(w.Spec.EFF, spec.EOT)
	}
	const beyond = "the invariant is violated beyond the given bound"
	v, err := s.replay(ctx, spec, w.Scenario)
	if err != nil {
		s.NoProof = DescribeLimit(err)
		s.violations = append(s.violations, &violation{spec: spec, faults: w.Scenario, limit: err})
		return
	} else if v == nil {
		s.Beyond, s.NoProof = w, beyond
		return
	}
	seen := s.violationOf(v)
	later, err := s.pursue(ctx, seen)
	// A transient tuple that a loop keeps is stuck, even if the loop needs inputs. In contrast, each
	// input of such a loop can add a new tuple to pre, which is merely late.
	stuck := w.Loop.To > 0 && slices.ContainsFunc(w.Violated, func(v verify.Violation) bool { return v.Since > 0 })
	switch {
	case s.decided(): // by another search, during the longer run
	case err == nil && later.Clears == 0:
		s.accept(seen)
	case !s.OpenEOT:
		s.Beyond, s.NoProof = w, beyond
	case stuck:
		s.accept(seen)
		s.Loops = true
	default:
		s.NoProof, s.refuted = Postponed, true
	}
}
