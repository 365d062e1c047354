package decide

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/big"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// conclusion turns the findings into an answer, once the turns have ended.
type conclusion struct {
	Answer
	problem *setup
	known   *findings
	budget  *budget
	status  *status
	turns   *scheduler

	assessed    bool // the answer has its coverage
	sampledOnly bool // see restsOnRandomRuns
}

func newConclusion(s *scheduler) *conclusion {
	return &conclusion{problem: s.problem, known: s.known, budget: s.budget, status: s.status, turns: s}
}

// conclude presents the strongest evidence as the verdict. That may take the effort again.
func (c *conclusion) conclude(parent context.Context, o Options) (err error) {
	if c.known.err != nil {
		return c.known.err
	}
	ctx, cancel := meter.WithLimit(parent, c.budget.effort)
	defer cancel()
	var modest *verify.Verdict
	b, why := grade(c.problem.asked, c.known.evidence)
	holds := b == byProof || b == byBounds
	if o.Modest && holds && why.kind == NoShortfall {
		modest = c.modestVerdict(ctx, o)
		c.turns.resolve(parent) // its searches can see a violation too
	}
	c.known.interrupt(context.Cause(parent))
	b, _ = grade(c.problem.asked, c.known.evidence)
	// The coverage comes first, because listing the inputs for the verdict can use up the work that is left.
	c.assessed = (b == byBounds || b == byUnresolved || b == noBasis) && c.problem.IsOpen() && c.turns.plan.has(coverageSearch)
	if c.assessed {
		c.assess(ctx, b == byBounds)
	}
	switch b {
	case byGiven:
		c.Verdict = c.known.bounded
	case byExact, byRandom:
		c.Verdict, err = c.counterexample(ctx, o.Fix)
		if err == nil && c.problem.IsOpen() && c.turns.plan.has(coverageSearch) && !o.Modest {
			c.decideOthers(ctx, c.Verdict)
		}
	case byProof:
		if !o.AnyWitnesses {
			c.known.minimizeWitnesses(ctx, min(c.budget.exact, runsPart*c.budget.left()))
		}
		c.seeksDeadRules = c.turns.plan.has(coverageSearch) && !o.Modest
		c.proofWork = *c.turns.work[wholeProof]
		c.Verdict = modest
		if modest == nil {
			c.Verdict, err = presenting(ctx, c.proofVerdict)
		}
		c.known.crossCheck() // the bounded searches for the verdict can have seen a violation
	case byUnresolved:
		c.Verdict, err = presenting(ctx, c.unresolvedVerdict)
	case byBounds:
		c.Verdict = cmp.Or(modest, c.known.largest())
	case noBasis:
		c.Verdict, err = presenting(ctx, c.unknownVerdict)
	}
	if err := cmp.Or(c.known.err, err); err != nil {
		return err
	}
	if c.assessed {
		c.noteWitnesses()
	}
	if c.known.bounded != nil {
		c.Verdict.Spec = c.known.bounded.Spec // with the caller's list of inputs
	}
	c.sampledOnly = c.restsOnRandomRuns()
	return c.known.err
}

// presenting traces the work of building a verdict that no bounded search has supplied.
func presenting(ctx context.Context, build func(context.Context) (*verify.Verdict, error)) (*verify.Verdict, error) {
	ctx, end := worktrace.Begin(ctx, "preparing the verdict")
	defer end()
	return build(ctx)
}

// interrupt records the cause, if any, with which the caller's context has ended.
func (f *findings) interrupt(cause error) { f.interrupted = cause }

// counterexample presents the violation that an exact search or a run has found.
func (c *conclusion) counterexample(ctx context.Context, fix *datalog.Program) (v *verify.Verdict, err error) {
	ctx, end := worktrace.Begin(ctx, "minimization")
	defer end()
	m := c.turns.minimizer()
	switch {
	case c.known.found != nil:
		v = m.minimize(ctx)
	case c.turns.early != nil: // see [scheduler.sampling]
		v = c.turns.early
	default:
		v, err = m.simulatedVerdict(ctx)
	}
	if err := cmp.Or(c.known.err, err); err != nil {
		return nil, err
	}
	v = m.extendedToTurn(ctx, m.withoutPassing(ctx, v), fix)
	return m.withRepetition(ctx, v), nil
}

// restsOnRandomRuns reports whether random runs have found the counterexample, or are all that is known
// because the spec is too large for a pass.
func (c *conclusion) restsOnRandomRuns() bool {
	limit := c.known.limit
	needsTime := errors.Is(limit, errEndsEarly) || errors.Is(limit, errPostponed)
	tooHard := !c.turns.deepening.atLast && limit != nil && !needsTime
	b, why := grade(c.problem.asked, c.known.evidence)
	noPass := b == noBasis || (b == byBounds && (why.kind != NoShortfall || c.Verdict.ClaimsFail()))
	return b == byRandom || (tooHard && noPass)
}

// unknownVerdict reports the limit that has ended the search.
func (c *conclusion) unknownVerdict(ctx context.Context) (*verify.Verdict, error) {
	if c.known.bounded != nil {
		return c.known.bounded, nil
	}
	p, err := c.problem.Program.ForRuns(ctx, c.problem.Nodes, c.problem.first, nil)
	if err != nil {
		return nil, err
	}
	v := c.problem.newVerdict(ctx, verify.Unknown, c.problem.first, p)
	c.stop = obstacle.Postponed.New()
	if c.known.narrowed == everything {
		c.stop = obstacle.OfLimit(c.known.limit)
	}
	v.Reason = c.stop.Error()
	if !c.problem.IsOpen() {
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
	d := newDeepening(c.problem, c.known, c.status)
	d.horizon, d.slack = 2, c.turns.deepening.recoveryTime()
	var witnesses []failure.Fault
	for _, q := range c.known.proof.Properties {
		if q.Witness != nil {
			witnesses = append(witnesses, q.Witness.Scenario...)
			d.horizon = max(d.horizon, q.Witness.Spec.EOT)
		}
	}
	if c.problem.OpenEOT {
		d.slack = max(d.slack, activeUntil(ctx, c.problem.Problem, d.bounds(), nil)-d.horizon)
	} else {
		d.horizon = c.problem.Spec.EOT - d.slack
		c.problem.within = 0 // the proof of a bound covers every crash
	}
	listing := ctx
	if inv := c.known.proof.Invariant; inv.Interleaved || inv.Abstraction != nil {
		// Listing the inputs of all runs would take longer than the proof did.
		var cancel context.CancelFunc
		listing, cancel = meter.WithLimit(ctx, meter.Second/100)
		defer cancel()
	}
	p, err := c.problem.Program.ForRuns(listing, c.problem.Nodes, d.bounds(), witnesses)
	if err != nil {
		return nil, err
	}
	v := c.problem.newVerdict(ctx, verify.Certified, d.bounds(), p)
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
	c.Vacuity = d.explainVacuity(ctx, v)
	if len(c.known.certified) > 0 {
		v.Unseen, v.Warnings = c.known.largest().Unseen, c.known.largest().Warnings
	}
	if lacksRecovery(c.known.proof) { // nothing has certified these bounds
		c.runs = v.Spec
		v.Spec.EOT, v.Spec.EFF, v.Spec.CrashUntil = 0, 0, c.problem.Spec.CrashUntil
		v.Scenarios, v.Combinations = nil, new(big.Int)
	}
	return v, nil
}

// explainVacuity names the premise that keeps a never rule vacuous. Only a bounded search finds it.
func (d *deepening) explainVacuity(ctx context.Context, v *verify.Verdict) (list []Vacuity) {
	if len(v.PropertiesWith(verify.StatusVacuous)) == 0 {
		return nil
	}
	ctx, cancel := meter.WithLimit(ctx, meter.Second)
	defer cancel()
	if d.problem.OpenEOT {
		d.horizon = max(d.horizon, d.problem.named+modestRounds)
	}
	bounded, _, err := d.probe(ctx, d.bounds(), false)
	if err != nil {
		return nil
	}
	for _, q := range bounded.PropertiesWith(verify.StatusVacuous) {
		if q.Kind == datalog.NeverProperty && slices.Contains(d.known.proof.Vacuous(), q.Name) {
			text := fmt.Sprintf("%q under %v: %s (%s)", q.Name, bounded.Spec, q.Reason, q.ReasonPos.Short())
			list = append(list, Vacuity{text, q.ReasonPos})
		}
	}
	return list
}
