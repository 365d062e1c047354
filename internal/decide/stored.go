package decide

import (
	"context"
	"errors"
	"fmt"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide/claim"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/certify"
	"molly/internal/spec/implies"
	"molly/verify"
	"molly/verify/prove"
)

// This file lets a certificate replace a search. A certificate shows only that no run violates its invariants.
// So it becomes a proof only once concrete runs exercise each of them and reach each claim. If they do not, the
// searches run as usual. The doubts about a pass are sought in either case.

// Stored is a certificate that has passed its check, under today's semantics. The caller must use it only for
// that program, or for a selection of its properties. The methods accept a nil Stored, which covers nothing.
type Stored struct {
	// Exactly one of these is set.
	Proof   *prove.Certificate
	Bounded *certify.Certificate // without a counterexample
	// CheckWork is the work of the check. It measures the size of the spec, and so limits the search for runs.
	CheckWork meter.Work
	// Unexercised, if set, receives the reason why a certificate that covers a problem does not decide it.
	// Several goroutines may call it.
	Unexercised func(error)
}

// Covers returns nil if the certificate covers all invariants of a problem, or else the reason why it does not.
func (s *Stored) Covers(p Problem) error {
	switch {
	case s == nil:
		return errors.New("there is no certificate")
	case p.Program.OnlyClaims():
		return errors.New("a certificate does not decide sometimes claims, and no invariant is selected")
	case s.Proof != nil:
		_, err := s.proofOf(newSetup(p))
		return err
	case p.IsOpen():
		return fmt.Errorf("the certificate covers only %v, not runs of any length", s.Bounded.Spec)
	}
	asked := s.Bounded.Question
	asked.Spec, asked.Nodes, asked.Outcomes = withoutInputs(p.Spec), p.Nodes, certify.AllOutcomes
	if p.Outcomes == verify.FailureFree {
		asked.Outcomes = certify.FailureFree
	}
	return s.Bounded.AnswersFor(p.Program, &asked)
}

// proofOf returns the proof of a problem that the certificate implies, without its properties.
func (s *Stored) proofOf(p *setup) (*prove.Result, error) {
	c := *s.Proof
	if omitted := c.Omitted(p.Program); omitted != nil {
		return nil, fmt.Errorf("the certificate omits the invariant %q; --invariant selects others", omitted[0])
	}
	if onlyNever := len(NeverNames(p.Program)); onlyNever > 0 && onlyNever == len(p.Program.Invariants()) {
		c.Settle, c.Recovery = false, 0 // only progress needs crashes to stop, and time to recover
	}
	certified := &prove.Result{Options: c.Options(), Invariant: &c.Invariant}
	r := &prove.Result{Verdict: prove.Proved, Recovery: c.Recovery, Invariant: &c.Invariant}
	r.Options = p.proofOptions(p.Program, prove.Options{Settle: p.settled, Eventually: p.OpenEOT})
	if !p.IsOpen() { // as in check-certificate, an early EFF disables no kind of fault
		r.Options.Spec = implies.Unbounded(withoutInputs(p.Spec))
	}
	covered := certified.Extent(p.Program)
	if !covered.Covers(p.Program, r.Options.Spec) {
		return nil, fmt.Errorf("the certificate is for the faults (%s), which do not include (%s)",
			claim.Faults(p.Program, c.Spec), claim.Faults(p.Program, p.Spec))
	}

	// The nodes, the caps, the outcomes, the time of crashes and the recovery time remain to be compared.
	widened, given := c, dedalus.Settings{Nodes: p.Nodes}
	widened.Spec, widened.Settle = implies.Unbounded(r.Options.Spec), covered.Settle
	if !p.IsOpen() {
		given.EOT, given.EFF = &p.Spec.EOT, &p.Spec.EFF
	} else if !p.OpenEOT {
		given.EOT, given.EFF = &p.Spec.EOT, &p.first.EFF
	}
	covers := widened.Covers
	if p.settled {
		covers = widened.CoversSettled
	}
	if err := covers(given, p.Outcomes); err != nil {
		return nil, err
	}

	// A proof by lemmas states further faults that it covers. Those of a narrower model need not be certified.
	if stated := r.Extent(p.Program); !covered.Covers(p.Program, stated.Spec) || (stated.AnyNetwork && !covered.AnyNetwork) {
		if implies.For(p.Program, p.Nodes).Covers(c.Spec, implies.Unbounded(r.Options.Spec)) != nil {
			return nil, errors.New("the certificate is for other faults; prove the spec under this failure model")
		}
		r.Options.Spec = c.Spec
		r.Options.Spec.EOT = 1
	}
	if r.ByLemmas() && !c.Abstraction.IgnoresParts {
		r.ExcludedWarnings = []string{"no-header"} // the abstract system forbids such a part
	}
	return r, nil
}

func withoutInputs(spec failure.Spec) failure.Spec {
	spec.Inputs = nil
	return spec
}

// The search for runs gets checksPerExercise times the work of the check, and at least leastExercise.
const (
	checksPerExercise = 16
	leastExercise     = meter.Second
)

// exercised returns the complete proof of a problem, or nil. It leaves half of the effort to the warnings.
func (s *Stored) exercised(ctx context.Context, p *setup, effort meter.Work) *prove.Result {
	r, err := s.proofOf(p)
	if err != nil || p.Program.OnlyClaims() {
		return nil
	}
	limited, cancel := meter.WithLimit(ctx, min(max(checksPerExercise*s.CheckWork, leastExercise), effort/2))
	defer cancel()
	// The runs must be those of the problem, even if the proof is stated for more.
	o := p.proofOptions(p.Program, prove.Options{Settle: p.settled})
	r.Properties, err = prove.Exercise(limited, p.Program, o, r.Recovery)
	if err == nil {
		r.UniqueKeys = s.Proof.UniqueKeys(ctx, p.Program) // another search for them can take longer than the proof did
		return r
	}
	if s.Unexercised != nil && ctx.Err() == nil {
		s.Unexercised(err)
	}
	return nil
}

// adoptStored records the theorem of the certificate, if there is one, and reports whether it decides the problem.
func (s *scheduler) adoptStored(ctx context.Context) bool {
	p := s.problem
	if s.stored == nil || s.stored.Proof == nil || !p.IsOpen() {
		return false
	}
	ctx, end := worktrace.Begin(ctx, "certificate")
	defer end()
	s.status.announce("searching for runs that exercise the properties")
	r := s.stored.exercised(ctx, p, s.budget.effort)
	if r != nil && s.survivesAnyCrash(ctx) {
		s.known.endAttempt(r, r)
		s.known.offerProof(ctx, r)
	} else if p.mixed() {
		never := p.variant(p.selecting(NeverNames(p.Program)))
		if safe := s.stored.exercised(ctx, never, s.budget.effort); safe != nil {
			safe.Safety = safe.Properties
			s.known.proveSafe(safe)
		}
	}
	return s.known.decided()
}

// survivesAnyCrash reports whether the bounds of the transient relations hold even if crashes do not stop, as
// [prover.run] requires.
func (s *scheduler) survivesAnyCrash(ctx context.Context) bool {
	p := s.problem
	if !p.settled || !p.everyEFF || !s.stored.Proof.Settle {
		return true
	}
	ctx, cancel := meter.WithLimit(ctx, s.budget.effort)
	defer cancel()
	strict, _ := s.known.attemptProof(ctx, p.safety(), prove.Options{Attempt: &portfolio.Attempt{}}) // it records a fatal error
	return strict.Verdict == prove.Proved && !s.known.decided()
}

// Supply returns a problem from [Given] whose search accepts the certificate, if that covers it. The search then
// decides only vacuity, the claims and the warnings.
func (s *Stored) Supply(p Problem) Problem {
	if p.Strategy != verify.Auto || s.Covers(p) != nil {
		return p
	}
	p.Strategy = verify.IC3
	p.Prover = func(context.Context) (verify.Proof, error) {
		return verify.Proof{Holds: true, Misdirects: true}, nil // a certificate does not exclude such messages
	}
	return p
}

// Beyond is [Further] without a search. It returns nil unless the certificate is a proof that covers the problem.
// The answer has only its theorem, because the verdict under the given bounds decides vacuity and the claims.
func (s *Stored) Beyond(p Problem) *Answer {
	if s.Covers(p) != nil || s.Proof == nil {
		return nil
	}
	p.OpenEOT, p.OpenEFF, p.beyondGiven = true, p.Spec.EFF > 1, true
	r, err := s.proofOf(newSetup(p))
	if err != nil {
		return nil
	}
	r.Options.Settle = r.Options.Settle && s.Proof.Settle
	theorems := []*Theorem{p.state(&Theorem{Proof: r})}
	return withheld(&Answer{Asked: p, Effort: furtherEffort, Settled: r.Options.Settle, Theorems: theorems})
}
