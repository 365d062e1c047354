package prove

import (
	"context"
	"errors"
	"fmt"
	"maps"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/validate"
	"molly/internal/runs/random"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// No proof is accepted before package validate has tested it on the spec itself.

// validateClaim is a variable because most tests of this package must see a false proof, instead of its withdrawal.
var validateClaim = validate.Check

// Validation has the numbers of tests that the proofs of a result have passed on the spec itself.
type Validation struct {
	Searches  int `json:"searches"`   // the exact searches, each under larger bounds
	LongRuns  int `json:"long_runs"`  // the runs that outlast the timers
	ShortRuns int `json:"short_runs"` // the short random runs
	Images    int `json:"images"`     // the short runs that were also found in the proved system
}

func (v *Validation) add(c validate.Counts) {
	v.Searches += c.Searches
	v.LongRuns += c.LongRuns
	v.ShortRuns += c.ShortRuns
	v.Images += c.Images
}

// basis is the object of a proof, as far as a validation needs it.
type basis struct {
	program *datalog.Program        // nil unless the proof is for only some properties of the given one
	system  func() *validate.System // nil for interleaved steps
}

// claim returns the statement of a proof with some recovery time.
func (o Options) claim(p *datalog.Program, recovery int, b basis) validate.Statement {
	if b.program != nil {
		p = b.program
	}
	c := validate.Statement{
		Program: p, Options: o.runOptions, Recovery: recovery, EarliestEnd: o.earliestEnd, System: b.system,
		Caps: maps.Clone(o.Caps), CapsUntilEFF: o.capsUntilEFF, Settle: o.Settle,
	}
	_, c.CapsMessages = o.Caps[InFlight]
	delete(c.Caps, InFlight)
	return c
}

// review decides whether the proofs of a result stand, which have taken some work. If not, it returns the result and
// the error that replace them.
func (r *Result) review(ctx context.Context, p *datalog.Program, work meter.Work) (*Result, error) {
	for _, claim := range r.claims(p) {
		found := validateClaim(meter.Counting(ctx, &r.ValidationWork), claim, work)
		if replaced, err := r.heed(ctx, p, found); replaced != nil {
			return replaced, err
		}
		r.Validation.add(found.Counts)
	}
	if r.Verdict == Proved || r.Safety != nil {
		if err := checkCaps(ctx, p, r.Options); err != nil {
			return &Result{Verdict: Unknown, Options: r.Options, Latches: r.Latches}, err
		}
	}
	return nil, nil
}

// claims lists the statements of a result that need a validation.
func (r *Result) claims(p *datalog.Program) (claims []validate.Statement) {
	o, recovery := r.Options, validate.OnlySafety
	lacksPass := o.attempt().NeedsPass && r.Verdict == Proved && r.Grounds().Grade() != verify.GradePass
	if lacksPass || o.attempt().Discarded {
		return nil
	}
	if r.Verdict == Proved {
		o.capsUntilEFF, recovery = r.Invariant.CapsUntilEFF, r.Recovery
	}
	if r.Verdict == Proved || r.Safety != nil {
		claims = append(claims, o.claim(p, recovery, r.basis))
	}
	if part := r.OnlyProgress; part != nil {
		claims = append(claims, o.claim(p, part.Recovery, part.basis))
	}
	return claims
}

// heed is review for the findings of one validation.
func (r *Result) heed(ctx context.Context, p *datalog.Program, found validate.Result) (*Result, error) {
	o := r.Options
	withdrawn := &Result{Verdict: Unknown, Options: o, Latches: r.Latches}
	if found.Violation != nil {
		var err error
		if withdrawn.Witness, err = o.confirmViolation(ctx, p, found.Violation); err == nil {
			withdrawn.Verdict = Counterexample
		} else if !isFatal(err) {
			rounds := int64(found.Violation.Spec.EOT)
			err = unsupported(&obstacle.Obstacle{Kind: obstacle.UnreplayedAudit, Count: rounds, Cause: err})
		}
		return withdrawn, err
	}
	// Without a cap, the proof shows that a run which has not repeated a state is only slow.
	if found.Waiting != nil && (len(o.Caps) > 0 || found.Mismatch != nil) {
		if w, err := o.replay(ctx, p, found.Waiting.Spec, found.Waiting.Faults); err == nil {
			o.found.reportWaiting(w)
		}
	}
	if why := objection(found); why != nil {
		return withdrawn, unsupported(why)
	}
	return nil, nil
}

// objection returns why a proof does not stand after its validation, or nil.
func objection(found validate.Result) *obstacle.Obstacle {
	switch {
	case found.Mismatch != nil:
		return obstacle.Withdrawn.Because(found.Mismatch)
	case errors.As(found.Err, new(*validate.NoRunError)):
		return obstacle.Unvalidated.Because(found.Err)
	case found.Err != nil:
		return obstacle.Withdrawn.Because(fmt.Errorf("its validation has failed: %v", found.Err))
	}
	return nil
}

// confirmViolation shortens and replays a violating run. With a *verify.ProgramError, it returns the witness too.
func (o Options) confirmViolation(ctx context.Context, p *datalog.Program, v *validate.Violation) (*Witness, error) {
	if v.LoopTo > 0 { // a deleted fault would move the loop
		w, err := o.replay(ctx, p, v.Spec, v.Faults)
		if err == nil {
			w.Loop = Loop{v.LoopFrom, v.LoopTo}
		}
		return w, err
	}
	bounded := o.runOptions(v.Spec.EOT, v.Spec.EFF)
	bounded.Spec = v.Spec
	short, err := random.Shrink(ctx, p, bounded, v.Faults, random.Fit{EOT: true, EFF: true})
	if err != nil {
		return nil, err
	}
	return o.replay(ctx, p, short.Spec, short.Scenario)
}

// replay returns the witness of a violating run.
func (o Options) replay(
	ctx context.Context, source *datalog.Program, spec failure.Spec, faults []failure.Fault,
) (*Witness, error) {
	ctx = context.WithoutCancel(ctx) // the run is no longer than the one that it confirms
	p, err := source.ForRuns(ctx, o.Nodes, spec, faults)
	if err != nil {
		return nil, err
	}
	bounded := o.runOptions(spec.EOT, spec.EFF)
	bounded.Spec, bounded.Spec.Inputs = spec, p.Choices()
	w := &Witness{Spec: bounded.Spec}
	if w.Scenario, err = w.Spec.Inputs.FindAll(faults); err != nil {
		return nil, err
	}
	run, err := verify.Judge(ctx, p, bounded, w.Scenario)
	switch {
	case errors.As(err, new(*verify.ProgramError)):
		return w, err
	case err != nil:
		return nil, err
	case len(run.Violated) == 0:
		return nil, &verify.InternalError{Text: "the audited run of " + w.Scenario.String() + " does not replay"}
	}
	w.Violated = run.Violated
	return w, nil
}

// withdrawal returns the obstacle of a proof that fails its validation, or nil. It is for callers that need no
// counterexample.
func withdrawal(ctx context.Context, c validate.Statement, work meter.Work) error {
	if why := objection(validateClaim(ctx, c, work)); why != nil {
		return why
	}
	return nil
}

// validate rejects a certificate that has passed its check, if a run contradicts it. built is the system of a proof
// on the circuit.
func (c *Certificate) validate(ctx context.Context, checked proofcheck.Checked, built *system) error {
	var b basis
	if checked.Abstract != nil {
		b = abstractBasis(checked.WithFaults, checked.Abstract)
	} else if built != nil {
		b.system = built.image
	}
	found := validateClaim(ctx, c.Options().claim(checked.Program, c.Recovery, b), 0)
	switch why := objection(found); {
	case why == nil:
		return nil
	case found.Mismatch == nil: // the certificate may well be correct
		return unsupported(why)
	default:
		return invalid("%v", why)
	}
}
