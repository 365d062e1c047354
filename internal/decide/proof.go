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
	search
	recovery    RecoverySearch
	result      prove.Result // empty until the attempt has ended
	recoveryCut bool         // see [RecoveryUnfinished]
}

// run attempts a proof for all bounds.
func (p *prover) run(ctx context.Context) {
	defer func() { p.known.proofEnded = true }()
	ctx = favoringSteps(ctx, p.budget.outOfTurn)
	// A proof without a recovery time says nothing about a given EOT.
	r, err := p.attempt(ctx, p.Program, prove.Options{Settle: p.settled, Eventually: p.OpenEOT, Progress: p.noteRecovery})
	p.result = *r
	p.recoveryCut = lacksRecovery(r) && errors.Is(context.Cause(ctx), meter.ErrExhausted)
	if r.Verdict == prove.Proved && p.settled && p.everyEFF {
		// The bound of a transient relation leaves no time to react, so it must survive any crash.
		if strict, failed := p.attempt(ctx, p.safety(), prove.Options{}); strict.Verdict != prove.Proved {
			r, err = strict, failed
		}
	}
	if p.known.safe == nil {
		p.known.safe = r.ProvedInvariants()
	}
	switch {
	case p.known.decided(): // by another search, which has ended this one
	case r.Verdict == prove.Counterexample:
		p.known.adopt(ctx, r.Witness, verify.IC3)
	case errors.As(err, new(*verify.ProgramError)) && p.OpenEOT && p.OpenEFF:
		p.known.err = p.shrunkError(ctx, r.Witness, err)
	case lacksRecovery(r) && p.known.simulated != nil && p.known.simulated.certain(): // see [findings.confirm]
	case ctx.Err() != nil && !lacksRecovery(r): // such a proof has waited for the limit
	case errors.As(err, new(*verify.InternalError)):
		p.known.err = err
	case r.Verdict == prove.Proved && !p.OpenEOT && p.Spec.EOT-r.Recovery < max(p.first.EFF, 1):
		p.known.noProof = "the spec holds only in runs that are longer than the given EOT"
	case r.Verdict == prove.Proved:
		p.known.unwitnessed = r
		p.known.noProof = "the invariants hold, but a claim was reached only beyond the given bound"
		p.known.witnessClaims()
	default:
		p.known.noProof = r.Reason
	}
}

// noteRecovery ends the searches that can only find a violation, once the proof lacks only its recovery time,
// and limits the others.
func (p *prover) noteRecovery(step prove.Progress) {
	p.known.provesSafety = step.Safe
	if step.Proved && !p.known.recovers {
		p.known.recovers = true
		if !p.OpenEFF && p.Program.Claims() != nil {
			p.recovery = FullRecovery // the ladder may have to witness a claim within the given bound
		}
		p.budget.extraLeft.Lower(0)
		p.budget.effortLeft.Lower(p.recovery.work(p.budget.work))
		p.status.announce(SearchingRecovery)
	}
}

// seeksRecovery reports whether the spec is proved, and the search for its recovery time continues.
func (f *findings) seeksRecovery() bool { return f.recovers && !f.proofEnded }

// SearchingRecovery describes that phase.
const SearchingRecovery = "seeking the recovery time"

// outlasted reports whether a proof shows that the ladder's latest violation clears, later than it was followed.
func (f *findings) outlasted() bool {
	proved := f.recovers || f.proof != nil
	return proved && f.lasts > 0 && !f.repeats
}

// lacksRecovery reports whether a result is a proof with an unknown recovery time.
func lacksRecovery(r *prove.Result) bool { return r != nil && r.Recovery == prove.UnknownRecovery }

// recoveryTime returns that of the proof or, if it is unknown, the ladder's estimate.
func (l *ladder) recoveryTime() int {
	if l.known.proof == nil || lacksRecovery(l.known.proof) {
		return l.slack
	}
	return l.known.proof.Recovery
}

// Refuted reports whether a proof attempt shows, within some effort, that no recovery time is enough.
func Refuted(ctx context.Context, p Problem, effort int) bool {
	ctx, cancel := meter.WithLimit(ctx, meter.Work(effort)*meter.Second)
	defer cancel()
	s := newSetup(p)
	r, _ := s.attempt(ctx, s.Program, prove.Options{Settle: s.settled}) // an error leaves the verdict unknown
	return r.Verdict == prove.Counterexample
}

// shrunkError deletes the faults and inputs that an error in the program does not need.
func (s *setup) shrunkError(ctx context.Context, w *prove.Witness, err error) error {
	small, failed := random.Shrink(ctx, s.Program, s.options(w.Spec), w.Scenario, random.Fit{EOT: true, EFF: true})
	if failed == nil {
		if _, again := s.replay(ctx, small.Spec, small.Scenario); errors.As(again, new(*verify.ProgramError)) {
			return &Error{small.Spec, again}
		}
	}
	return &Error{w.Spec, err}
}

func (s *setup) attempt(ctx context.Context, p *datalog.Program, o prove.Options) (*prove.Result, error) {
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
