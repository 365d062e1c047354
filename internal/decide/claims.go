package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/runs/guided"
	"molly/internal/runs/random"
	"molly/verify"
)

// Witness is a random run that reaches a claim beyond the certified bounds. It shows that those bounds are too
// small, and that the spec is not at fault. It never supports a pass.
type Witness struct {
	Claim    string
	Time     int // at which the run first reaches the claim
	Spec     failure.Spec
	Scenario failure.Scenario
}

// WitnessOf returns the random run that reaches a claim of an answer. Both may be nil.
func (a *Answer) WitnessOf(claim string) *Witness { return witnessIn(a.Coverage().Witnesses, claim) }

func witnessIn(list []Witness, claim string) *Witness {
	if i := slices.IndexFunc(list, func(w Witness) bool { return w.Claim == claim }); i >= 0 {
		return &list[i]
	}
	return nil
}

// searchWitnesses looks for runs that reach the claims that a limit has kept the exact searches from reaching.
func (s *scheduler) searchWitnesses(ctx context.Context) {
	claims := s.unreachedClaims()
	if claims == nil || ctx.Err() != nil {
		return
	}
	ctx, end := worktrace.Begin(ctx, string(witnessSearch))
	defer end()
	work := min(s.budget.effort/runsPart, s.budget.left())
	for _, claim := range claims {
		if ctx.Err() != nil || s.known.err != nil || s.known.simulated != nil {
			return
		}
		s.status.announce("looking for witnesses")
		w, err := s.sampleWitness(worktrace.Untraced(ctx), claim, work/meter.Work(len(claims)))
		if fatal(err) {
			s.known.fail(err)
		}
		if w != nil {
			s.addWitness(ctx, *w)
		}
	}
}

// unreachedClaims names the claims that an answer without a proof or a counterexample leaves open.
func (s *scheduler) unreachedClaims() (names []string) {
	switch b, _ := grade(s.problem.asked, s.known.evidence); {
	case b == byBounds:
		for _, q := range s.known.largest().PropertiesWith(verify.StatusUnreached) {
			names = append(names, q.Name)
		}
	case s.problem.IsOpen() && (b == noBasis || b == byUnresolved):
		for _, q := range s.problem.Program.Claims() {
			names = append(names, q.Name)
		}
	}
	return names
}

// sampleWitness returns a short run that reaches a claim, or nil. That is a counterexample to the claim's
// negation, so the searches for deep bugs find it, unless an earlier run has, and shrink it.
func (s *scheduler) sampleWitness(ctx context.Context, claim string, work meter.Work) (*Witness, error) {
	p := s.problem.Problem
	p.Program = negateClaim(p.Program, claim)
	negated := newScheduler(p)
	negated.budget.exact = s.budget.exact // the exact searches have had their turn
	if run, seen := s.known.samples.reached[claim]; seen {
		negated.budget.effort = work
		negated.known.accept(ctx, &violation{spec: run.Spec, faults: run.Faults, final: true})
	} else {
		negated.race(ctx, work, samplingPlan)
	}
	if negated.known.simulated == nil || negated.known.err != nil {
		return nil, negated.known.err
	}
	ctx, cancel := meter.WithLimit(ctx, work/runsPart)
	defer cancel()
	v, err := negated.minimizer().simulatedVerdict(ctx)
	if err != nil {
		return nil, err
	}
	spec, run := v.Spec, &v.Findings[0].Judged
	if p.OpenEFF { // so that the cut in a figure of the run can have faults at any time
		wider := spec
		wider.EFF = spec.EOT
		same, err := Replay(context.WithoutCancel(ctx), p.Program, negated.problem.options(wider), run.Scenario)
		if err == nil && len(same.Violated) > 0 {
			spec, run = wider, same
		}
	}
	spec.Inputs = nil
	first := slices.MinFunc(run.Violated, func(a, b verify.Violation) int { return a.Time - b.Time })
	return &Witness{Claim: claim, Time: first.Time, Spec: spec, Scenario: run.Scenario}, nil
}

// negateClaim returns a program whose only invariant is that a claim is never reached.
func negateClaim(p *datalog.Program, claim string) *datalog.Program {
	negated, _ := p.Select(claim) // the name is its own
	negated.Never = negated.Sometimes()
	negated.Relations[negated.Never].Claims = false
	negated.Pre, negated.Post = datalog.NoRelation, datalog.NoRelation // an invariant can have the same name
	return negated
}

// addWitness records a witness. No other search has tried its run, so that may be a counterexample too.
func (s *scheduler) addWitness(ctx context.Context, w Witness) {
	spec := s.problem.boundsOf(guided.Finding{Faults: w.Scenario, EOT: w.Spec.EOT, EFF: w.Spec.EFF})
	violated, final, err := s.problem.judge(ctx, spec, w.Scenario)
	if violated != nil || fatal(err) {
		ctx, cancel := meter.WithLimit(ctx, s.budget.effort/gracePart)
		defer cancel()
		s.known.confirm(ctx, random.Suspect{Spec: spec, Faults: w.Scenario, Final: final || fatal(err)})
	}
	s.known.witness(w)
}

func (f *findings) witness(w Witness) { f.witnesses = append(f.witnesses, w) }

// onlyTooShort reports whether the largest certified bounds leave some claims unreached, but each has a witness.
func (e evidence) onlyTooShort() bool {
	return e.witnesses != nil && len(e.witnesses) == len(e.largest().PropertiesWith(verify.StatusUnreached))
}

// noteWitnesses adds the witnesses to the answer.
func (c *conclusion) noteWitnesses() {
	c.coverage.Witnesses = c.known.witnesses
	for i, q := range c.Verdict.Properties {
		if q.Status == verify.StatusUnreached && witnessIn(c.known.witnesses, q.Name) != nil {
			c.Verdict.Properties[i].Reason += ", but a random run beyond them does"
		}
	}
}
