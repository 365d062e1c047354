package decide

import (
	"context"
	"errors"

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

// prover is the search for a proof of the whole spec.
type prover struct {
	*search
	recovery    RecoverySearch
	ended       bool
	recovers    bool          // the proof lacks only the recovery time
	unwitnessed *prove.Result // see witnessClaims
}

// run attempts a proof for all bounds.
func (p *prover) run(ctx context.Context) {
	defer func() { p.ended = true }()
	ctx = favoringSteps(ctx, p.outOfTurn)
	// A proof without a recovery time says nothing about a given EOT.
	r, err := p.attempt(ctx, p.Program, prove.Options{Settle: p.Settled, Eventually: p.OpenEOT, Progress: p.noteRecovery})
	p.NoSteps = r.NoSteps
	p.noLemmas = WhyNoLemmas(r)
	p.fragile = r.Fragile
	p.recoveryCut = lacksRecovery(r) && errors.Is(context.Cause(ctx), meter.ErrExhausted)
	if r.Verdict == prove.Proved && p.Settled && p.everyEFF {
		// The bound of a transient relation leaves no time to react, so it must survive any crash.
		if strict, failed := p.attempt(ctx, p.safety(), prove.Options{}); strict.Verdict != prove.Proved {
			r, err = strict, failed
		}
	}
	if p.Safe == nil {
		p.Safe = r.ProvedInvariants()
	}
	switch {
	case p.decided(): // by another search, which has ended this one
	case r.Verdict == prove.Counterexample:
		p.adopt(ctx, r.Witness, verify.IC3)
	case errors.As(err, new(*verify.ProgramError)) && p.OpenEOT && p.OpenEFF:
		p.err = p.shrunkError(ctx, r.Witness, err)
	case lacksRecovery(r) && p.simulated != nil && p.simulated.certain(): // see [search.confirm]
	case ctx.Err() != nil && !lacksRecovery(r): // such a proof has waited for the limit
	case errors.As(err, new(*verify.InternalError)):
		p.err = err
	case r.Verdict == prove.Proved && !p.OpenEOT && p.Spec.EOT-r.Recovery < max(p.first.EFF, 1):
		p.NoProof = "the spec holds only in runs that are longer than the given EOT"
	case r.Verdict == prove.Proved:
		p.unwitnessed = r
		p.NoProof = "the invariants hold, but a claim was reached only beyond the given bound"
		p.witnessClaims()
	default:
		p.NoProof = r.Reason
		p.Cap = r.Cap
		p.SuggestedCap = r.SuggestedCap
	}
}

// noteRecovery ends the searches that can only find a violation, once the proof lacks only its recovery time,
// and limits the others.
func (p *prover) noteRecovery(step prove.Progress) {
	if step.Proved && !p.recovers {
		p.recovers = true
		if !p.OpenEFF && p.Program.Claims() != nil {
			p.recovery = FullRecovery // the ladder may have to witness a claim within the given bound
		}
		p.extraLeft.Lower(0)
		p.effortLeft.Lower(p.recovery.work(p.work))
		p.announce(SearchingRecovery)
	}
}

// seeksRecovery reports whether the spec is proved, and the search for its recovery time continues.
func (p *prover) seeksRecovery() bool { return p.recovers && !p.ended }

// SearchingRecovery describes that phase.
const SearchingRecovery = "seeking the recovery time"

// outlasted reports whether a proof shows that the ladder's latest violation clears, later than it was followed.
func (s *search) outlasted() bool {
	proved := s.prover.recovers || s.proof != nil
	return proved && s.Lasts > 0 && !s.Repeats
}

// lacksRecovery reports whether a result is a proof with an unknown recovery time.
func lacksRecovery(r *prove.Result) bool { return r != nil && r.Recovery == prove.UnknownRecovery }

// recoveryTime returns that of the proof or, if it is unknown, the ladder's estimate.
func (s *search) recoveryTime() int {
	if s.proof == nil || lacksRecovery(s.proof) {
		return s.ladder.slack
	}
	return s.proof.Recovery
}

// Refuted reports whether a proof attempt shows, within some effort, that no recovery time is enough.
func Refuted(ctx context.Context, p Problem, effort int) bool {
	ctx, cancel := meter.WithLimit(ctx, meter.Work(effort)*meter.Second)
	defer cancel()
	s := newSearch(p)
	r, _ := s.attempt(ctx, s.Program, prove.Options{Settle: s.Settled}) // an error leaves the verdict unknown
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

func (s *search) attempt(ctx context.Context, p *datalog.Program, o prove.Options) (*prove.Result, error) {
	spec := s.Spec
	if !s.OpenEFF {
		spec = EffectiveFor(p, spec)
	}
	spec.EOT, spec.EFF = 1, 0
	scaled := meter.With(ctx, func(work meter.Work) { meter.Charge(ctx, proofOverhead*work) })
	o.Spec, o.Nodes = spec, s.Nodes
	o.Outcomes, o.MaxFacts = s.Outcomes, s.MaxFacts
	o.NoSearch = true
	return prove.Prove(scaled, p, o)
}

// adopt takes the counterexample of a proof or a deep rung, unless a given bound excludes it or it only ends too early.
func (s *search) adopt(ctx context.Context, w *prove.Witness, by verify.Strategy) {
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
		s.Beyond = w
		s.NoProof = beyond
		return
	}
	v.Strategy = by
	seen := s.violationOf(v)
	later, err := s.pursue(ctx, seen)
	lasts := err == nil && later.Clears == 0
	stuck := !lasts && s.loopSustains(ctx, w)
	switch {
	case s.decided(): // by another search, during the longer run
	case lasts:
		s.accept(seen)
	case !s.OpenEOT:
		s.Beyond = w
		s.NoProof = beyond
	case stuck:
		s.accept(seen)
		s.Loops = true
	default:
		s.NoProof = Postponed
		s.refuted = true
	}
}
