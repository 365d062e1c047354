package decide

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/big"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify"
)

// conclude presents the strongest evidence as the verdict. That may take the effort again.
func (s *search) conclude(parent context.Context, o Options) (err error) {
	if s.err != nil {
		return s.err
	}
	ctx, cancel := meter.WithLimit(parent, s.work)
	defer cancel()
	var modest *verify.Verdict
	b, insufficient := grade(s.Asked, s.evidence, false)
	holds := b == byProof || b == byBounds
	if o.Modest && holds && insufficient == "" {
		modest = s.ladder.modest(ctx, o.prompt)
		s.resolve(parent) // its searches can see a violation too
	}
	s.interrupted = context.Cause(parent)
	b, _ = grade(s.Asked, s.evidence, false)
	switch b {
	case byGiven:
		s.Verdict = s.bounded
	case byExact:
		s.Verdict = s.minimize(ctx, o.Fix)
	case byRandom:
		if s.Verdict == nil { // see searchRandomly
			s.Verdict, err = s.simulatedVerdict(ctx)
		}
	case byProof:
		s.minimizeWitnesses(ctx)
		s.Verdict = modest
		if modest == nil {
			s.Verdict, err = s.proofVerdict(ctx)
		}
	case byUnresolved:
		s.Verdict, err = s.unresolvedVerdict(ctx)
	case byBounds:
		s.Verdict = cmp.Or(modest, s.largest())
	case noBasis:
		s.Verdict, err = s.unknownVerdict(ctx)
	}
	if err := cmp.Or(s.err, err); err != nil {
		return err
	}
	if (b == byBounds || b == byUnresolved || b == noBasis) && s.open() && !s.terse {
		s.assess(ctx, b == byBounds)
	}
	if b == byExact || b == byRandom {
		s.Verdict = s.withoutPassing(ctx, s.Verdict)
		s.Verdict = s.withRepetition(ctx, s.Verdict)
	}
	if s.bounded != nil {
		s.Verdict.Spec = s.bounded.Spec // with the caller's list of inputs
	}
	if s.restsOnRandomRuns() {
		s.Verdict.Simulated = &s.Simulated
	}
	return s.err
}

// restsOnRandomRuns reports whether random runs have found the counterexample, or are all that is known
// because the spec is too large for a pass.
func (s *search) restsOnRandomRuns() bool {
	tooHard := !s.ladder.atTop && s.Limit != nil && !errors.Is(s.Limit, errEndsEarly) && !errors.Is(s.Limit, errPostponed)
	b, insufficient := grade(s.Asked, s.evidence, false)
	noPass := b == noBasis || (b == byBounds && (insufficient != "" || s.Verdict.ClaimsFail()))
	return b == byRandom || (tooHard && noPass)
}

// unknownVerdict reports the limit that has ended the search.
func (s *search) unknownVerdict(ctx context.Context) (*verify.Verdict, error) {
	if s.bounded != nil {
		return s.bounded, nil
	}
	p, err := s.Program.ForRuns(ctx, s.Nodes, s.first, nil)
	if err != nil {
		return nil, err
	}
	v := s.newVerdict(verify.Unknown, s.first, p)
	v.Reason = Postponed
	if s.narrowed == everything {
		v.Reason = DescribeLimit(s.Limit)
	}
	if !s.open() {
		v.Strategy = verify.Random
		v.Executions = s.sampled().Runs
	}
	return v, nil
}

// newVerdict returns a verdict that does not come from a bounded search. p has the inputs of spec.
func (s *search) newVerdict(kind verify.Kind, spec failure.Spec, p *datalog.Program) *verify.Verdict {
	spec.Inputs = p.Choices()
	v := &verify.Verdict{Kind: kind, Spec: spec, Nodes: s.Nodes, Strategy: verify.IC3, OnlyClaims: p.OnlyClaims()}
	v.Combinations = spec.Combinations(len(s.Nodes))
	if !p.Unlisted() {
		v.Scenarios = spec.Scenarios(s.Nodes)
	}
	s.bound[v] = p
	return v
}

// proofVerdict presents the proof as a verdict, under bounds that admit the witnesses of its claims
// and show the whole failure-free run.
func (s *search) proofVerdict(ctx context.Context) (*verify.Verdict, error) {
	if lacksRecovery(s.proof) && s.passes() && exercises(s.largest()) {
		return s.largest(), nil
	}
	l := &ladder{search: s, horizon: 2, slack: s.recoveryTime()}
	var witnesses []failure.Fault
	for _, q := range s.proof.Properties {
		if q.Witness != nil {
			witnesses = append(witnesses, q.Witness.Scenario...)
			l.horizon = max(l.horizon, q.Witness.Spec.EOT)
		}
	}
	if s.OpenEOT {
		l.slack = max(l.slack, activeUntil(ctx, s.Problem, l.rung(), nil)-l.horizon)
	} else {
		l.horizon = s.Spec.EOT - l.slack
		s.within = 0 // the proof of a bound covers every crash
	}
	listing := ctx
	if inv := s.proof.Invariant; inv.Interleaved || inv.Abstraction != nil { // listing the inputs of all runs would take longer than the proof did
		var cancel context.CancelFunc
		listing, cancel = meter.WithLimit(ctx, meter.Second/100)
		defer cancel()
	}
	p, err := s.Program.ForRuns(listing, s.Nodes, l.rung(), witnesses)
	if err != nil {
		return nil, err
	}
	v := s.newVerdict(verify.Certified, l.rung(), p)
	v.Complete = true
	v.Vacuous = !v.OnlyClaims
	for _, q := range s.proof.Properties {
		property := verify.PropertyVerdict{Property: q.Property, Status: verify.StatusHolds}
		switch {
		case q.Witness != nil:
			property.Status = verify.StatusReached
			property.Time = q.Witness.Spec.EOT
			property.Scenario, _ = v.Spec.Inputs.FindAll(q.Witness.Scenario)
		case q.Kind == datalog.SometimesProperty:
			property.Status = verify.StatusUnreached
			property.Reason = "no execution satisfies it"
			property.ReasonPos = q.Pos
		case q.Trivial != nil:
			property.Status = verify.StatusVacuous
			property.Reason = q.Trivial.Text
			property.ReasonPos = q.Trivial.Pos
		case !q.Reached:
			property.Status = verify.StatusVacuous
			property.Reason = "no execution exercises it"
			property.ReasonPos = q.Pos
		default:
			v.Vacuous = false
		}
		if q.Pos.IsValid() { // a verdict does not list the default invariant
			v.Properties = append(v.Properties, property)
		}
	}
	l.explainVacuity(ctx, v)
	if len(s.certified) > 0 {
		v.Unseen, v.Warnings = s.largest().Unseen, s.largest().Warnings
	}
	if lacksRecovery(s.proof) { // nothing has certified these bounds
		s.runs = v.Spec
		v.Spec.EOT, v.Spec.EFF, v.Spec.CrashUntil = 0, 0, s.Spec.CrashUntil
		v.Scenarios, v.Combinations = nil, new(big.Int)
	}
	return v, nil
}

// explainVacuity names the premise that keeps a never rule vacuous. Only a bounded search finds it.
func (l *ladder) explainVacuity(ctx context.Context, v *verify.Verdict) {
	if len(v.PropertiesWith(verify.StatusVacuous)) == 0 {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, meter.Second)
	defer cancel()
	if l.OpenEOT {
		l.horizon = max(l.horizon, l.named+modestRounds)
	}
	bounded, _, err := l.probe(ctx, l.rung(), false)
	if err != nil {
		return
	}
	for _, q := range bounded.PropertiesWith(verify.StatusVacuous) {
		if q.Kind == datalog.NeverProperty && slices.Contains(l.proof.Vacuous(), q.Name) {
			l.Vacuity = append(l.Vacuity, fmt.Sprintf("%q under %v: %s (%s)", q.Name, bounded.Spec, q.Reason, q.ReasonPos.Short()))
		}
	}
}
