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

// conclusion turns the findings into an answer, once the turns have ended.
type conclusion struct {
	search
	Answer
	turns       *scheduler
	sampledOnly bool // see restsOnRandomRuns
}

func newConclusion(s *scheduler) *conclusion {
	return &conclusion{search: s.search, turns: s, Answer: Answer{Verdict: s.early}}
}

// conclude presents the strongest evidence as the verdict. That may take the effort again.
func (c *conclusion) conclude(parent context.Context, o Options) (err error) {
	if c.known.err != nil {
		return c.known.err
	}
	ctx, cancel := meter.WithLimit(parent, c.budget.work)
	defer cancel()
	var modest *verify.Verdict
	b, insufficient := grade(c.asked, c.known.evidence, false)
	holds := b == byProof || b == byBounds
	if o.Modest && holds && insufficient == "" {
		modest = c.turns.ladder.modest(ctx, o.prompt)
		c.resolve(parent) // its searches can see a violation too
	}
	c.known.interrupted = context.Cause(parent)
	b, _ = grade(c.asked, c.known.evidence, false)
	switch b {
	case byGiven:
		c.Verdict = c.known.bounded
	case byExact:
		c.Verdict = c.turns.minimizer().minimize(ctx, o.Fix)
	case byRandom:
		if c.Verdict == nil { // see [scheduler.awaitRivals]
			c.Verdict, err = c.turns.minimizer().simulatedVerdict(ctx)
		}
	case byProof:
		c.minimizeWitnesses(ctx)
		c.Verdict = modest
		if modest == nil {
			c.Verdict, err = c.proofVerdict(ctx)
		}
	case byUnresolved:
		c.Verdict, err = c.unresolvedVerdict(ctx)
	case byBounds:
		c.Verdict = cmp.Or(modest, c.known.largest())
	case noBasis:
		c.Verdict, err = c.unknownVerdict(ctx)
	}
	if err := cmp.Or(c.known.err, err); err != nil {
		return err
	}
	if (b == byBounds || b == byUnresolved || b == noBasis) && c.open() && !c.terse {
		c.assess(ctx, b == byBounds)
	}
	if b == byExact || b == byRandom {
		c.Verdict = c.turns.minimizer().withoutPassing(ctx, c.Verdict)
		c.Verdict = c.turns.minimizer().withRepetition(ctx, c.Verdict)
	}
	if c.known.bounded != nil {
		c.Verdict.Spec = c.known.bounded.Spec // with the caller's list of inputs
	}
	c.sampledOnly = c.restsOnRandomRuns()
	return c.known.err
}

// restsOnRandomRuns reports whether random runs have found the counterexample, or are all that is known
// because the spec is too large for a pass.
func (c *conclusion) restsOnRandomRuns() bool {
	limit := c.known.limit
	needsTime := errors.Is(limit, errEndsEarly) || errors.Is(limit, errPostponed)
	tooHard := !c.turns.ladder.atTop && limit != nil && !needsTime
	b, insufficient := grade(c.asked, c.known.evidence, false)
	noPass := b == noBasis || (b == byBounds && (insufficient != "" || c.Verdict.ClaimsFail()))
	return b == byRandom || (tooHard && noPass)
}

// unknownVerdict reports the limit that has ended the search.
func (c *conclusion) unknownVerdict(ctx context.Context) (*verify.Verdict, error) {
	if c.known.bounded != nil {
		return c.known.bounded, nil
	}
	p, err := c.Program.ForRuns(ctx, c.Nodes, c.first, nil)
	if err != nil {
		return nil, err
	}
	v := c.newVerdict(verify.Unknown, c.first, p)
	v.Reason = Postponed
	if c.known.narrowed == everything {
		v.Reason = DescribeLimit(c.known.limit)
	}
	if !c.open() {
		v.Strategy = verify.Random
		v.Executions = c.known.sampled().Runs
	}
	return v, nil
}

// proofVerdict presents the proof as a verdict, under bounds that admit the witnesses of its claims
// and show the whole failure-free run.
func (c *conclusion) proofVerdict(ctx context.Context) (*verify.Verdict, error) {
	if lacksRecovery(c.known.proof) && c.known.exercised() {
		return c.known.largest(), nil
	}
	l := &ladder{search: c.search, horizon: 2, slack: c.turns.ladder.recoveryTime()}
	var witnesses []failure.Fault
	for _, q := range c.known.proof.Properties {
		if q.Witness != nil {
			witnesses = append(witnesses, q.Witness.Scenario...)
			l.horizon = max(l.horizon, q.Witness.Spec.EOT)
		}
	}
	if c.OpenEOT {
		l.slack = max(l.slack, activeUntil(ctx, c.Problem, l.rung(), nil)-l.horizon)
	} else {
		l.horizon = c.Spec.EOT - l.slack
		c.within = 0 // the proof of a bound covers every crash
	}
	listing := ctx
	if inv := c.known.proof.Invariant; inv.Interleaved || inv.Abstraction != nil {
		// Listing the inputs of all runs would take longer than the proof did.
		var cancel context.CancelFunc
		listing, cancel = meter.WithLimit(ctx, meter.Second/100)
		defer cancel()
	}
	p, err := c.Program.ForRuns(listing, c.Nodes, l.rung(), witnesses)
	if err != nil {
		return nil, err
	}
	v := c.newVerdict(verify.Certified, l.rung(), p)
	v.Complete = true
	v.Vacuous = !v.OnlyClaims
	for _, q := range c.known.proof.Properties {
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
	c.Vacuity = l.explainVacuity(ctx, v)
	if len(c.known.certified) > 0 {
		v.Unseen, v.Warnings = c.known.largest().Unseen, c.known.largest().Warnings
	}
	if lacksRecovery(c.known.proof) { // nothing has certified these bounds
		c.runs = v.Spec
		v.Spec.EOT, v.Spec.EFF, v.Spec.CrashUntil = 0, 0, c.Spec.CrashUntil
		v.Scenarios, v.Combinations = nil, new(big.Int)
	}
	return v, nil
}

// explainVacuity names the premise that keeps a never rule vacuous. Only a bounded search finds it.
func (l *ladder) explainVacuity(ctx context.Context, v *verify.Verdict) (list []string) {
	if len(v.PropertiesWith(verify.StatusVacuous)) == 0 {
		return nil
	}
	ctx, cancel := meter.WithLimit(ctx, meter.Second)
	defer cancel()
	if l.OpenEOT {
		l.horizon = max(l.horizon, l.named+modestRounds)
	}
	bounded, _, err := l.probe(ctx, l.rung(), false)
	if err != nil {
		return nil
	}
	for _, q := range bounded.PropertiesWith(verify.StatusVacuous) {
		if q.Kind == datalog.NeverProperty && slices.Contains(l.known.proof.Vacuous(), q.Name) {
			list = append(list, fmt.Sprintf("%q under %v: %s (%s)", q.Name, bounded.Spec, q.Reason, q.ReasonPos.Short()))
		}
	}
	return list
}
